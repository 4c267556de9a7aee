// The map: causes on the left, what they reach to the right. Of many components it draws only those in trouble.

import { clipped, h, svg } from "./dom.js";
import { FEW, ordered } from "./groups.js";
import { impactWord, isDrawn, lineOf } from "./impact.js";
import { layout } from "./layout.js";
import { quiet } from "./parts.js";
import { colour, lookOf, shape, word } from "./rating.js";
import { count } from "./words.js";

const LINE_HEIGHT = 16;
const MAX_LANES = 12;
const LINE = /\S.{0,21}(?=\s|$)|\S{22}/gu;
const MAX_SHRINKING = 1.3; // a map that is wider than this scrolls, as its text would get too small

const ruler = document.createElement("canvas").getContext("2d");
ruler.font = `600 13px ${getComputedStyle(document.body).fontFamily}`;

/**
 * Draws a cluster.
 *
 * @param edges the dependencies, each `from` a component `to` one that it needs
 * @param options `room`, the width in pixels, and `linkTo`, which returns the attributes of the link to a component
 */
export function graph(status, edges, options) {
  if (status.components.length <= FEW) {
    return lane(
      status.components,
      status.causes.find((cause) => cause.kind === "nodes"),
      edges,
      options,
    );
  }
  const all = ordered(status);
  const causes = status.causes.filter((cause) => cause.kind !== "source");
  const lanes = causes.slice(0, MAX_LANES).map((cause) => {
    const reached = [
      ...new Set(
        [cause.components, cause.affected].flatMap((ids) => all.filter(({ id }) => ids.includes(id))),
      ),
    ];
    return [
      lane(reached.slice(0, FEW), cause.kind === "nodes" ? cause : null, edges, options),
      reached.length > FEW && quiet(`and ${reached.length - FEW} more`),
    ];
  });
  return [lanes, causes.length > MAX_LANES && quiet(`and ${count(causes.length - MAX_LANES, "more fault")}`)];
}

function lane(components, loss, dependencies, { room, linkTo }) {
  if (components.length === 0) return null;
  const boxes = loss ? [...components, { id: null, title: nodesOf(loss), rating: loss.rating }] : components;
  const indexOf = (id) => boxes.findIndex((one) => one.id === id);
  const hit = loss?.components ?? [];
  // The lost node explains those that lost an instance, so the lines among them are left out.
  const edges = [
    ...hit.map((id) => ({ from: id, to: null, impact: "hard", carries: true })),
    ...dependencies.filter(isDrawn).filter(({ from, to }) => !(hit.includes(from) && hit.includes(to))),
  ].filter(({ from, to }) => indexOf(from) >= 0 && indexOf(to) >= 0);
  const ends = edges.map(({ from, to }) => [indexOf(to), indexOf(from)]);
  const { width, height, boxes: places, paths } = layout(boxes.map(sizeOf), ends, room);
  return h(
    "div",
    { class: "lane" },
    svg(
      "svg",
      {
        class: width <= room * MAX_SHRINKING ? "map fits" : "map",
        width,
        height,
        viewBox: `0 0 ${width} ${height}`,
        role: "group",
        "aria-label": "Map",
      },
      svg(
        "g",
        { "aria-hidden": "true" },
        edges.map((edge, index) =>
          line(
            edge,
            paths[index],
            ends[index].map((end) => boxes[end]),
          ),
        ),
      ),
      boxes.map((one, index) => box(one, places[index], linkTo)),
    ),
  );
}

function nodesOf({ nodes }) {
  return nodes.length > 2 ? `${nodes.length} nodes` : nodes.join(", ");
}

function linesOf(title) {
  return clipped(title, 80).match(LINE) ?? [""];
}

function indentOf({ id }) {
  return id === null ? 9 : 29;
}

function sizeOf(one) {
  const lines = linesOf(one.title);
  const text = Math.max(...lines.map((part) => ruler.measureText(part).width));
  return { width: Math.ceil(indentOf(one) + text + 9), height: 20 + LINE_HEIGHT * lines.length };
}

function line(edge, d, ends) {
  const isFatal = edge.carries && ends.every(({ rating }) => rating === "critical");
  return svg(
    "path",
    {
      class: `edge is-${lineOf(edge)} ${isFatal ? "critical" : ""}`,
      "data-edge": `${edge.from} ${edge.to}`,
      d,
    },
    edge.to && svg("title", {}, impactWord(edge.measured ? "call" : edge.impact)),
  );
}

function box(one, { left, width, middle }, linkTo) {
  const { height } = sizeOf(one);
  const top = middle - height / 2;
  const content = [
    svg("rect", { x: left, y: top, width, height, rx: 8 }),
    linesOf(one.title).map((part, index) =>
      svg("text", { x: left + indentOf(one), y: top + 22.5 + LINE_HEIGHT * index }, part),
    ),
  ];
  if (one.id === null) return svg("g", { class: `gone ${colour(one.rating)}` }, content);
  return svg(
    "a",
    {
      ...linkTo(one.id),
      class: `box ${colour(one.rating)}`,
      "data-key": one.id,
      "aria-label": `${clipped(one.title, 80)}, ${word(lookOf(one))}`,
    },
    content,
    svg("use", { href: shape(lookOf(one)), x: left + 8, y: middle - 8, width: 16, height: 16 }),
  );
}
