// The rows of the overview: each fault with what it affects, then the rest. Only under headings does a component have a second row.

import { care, controls } from "../acknowledge.js";
import { clipped, h, named, prose } from "../dom.js";
import { FEW, hasHeadings, ordered, underHeadings } from "../groups.js";
import { firstRows, folded, quiet, row, rows, section, sectionWith } from "../parts.js";
import { glyph, isHealthy, isRemoved, voteOf, word, worstFirst } from "../rating.js";
import { stateOf } from "../say.js";
import { moment } from "../time.js";
import { count } from "../words.js";

/** The number of nodes up to which each has a column. */
export const FEW_NODES = 8;

/** The number of faults that are shown in full. */
const MAX_FAULTS = 8;

/** Tells whether nothing is known about the present state of a cluster. */
export function isBlind(status) {
  return status.state !== "rated";
}

/** Returns the sections; `stripOf` draws the history of a component. */
export function componentRows(shown, stripOf) {
  const status = { ...shown, components: shown.components.map((one) => ({ ...one, strip: () => stripOf(one) })) };
  const isFew = status.components.length <= FEW;
  if (isBlind(status)) return lastKnown(status, isFew);
  const left = new Set(ordered(status));
  const take = (isWanted) => [...left].filter((one) => isWanted(one) && left.delete(one));
  // A component with a fault of its own stands there, even if it also lost an instance.
  const own = new Map(
    [...status.causes]
      .sort((one, other) => (one.kind === "nodes") - (other.kind === "nodes"))
      .map((cause) => [cause, take(({ id }) => cause.components.includes(id))]),
  );
  const faults = status.causes.map((cause, index) =>
    fault(
      cause,
      index,
      own.get(cause),
      take(({ id }) => cause.affected.includes(id)),
      status,
    ),
  );
  const unexplained = take((one) => !isHealthy(one));
  const others = hasHeadings(status) ? ordered(status) : [...left];
  const noun = hasHeadings(status) ? "component" : "healthy component";
  const checks = status.components.reduce((sum, one) => sum + one.checks.length, 0);
  const allWell = `${count(checks, "check")} of ${count(status.components.length, "component")}, all healthy`;
  return [
    faults.slice(0, MAX_FAULTS),
    furtherFaults(status.causes.slice(MAX_FAULTS), faults.slice(MAX_FAULTS)),
    list("Also not healthy", "unexplained", unexplained),
    isFew
      ? left.size > 0 &&
        section(
          left.size === status.components.length ? allWell : count(others.length, noun),
          "others",
          underHeadings(others, status, plainRows),
        )
      : isHealthy(status) && section("No faults", "others", quiet(`${allWell}.`)),
  ];
}

/** The summary counts the faults of each rating, so that none is overlooked. */
function furtherFaults(causes, faults) {
  if (causes.length === 0) return null;
  const tally = [...new Set(worstFirst(causes).map(({ rating }) => rating))].map(
    (rating) => `${causes.filter((one) => one.rating === rating).length} ${rating}`,
  );
  return h(
    "div",
    { id: "further-faults", "data-key": "further-faults" },
    folded(`${count(causes.length, "more fault")}: ${tally.join(", ")}`, faults),
  );
}

/** The ratings from before the gap, in words only: a coloured shape would be taken for a current rating. */
function lastKnown(status, isFew) {
  const all = ordered(status);
  if (!status.lastKnown) {
    return isFew
      ? list("Components", "others", all)
      : section("Components", "others", quiet("Nothing is known about any component now."));
  }
  const shown = all.filter((one) => isFew || one.was !== "healthy");
  const rest = all.length - shown.length;
  return section(
    `Last known ratings, as of ${moment(status.lastKnown.at)}`,
    "others",
    firstRows(shown.map((one) => withStrip(one, one.was === "healthy" ? text(one) : h("b", {}, text(one))))),
    rest > 0 && quiet(`${count(rest, "component was", "components were")} healthy then.`),
  );
}

function fault(cause, index, members, affected, status) {
  const isSaid = (one) => one.acknowledgement?.id === cause.acknowledgement?.id;
  const own = members.map((one) => (isSaid(one) ? { ...one, acknowledgement: null } : one));
  const isLoss = cause.kind === "nodes";
  const depend = `${count(affected.length, "component depends", "components depend")} on ${own.length === 1 ? "it" : "them"}`;
  return h(
    "div",
    { class: "cause", "data-key": `cause:${cause.id}` },
    index > 0 &&
      h(
        "div",
        { class: "another" },
        h("div", {}, h("h2", {}, prose(cause.headline)), h("p", { class: "small" }, stateOf(cause))),
        cause.kind !== "source" && controls("cause", cause),
      ),
    byNode(
      isLoss
        ? `${count(own.length, "component")} lost ${cause.nodes.length === 1 ? "an instance" : "instances"}`
        : index === 0 && worstFirst(status.causes)[0].rating !== cause.rating
          ? "Open fault"
          : isGuessed(affected)
            ? "Fault"
            : "Cause",
      `cause-${index}`,
      own,
      status.nodes,
    ),
    list(isLoss ? depend : isGuessed(affected) ? "Also failing" : "Affected", `affected-${index}`, affected),
  );
}

/** Whether only a guess ties one of some components to its cause. */
export function isGuessed(components) {
  return components.some((one) => one.link === "guessed");
}

/** A section with a row for each component, if there is any. */
export function list(title, id, components) {
  return components.length > 0 && section(title, id, plainRows(components));
}

function plainRows(components) {
  return firstRows(components.map((one) => withStrip(one, text(one))));
}

function withStrip(component, content, cells) {
  return row(component, content, { end: [h("span", { class: "history" }, !isRemoved(component) && component.strip()), cells] });
}

function text(component) {
  return [
    prose(component.sentence),
    care(component) && h("span", { class: "flag small muted" }, " ", prose(care(component))),
  ];
}

/** Rows with a column for each node. */
function byNode(title, id, components, all) {
  const nodes = all
    .map(({ node }) => node)
    .filter((name) => components.some((one) => one.nodes.some(({ node }) => node === name)));
  if (nodes.length === 0) return list(title, id, components);
  const className =
    nodes.length > 4 || nodes.some((name) => name.length > 6) ? "by-node is-tight" : "by-node";
  const cells = (component) =>
    h(
      "span",
      { class: className },
      nodes.map((name) => {
        const voter = component.nodes.find(({ node }) => node === name);
        return h("span", {}, voter && glyph(voteOf(voter), `${clipped(name, 80)}: ${word(voteOf(voter))}`));
      }),
    );
  const heads = h(
    "span",
    { class: `${className} small muted`, "aria-hidden": "true" },
    nodes.map((name) => h("span", {}, named(name))),
  );
  return sectionWith(
    title,
    heads,
    id,
    firstRows(components.map((one) => withStrip(one, text(one), cells(one)))),
  );
}
