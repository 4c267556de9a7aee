// Many components as columns of names, by the groups or stacks of the rules.

import { h, named, clipped } from "./dom.js";
import { folded, sectionWith } from "./parts.js";
import { glyph, isHealthy, isRemoved, word } from "./rating.js";
import { count, listed } from "./words.js";

/** The number of columns of names. */
export const COLUMNS = 6;

/** The number of components up to which each has a row, and a box on the map. */
export const FEW = 12;

/** The number of components up to which all names are in sight. */
const MAX_NAMES = 72;

/** Returns the components of a status in the order in which people should read them. */
export function ordered(status) {
  const byId = new Map(status.components.map((one) => [one.id, one]));
  return status.order.map((id) => byId.get(id));
}

/**
 * Returns at most six columns `{ title, members }`; a long group takes several. Groups are given up if there are
 * more than six, or if a column would have more than `mostRows` names.
 */
export function inColumns(components, status, mostRows) {
  const titles = [...new Set(status.components.map((one) => one.group))];
  if (titles.length > 1 && titles.length <= COLUMNS) {
    const columns = split(
      titles.map((title) => ({
        title: title || "Others",
        members: components.filter((one) => one.group === title),
      })),
    );
    if (columns.every(({ members }) => members.length <= mostRows)) return columns;
  }
  return split([{ title: "", members: components }]);
}

function split(groups) {
  const widthOf = (group, height) => Math.ceil(group.members.length / height);
  let height = 1;
  while (groups.reduce((sum, group) => sum + widthOf(group, height), 0) > COLUMNS) height++;
  return groups.flatMap((group) =>
    Array.from({ length: widthOf(group, height) }, (_, index) => ({
      title: index === 0 ? group.title : "",
      members: group.members.slice(index * height, (index + 1) * height),
    })),
  );
}

/**
 * Tells whether components stand under headings. Such a list must include those that fail, or their stack would
 * look healthy.
 *
 * @param {{ components: { group: string }[] }} status
 * @returns {boolean}
 */
export function hasHeadings({ components }) {
  return components.some((one) => one.group !== components[0].group);
}

/** Draws the members of each group with `listOf`. A single group needs no heading. */
export function underHeadings(components, status, listOf) {
  const titles = [...new Set(status.components.map((one) => one.group))];
  if (!hasHeadings(status)) return listOf(components);
  return titles.map((title) => {
    const members = components.filter((one) => one.group === title);
    return members.length > 0 && [h("h3", { class: "heading" }, named(title || "Others")), listOf(members)];
  });
}

/** A section of names; `linkTo` returns the attributes of the link to a component, and `stripOf` its history. */
export function names(title, components, status, linkTo, stripOf) {
  const finder = h(
    "button",
    { type: "button", class: "find", "data-action": "find", "aria-keyshortcuts": "/" },
    "Find a component",
  );
  const item = (one) =>
    h(
      "li",
      {},
      status.state === "rated" && !isHealthy(one) && glyph(one.rating),
      h("a", { ...linkTo(one.id), title: clipped(one.title, 200) }, named(one.title)),
      one.maintenance && " (maintenance)",
      isRemoved(one)
        ? h("p", { class: "traffic" }, word("removed"))
        : [stripOf?.(one), one.traffic && status.state === "rated" && h("p", { class: "traffic" }, one.traffic)],
    );
  if (status.components.length > MAX_NAMES) {
    return sectionWith(count(status.components.length, "component"), finder, "names", byGroup(status, item));
  }
  return sectionWith(
    hasHeadings(status) ? count(status.components.length, "component") : title,
    finder,
    "names",
    underHeadings(hasHeadings(status) ? ordered(status) : components, status, (members) => h("ul", { class: "names" }, members.map(item))),
  );
}

function tallyOf(members) {
  const healthy = members.filter(isHealthy).length;
  const removed = members.filter(isRemoved).length;
  return [
    [members.length - healthy, "not healthy"],
    [healthy - removed, "healthy"],
    [removed, word("removed").toLowerCase()],
  ]
    .filter(([number]) => number > 0)
    .map((part) => part.join(" "))
    .join(", ");
}

/** Names the members that are not healthy, so that they are in sight while their group is folded. */
function failing(members) {
  const all = members.filter((one) => !isHealthy(one));
  const titles = all.map((one) => one.title);
  return all.length > 0 && h("span", { class: "failing" }, " ", glyph(all[0].rating), named(listed(titles, 3)));
}

/**
 * Returns the groups of ordered components: first those with a fault, and then the others by name.
 *
 * @param {{ group: string, rating: string }[]} components
 * @returns {string[]}
 */
export function groupsOf(components) {
  const troubled = components.filter((one) => !isHealthy(one)).map((one) => one.group);
  const all = components.map((one) => one.group).sort((one, other) => one.localeCompare(other));
  return [...new Set([...troubled, ...all])];
}

/** A line for each group, which unfolds to all its names. Both have the worst first. */
function byGroup(status, item) {
  const all = ordered(status);
  return groupsOf(all).map((group) => {
    const members = all.filter((one) => one.group === group);
    const tally = status.state === "rated" ? tallyOf(members) : members.length;
    return h(
      "div",
      { class: "group", "data-key": `group:${group}` },
      folded(
        [h("b", {}, named(group || "Others")), " ", tally, status.state === "rated" && failing(members)],
        h("ul", { class: "names" }, members.map(item)),
      ),
    );
  });
}
