// All clusters, those with open faults first, on one axis of time.

import { care, isOpen } from "../acknowledge.js";
import { address } from "../address.js";
import { believedList, was } from "../belief.js";
import { h, named, prose } from "../dom.js";
import { serverTime } from "../live.js";
import { notices, quiet, section } from "../parts.js";
import { coloured, glyph, isHealthy } from "../rating.js";
import { say } from "../say.js";
import { axis, strip, untilNow, whole } from "../strip.js";
import { age, moment } from "../time.js";
import { count } from "../words.js";

const MAX_FAULTS = 3;

export default {
  title: () => "",
  standsAlone: true,
  load: async () => null,
  view: ({ status: list }) => [
    say({ rating: list.rating, headline: list.headline, detail: list.detail }),
    h(
      "ul",
      { class: "clusters" },
      h(
        "li",
        { class: "hours", "aria-hidden": "true" },
        h("span", { class: "since" }, "For"),
        axis(whole(list), list.state !== "outdated" && "Now"),
      ),
      urgentFirst(list.clusters).map((one) => entry(one, whole(list))),
    ),
    notices(list.clusters.flatMap((one) => one.notices.map((text) => `${one.title}: ${text}`))),
  ],
};

/** The section with which the first cluster's overview names all other clusters that are not healthy. */
export function othersInTrouble(answer, status) {
  if (status.state === "outdated") return null;
  if (answer.error) return section("Other clusters", "clusters", quiet("Not available: ", prose(answer.error)));
  const others = believedList(answer).clusters.filter((one) => one.id !== status.cluster && !isHealthy(one));
  return (
    others.length > 0 &&
    section(
      `${count(others.length, "other cluster")} in trouble`,
      "clusters",
      h(
        "ul",
        { class: "clusters" },
        urgentFirst(others).map((one) => entry(one, whole(answer))),
      ),
    )
  );
}

/** The clusters come worst first. Those whose faults are all taken care of move behind the other unhealthy ones. */
function urgentFirst(clusters) {
  const place = (one) => (isHealthy(one) ? 2 : Number(one.causes.length > 0 && !one.causes.some(isOpen)));
  return [...clusters].sort((one, other) => place(one) - place(other));
}

function entry(cluster, within) {
  return h(
    "li",
    { "data-key": cluster.id, class: !isHealthy(cluster) && "bad" },
    glyph(cluster.rating),
    h("a", { class: "name", href: address("/", { cluster: cluster.id }) }, named(cluster.title)),
    isHealthy(cluster)
      ? h("span", { class: "muted" }, count(cluster.components, "component"))
      : trouble(cluster),
    h("span", { class: "since" }, age(cluster, serverTime())),
    strip(
      untilNow(
        { spans: cluster.spans, to: cluster.spans.at(-1)?.to ?? cluster.at },
        cluster.rating,
        within.to,
      ).spans,
      within,
    ),
  );
}

function trouble(cluster) {
  const [first, ...others] = [...cluster.causes].sort((one, other) => isOpen(other) - isOpen(one));
  const hidden = others.slice(MAX_FAULTS - 1);
  const { lastKnown } = cluster;
  return h(
    "div",
    {},
    h("b", {}, prose(`${cluster.cause || cluster.headline}.`)),
    " ",
    prose(cluster.consequence),
    quiet(
      cluster.since && `Since ${moment(cluster.since)}${cluster.sinceStart ? " or earlier" : ""}. `,
      first && prose(care(first) || "Not acknowledged."),
      lastKnown && ` ${was(lastKnown.rating)} at ${moment(lastKnown.at)}.`,
    ),
    others
      .slice(0, MAX_FAULTS - 1)
      .map((one) => quiet(coloured(one.rating), ": ", prose(`${one.headline}. ${care(one) || "Not acknowledged."}`))),
    hidden.length > 0 &&
      quiet(`And ${count(hidden.length, "more fault")}, ${hidden.filter(isOpen).length} not acknowledged.`),
  );
}
