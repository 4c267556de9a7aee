// One incident: votes, components and people on one axis of time.

import { controls, openFirst } from "../acknowledge.js";
import { addressOfIncident } from "../address.js";
import { get } from "../api.js";
import { h, named, outward, prose, said } from "../dom.js";
import { lines } from "../lines.js";
import * as live from "../live.js";
import { answered, columns, events, folded, further, note, quiet, section, sectionWith } from "../parts.js";
import { coloured, word } from "../rating.js";
import { copyButton, copyable, firstStep, say, stateOf } from "../say.js";
import { axis, plainStrip, strip, whole } from "../strip.js";
import { clock, date, inLocalTime, length, momentAfter } from "../time.js";
import { count, listed } from "../words.js";

const PAST = { is: "was", are: "were", has: "had", have: "had" };
const SIMPLE_CLAUSE = /^([^,:;]+?) (is|are|has|have) ((?:(?! (?:and|or|but|that) )[^,:;])+)$/;
const ACTIONS = { acknowledgement: "Acknowledged", silence: "Alerts silenced", maintenance: "Maintenance" };
const MAX_PHASES = 3;

export default {
  title: ({ place }) => `Incident ${place.ids[0]}`,
  load: async ({ ids, search }) => {
    const id = search.get("alert");
    const isRated = live.status()?.components.some((one) => one.id === id) ?? Boolean(id);
    const [incident, alerted] = await Promise.all([
      get(`incidents/${encodeURIComponent(ids[0])}`),
      isRated && get(`components/${encodeURIComponent(id)}`).catch(() => null),
    ]);
    return { ...incident, alertedStep: alerted?.step };
  },
  view: ({ data: incident, status, place }) => {
    const write = (instant) => momentAfter(incident.from, instant);
    const { removed } = incident;
    const own = status.causes.filter((one) => incident.causes.includes(one.id));
    const cause = openFirst(own).find((one) => one.kind !== "source");
    const current = own.length === 0 || own[0] === status.causes[0] ? status.rating : own[0].rating;
    const link = location.origin + addressOfIncident(incident.id, status.cluster);
    const permanent = copyable("Permanent link", link);
    const alerted = !incident.to && alertedApartFrom(cause, status, place.search.get("alert"));
    const step = (alerted && firstStep(incident.alertedStep)) || (cause && firstStep(cause.step));
    const top = alerted
      ? {
          rating: alerted.rating,
          headline: alerted.headline,
          state: stateOf(alerted),
          detail: `Its alert is grouped with this incident: ${headlineOf(incident)}.`,
          more: controls("component", alerted),
        }
      : {
          rating: incident.to ? (removed.length > 0 ? "unknown" : "healthy") : current,
          headline: headlineOf(incident),
          detail: [phases(incident, write), `, on ${date(incident.from)}.`],
          more: cause && controls("cause", cause),
        };
    return [
      say({ ...top, aside: step ?? permanent }),
      removed.length > 0 &&
        note(
          "removed",
          prose(`Removed from the rules while not healthy: ${listed(removed)}.`),
        ),
      columns(
        [lanes(incident, write), withoutData(incident), values(incident, status)],
        [
          report(incident, link),
          section("What happened", "events", events(incident.events, write)),
          step && h("section", {}, permanent),
          further(incident.links, null, ...graphs(incident.check)),
        ],
      ),
    ];
  },
};

/**
 * Returns the component whose alert has led here, unless the button of the cause is the right one for its team.
 * That button must cover the component, and none with other labels.
 */
function alertedApartFrom(cause, { components }, id) {
  const labelsOf = (wanted) => JSON.stringify(components.find((one) => one.id === wanted)?.labels);
  const isOwn = cause?.components.includes(id) && cause.components.every((other) => labelsOf(other) === labelsOf(id));
  return !isOwn && components.find((one) => one.id === id);
}

/** Says what an incident was and how long. The rules have only the present tense; a simple clause is put in the past. */
export function headlineOf(incident) {
  const duration = length(incident.length);
  if (!incident.to) return `${incident.headline}, for ${duration} so far`;
  if (incident.removed.length > 0) return `${incident.headline}; no recovery was seen in ${duration}`;
  const [, subject, verb, rest] = SIMPLE_CLAUSE.exec(incident.headline) ?? [];
  return verb
    ? `${subject} ${PAST[verb]} ${rest} for ${duration}`
    : `Over after ${duration}: ${incident.headline}`;
}

/** The facts for the morning after, and the same as a text to paste. */
function report({ users, changed, alert, markdown }, link) {
  const facts = [
    ["What users got", users],
    ["What changed", changed],
    ["Alert", inLocalTime(alert)],
  ];
  const text = [...markdown, "", `<${link}>`, ""].join("\n");
  return sectionWith(
    "Report",
    copyButton("Copy as Markdown", "markdown"),
    "report",
    h(
      "dl",
      {},
      facts.map(([name, fact]) => fact && [h("dt", {}, name), h("dd", {}, said(fact))]),
    ),
    folded("Markdown", h("pre", { id: "markdown", class: "small" }, text)),
  );
}

function withoutData({ withoutData: ids }) {
  return (
    ids.length > 0 &&
    h(
      "p",
      { class: "aside small muted" },
      `${count(ids.length, "other component", "other components")} only lacked data for a while.`,
    )
  );
}

/** The number that decided the rating, over the time of the incident. */
function values({ check, axis: within, spans }, status) {
  return (
    check &&
    section(
      ["Values of ", named(check.title)],
      "values",
      check.lines.length === 0
        ? quiet("No values were recorded for this time.")
        : lines({ ...within, spans, lines: check.lines }, check, status.interval),
    )
  );
}

function graphs(check) {
  const linked = answered(check?.queries ?? []).filter((one) => one.link);
  if (linked.length <= 1) return linked.map(({ link }) => outward(link, "Open in Prometheus"));
  const items = linked.map(({ name, link }) => h("li", {}, outward(link, name)));
  return [folded(`${linked.length} queries in Prometheus`, h("ul", {}, items))];
}

function phases(incident, write) {
  const [from, to] = [Date.parse(incident.from), incident.to ? Date.parse(incident.to) : Infinity];
  const all = incident.spans.filter(
    (span) =>
      span.rating !== "healthy" &&
      (span.rating === incident.worst || write(span.from) !== write(span.to)) &&
      Date.parse(span.to) > from &&
      Date.parse(span.from) < to,
  );
  const end = incident.to ? write(incident.to) : "now";
  // The spans are those of the cluster, so they may show other incidents too.
  if (all.length === 0 || all.length > MAX_PHASES || incident.overlaps)
    return [coloured(incident.worst), ` at worst, from ${clock(from)} to ${end}`];
  return all.map((span, index) => [
    index === 0
      ? [coloured(span.rating), ` from ${clock(from)} to `]
      : [", ", coloured(span.rating, word(span.rating).toLowerCase()), " until "],
    index === all.length - 1 ? end : write(span.to),
  ]);
}

function lanes({ check, components, actions, ...incident }, write) {
  const within = whole(incident.axis);
  const lane = (name, picture, end) => [
    h("span", {}, name),
    picture,
    h("span", { class: "end" }, end && write(end)),
  ];
  const rated = (one) => lane(named(one.name ?? one.title), strip(one.spans, within), one.recovered);
  const done = (one) =>
    lane(ACTIONS[one.kind], plainStrip({ from: one.from, to: one.to ?? incident.axis.to }, within), one.to);
  const gap = (one) => lane("Source", strip([{ ...one, rating: "unknown" }], within), incident.to && one.to);
  const group = (title, end, all) =>
    all.length > 0 && [h("h2", {}, title), h("span", { class: "end" }, end), all];
  return h(
    "div",
    { class: "lanes" },
    axis(within),
    check &&
      group(
        [named(check.title), check.needed > 0 && `, ${check.needed} of ${check.expected} needed`],
        "Back at",
        check.voters.map(rated),
      ),
    group("What was affected", "Recovered", components.map(rated)),
    group("Without samples", "Until", incident.gaps.map(gap)),
    group("Who did what", "Until", actions.map(done)),
  );
}
