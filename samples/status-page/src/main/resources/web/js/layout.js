// The places of the boxes and lines of a map, from left to right. Dagre computes them once for each graph.

import "../vendor/dagre.min.js";

const { graphlib, layout: arrange } = globalThis.dagre;

const MAX_KEPT = 100;
const MARGIN = 4;
const MIN_GAP = 22;
const MAX_GAP = 76;

const kept = new Map();

/**
 * Returns the size of a map, a place for each box and a path for each edge.
 *
 * @param sizes the width and height of each box
 * @param edges pairs of indexes of boxes, the left one first
 * @param room the width to fill if the boxes need less
 */
export function layout(sizes, edges, room) {
  const key = JSON.stringify([sizes, edges, room]);
  if (kept.size > MAX_KEPT) kept.clear();
  if (!kept.has(key)) kept.set(key, place(sizes, edges, room));
  return kept.get(key);
}

function place(sizes, edges, room) {
  const graph = new graphlib.Graph();
  // Laid out backwards by the longest path, each box stands as far left as its dependencies allow.
  graph.setGraph({ rankdir: "RL", ranker: "longest-path", nodesep: 16, edgesep: 8 });
  sizes.forEach((size, index) => graph.setNode(`n${index}`, { ...size }));
  edges.forEach(([left, right]) => graph.setEdge(`n${right}`, `n${left}`, {}));
  arrange(graph);
  const nodes = sizes.map((_, index) => graph.node(`n${index}`));
  const columns = columnsOf(nodes, room);
  // In a cycle, one edge points backwards. Sorting draws it from left to right like the others.
  const routes = edges.map(([left, right]) =>
    [
      nodes[left],
      ...graph
        .edge(`n${right}`, `n${left}`)
        .points.slice(1, -1)
        .filter(({ x }) => columns.has(x)),
      nodes[right],
    ].sort((one, other) => one.x - other.x),
  );
  const levels = [...nodes, ...routes.flat()].flatMap(({ y, height = 0 }) => [
    y - height / 2,
    y + height / 2,
  ]);
  const top = Math.min(...levels) - MARGIN;
  const placed = ({ x, y }) => ({ ...columns.get(x), middle: y - top });
  const last = [...columns.values()].at(-1);
  return {
    width: Math.round(last.left + last.width + MARGIN),
    height: Math.max(...levels) + MARGIN - top,
    boxes: nodes.map(placed),
    paths: routes.map((route) => path(route.map(placed))),
  };
}

/** Maps the centres that dagre chose to columns, each as wide as its widest box. */
function columnsOf(nodes, room) {
  const centres = [...new Set(nodes.map(({ x }) => x))].sort((one, other) => one - other);
  const widths = centres.map((x) =>
    Math.max(...nodes.filter((node) => node.x === x).map(({ width }) => width)),
  );
  const free = widths.reduce((rest, width) => rest - width, room - 2 * MARGIN);
  const gap = Math.min(MAX_GAP, Math.max(MIN_GAP, Math.floor(free / Math.max(1, centres.length - 1))));
  const columns = new Map();
  let left = MARGIN;
  centres.forEach((x, index) => {
    columns.set(x, { left, width: widths[index] });
    left += widths[index] + gap;
  });
  return columns;
}

/** A line bends only between columns, so that it crosses no box. */
function path(stops) {
  const bends = stops.slice(1).map((to, index) => {
    const from = stops[index];
    const half = (from.left + from.width + to.left) / 2;
    return `H${from.left + from.width}C${half} ${from.middle} ${half} ${to.middle} ${to.left} ${to.middle}`;
  });
  return `M${stops[0].left + stops[0].width} ${stops[0].middle}${bends.join("")}`;
}
