// The wall: the faults in large type, all components as names, all nodes as squares. It never scrolls.

import { care, openFirst } from "../acknowledge.js";
import { address } from "../address.js";
import { lastKnownText, was } from "../belief.js";
import { clipped, h, named, prose } from "../dom.js";
import { COLUMNS, groupsOf, inColumns, ordered } from "../groups.js";
import { serverTime, titleOf } from "../live.js";
import { racks } from "../nodes.js";
import { colour, glyph, isHealthy, isRemoved, worstFirst } from "../rating.js";
import { stateOf } from "../say.js";
import { age, clock } from "../time.js";
import { count, listed } from "../words.js";

const MAX_ROWS = 12;
const MAX_LINES = 5;
const WIDTH = 1824;
const GAP = 24;

export default {
  title: () => "Wall",
  layout: "wall",
  standsAlone: true,
  load: async () => null,
  view: ({ status }) => [
    notice([...status.notices].reverse()),
    h(
      "div",
      { class: "verdict" },
      h(
        "h1",
        { tabindex: "-1" },
        h("a", { href: address("/"), "data-closes": true }, prose(`${status.verdict}.`)),
      ),
      h("p", {}, status.state === "rated" && tally(status)),
      h("time", {}, clock(serverTime())),
    ),
    h("div", { class: "faults" }, panels(status)),
    h(
      "div",
      { class: "groups" },
      inColumns(cut(entries(status), COLUMNS * MAX_ROWS), status, MAX_ROWS).map(column),
    ),
    racks(status.nodes, (zones) => (WIDTH + GAP) / zones - GAP),
  ],
};

/** The latest notice, such as a fault that was removed from the rules, which would otherwise pass for a recovery. */
function notice([first, ...others]) {
  const more = others.length > 0 ? ` (and ${count(others.length, "more notice")})` : "";
  return first && h("div", { class: "alarm unknown", "data-key": "notice" }, h("p", {}, prose(first + more)));
}

/** If the names have no room and there are many groups, one entry stands for the healthy members of each. */
function entries(status) {
  const all = present(ordered(status));
  const groups = groupsOf(all);
  if (all.length <= COLUMNS * MAX_ROWS || groups.length <= COLUMNS) return all;
  const summaries = groups.flatMap((group) => {
    const members = all.filter((one) => one.group === group);
    const healthy = members.filter(isHealthy).length;
    const title = `${group || "Others"}: ${healthy} of ${members.length}`;
    return healthy > 0 ? [{ group, rating: members[0].rating, title }] : [];
  });
  return [...all.filter((one) => !isHealthy(one)), ...summaries];
}

function present(components) {
  return components.filter((one) => !isRemoved(one));
}

function tally({ components, nodes }) {
  const share = (all, noun) =>
    `${all.filter((one) => isHealthy(one) && !one.lost).length} of ${count(all.length, noun)}`;
  return `${share(present(components), "component")}${nodes.length > 0 ? ` and ${share(nodes, "node")}` : ""} are healthy.`;
}

function panels(status) {
  const [first, ...others] = status.causes;
  if (!first || status.state !== "rated") return panel(status, lastKnownText(status) || status.detail);
  return [
    fault(first, status),
    others.length > 1 ? shortList(openFirst(others)) : others.map((cause) => fault(cause, status)),
  ];
}

function fault(cause, { order }) {
  const ids = cause.kind === "nodes" ? [...cause.components, ...cause.affected] : cause.affected;
  const reached = order.filter((id) => ids.includes(id));
  const nodes = cause.nodes.length > 1 ? `${listed(cause.nodes, 3)}. ` : "";
  return panel(
    cause,
    reached.length > 0 ? `Affects ${listed(reached.map(titleOf))}` : cause.detail?.replace(`${cause.headline}: `, ""),
    nodes + (care(cause) || "Not acknowledged."),
  );
}

function panel(part, text, more) {
  return h(
    "div",
    { class: `fault ${colour(part.rating)}` },
    glyph(part.rating, null),
    h("h2", { class: part.headline.length > 44 && "is-long" }, prose(part.headline)),
    h("p", {}, stateOf(part)),
    text && h("p", {}, prose(text)),
    more && h("p", { class: "more" }, prose(more)),
  );
}

function shortList(causes) {
  return h(
    "ul",
    { class: `fault-list ${colour(worstFirst(causes)[0].rating)}` },
    cut(causes, MAX_LINES).map((cause) =>
      h(
        "li",
        {},
        glyph(cause.rating),
        prose(cause.headline ?? cause.title),
        h("span", { class: "more" }, cause.acknowledgement ? "acknowledged" : age(cause, serverTime())),
      ),
    ),
  );
}

function column({ title, members }) {
  return h(
    "div",
    {},
    title && h("h2", {}, named(title)),
    h(
      "ul",
      {},
      members.map((one) =>
        h(
          "li",
          { class: `${colour(one.rating)}${one.was === "healthy" ? " is-quiet" : ""}`, title: clipped(one.title, 200) },
          glyph(one.rating),
          named(one.title),
          one.was && one.was !== "healthy" && h("small", {}, was(one.was).toLowerCase()),
        ),
      ),
    ),
  );
}

/** Shortens a list. Its last entry then stands for all that have no room, with their worst rating. */
function cut(all, most) {
  if (all.length <= most) return all;
  const [{ rating, group }] = worstFirst(all.slice(most - 1));
  return [...all.slice(0, most - 1), { rating, group, title: `and ${all.length - most + 1} more` }];
}
