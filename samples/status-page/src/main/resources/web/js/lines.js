// The values of a check in time: at most six lines, told apart by their dashes and their names at the end.

import { pictureWidth, range } from "./bands.js";
import { clipped, h, named, svg } from "./dom.js";
import { colour, word } from "./rating.js";
import { limitsOf, ticksOf } from "./scale.js";
import { axis, stretch, strip } from "./strip.js";
import { inUnit, listed, shown } from "./words.js";

const HEIGHT = 200;
const SCALE_WIDTH = 60; // .lines in details.css leaves the same room for the scale and for the names
const PLOT_SHARE = 0.8;
const SMALL = { left: SCALE_WIDTH, right: 250, height: 64, steps: 2 };
const MAX_LINES = 6;
const KEPT_END = 5;
const MISSED = 3; // this many missing points or rounds count as a gap

/** Draws the ratings and values of a check on one axis; rounds are `interval` seconds apart. */
export function lines(history, check, interval, { room = Infinity, height = HEIGHT, changedAt } = {}) {
  const width = Math.min(room, pictureWidth());
  const area = { left: SCALE_WIDTH, right: width * PLOT_SHARE, height, steps: height < HEIGHT ? 2 : 4 };
  const drawn = plot(history, check, interval, area);
  return h(
    "figure",
    { class: "lines" },
    strip(history.spans, stretch(history)),
    drawn &&
      svg(
        "svg",
        { class: "plot", viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": drawn.label },
        background(drawn, drawn.ticks, check, area),
        Date.parse(changedAt) >= stretch(history).from && change(drawn.x(changedAt), area),
        drawn.paths.map((d, index) => svg("path", { class: `line dash-${index}`, d })),
        ends(drawn.all, drawn.y, height).map(({ line, at }) =>
          svg("text", { x: area.right + 6, y: at }, shortened(nameOf(line), Math.floor((width - area.right) / 7.5))),
        ),
      ),
    axis(stretch(history)),
    drawn && drawn.limits.length > 0 && legend(drawn.limits, check),
  );
}

/** A check of a whole component has one voter, whose name would suggest the whole cluster. */
function nameOf({ name }) {
  return name === "cluster" ? "overall" : name;
}

/** Keeps the end of a name, because the pods of a workload differ only there. */
function shortened(name, most) {
  const letters = [...name];
  if (letters.length <= most) return clipped(name, most);
  // The ellipsis is wider than a letter.
  const start = letters.slice(0, Math.max(0, most - KEPT_END - 3));
  return clipped([...start, "…", ...letters.slice(-KEPT_END)].join(""), most);
}

/** Marks the time of a change. Its label is on the side that has more room. */
function change(x, { left, right, height }) {
  const isLate = x > (left + right) / 2;
  return [
    svg("path", { class: "change", d: `M${x.toFixed(1)} 0V${height}` }),
    svg("text", { x: x + (isLate ? -6 : 6), y: 28, "text-anchor": isLate ? "end" : "start" }, "Changed"),
  ];
}

/** Tells whether the values of a check are healthy on one side of a single limit. */
export function hasLimit(check) {
  const healthy = range(check.bands?.healthy);
  return healthy !== null && Number.isFinite(healthy.low) !== Number.isFinite(healthy.high);
}

/** Draws the values of a check against its limits, small enough for a row; null without values or limit. */
export function chart(history, check, interval) {
  const drawn = plot(history, check, interval, SMALL);
  const values = check.voters.map((one) => one.value).filter(Number.isFinite);
  if (!drawn || !hasLimit(check) || values.length === 0) return null;
  const worst = drawn.limits[0].side === "below" ? Math.min(...values) : Math.max(...values);
  const limits = drawn.limits.map(({ value }) => shown(check, value));
  return [
    svg(
      "svg",
      { class: "chart", viewBox: `0 0 ${SMALL.right} ${SMALL.height}`, role: "img", "aria-label": drawn.label },
      background(drawn, [drawn.ticks[0], drawn.ticks.at(-1)], check, SMALL),
      drawn.paths.map((d) => svg("path", { class: "line", d })),
    ),
    h(
      "p",
      { class: "small" },
      h("b", {}, named(shown(check, worst))),
      limits.length === 1 ? " now, limit " : " now, limits ",
      named(listed(limits)),
    ),
  ];
}

/** The tinted areas beyond the limits, the scale, and a line for each limit. */
function background({ limits, y }, ticks, check, { left, right, height }) {
  const across = (value) => `M${left} ${y(value).toFixed(1)}H${right}`;
  return [
    limits
      .filter(({ side }) => side !== "at")
      .map(({ value, rating, side }) =>
        svg("rect", {
          class: `band ${colour(rating)}`,
          x: left,
          y: side === "below" ? y(value) : 0,
          width: right - left,
          height: side === "below" ? height - y(value) : y(value),
        }),
      ),
    ticks.map((value) => [
      svg("path", { class: "grid", d: across(value) }),
      svg("text", { class: "tick", x: left - 6, y: y(value) + 4 }, inUnit(value, check.unit)),
    ]),
    limits.map(({ value, rating }) => svg("path", { class: `limit ${colour(rating)}`, d: across(value) })),
  ];
}

function legend(limits, check) {
  return h(
    "ul",
    { class: "legend small muted", "aria-label": "Limits" },
    limits.map(({ value, rating, side }) =>
      h(
        "li",
        {},
        svg(
          "svg",
          { width: 28, height: 10, "aria-hidden": "true" },
          svg("path", { class: `limit ${colour(rating)}`, d: "M0 5H28" }),
        ),
        named(`${word(rating)} ${side} ${shown(check, value)}`),
      ),
    ),
  );
}

function plot(history, check, interval, { left, right, height, steps }) {
  const all = (history.lines ?? [])
    .filter((line) => line.points.some(([, value]) => Number.isFinite(value)))
    .slice(0, MAX_LINES);
  if (all.length === 0) return null;
  const values = all.flatMap((line) => line.points.map(([, value]) => value)).filter(Number.isFinite);
  const limits = limitsOf(check);
  const ticks = ticksOf([...values, ...limits.map(({ value }) => value)], check.unit, steps);
  const [low, high] = [ticks[0], ticks.at(-1)];
  const { from, to } = stretch(history);
  const x = (at) => left + ((right - left) * Math.max(0, Date.parse(at) - from)) / Math.max(1, to - from);
  const y = (value) => height - 10 - ((height - 20) * (value - low)) / (high - low || 1);
  const unseen = history.spans.filter((span) => span.rating === "unseen");
  const paths = all.map((line) =>
    stretches(line.points, unseen, interval)
      .map((points) => path(points, x, y))
      .join(""),
  );
  return {
    all,
    limits,
    ticks,
    x,
    y,
    paths,
    label: all.map((line) => `${line.name}: ${last(check, line)}`).join("; "),
  };
}

function last(check, line) {
  return `${shown(check, line.points.at(-1)[1])} at the end`;
}

/** Splits the points into runs, so that no line crosses a non-numeric value or a gap in the recording. */
function stretches(points, unseen, interval) {
  const far = Math.max(MISSED * interval * 1000, MISSED * usualDistance(points));
  const runs = [];
  let before = null;
  for (const [at, value] of points) {
    const time = Date.parse(at);
    if (!Number.isFinite(value)) {
      before = null;
      continue;
    }
    if (before === null || time - before > far || isUnseen(before, time, unseen)) runs.push([]);
    runs.at(-1).push([at, value]);
    before = time;
  }
  return runs;
}

function usualDistance(points) {
  const times = points.map(([at]) => Date.parse(at));
  const distances = times.slice(1).map((time, index) => time - times[index]);
  return distances.sort((one, other) => one - other)[Math.floor(distances.length / 2)] ?? 0;
}

function isUnseen(from, to, unseen) {
  return unseen.some((span) => Date.parse(span.from) < to && Date.parse(span.to) > from);
}

/** A point by itself is a short dash, so that it can be seen. */
function path(points, x, y) {
  const place = ([at, value]) => `${x(at).toFixed(1)} ${y(value).toFixed(1)}`;
  return `M${points.map(place).join("L")}${points.length === 1 ? "h2" : ""}`;
}

/** Names beside the ends of their lines, moved apart where they would cover each other. */
function ends(all, y, height) {
  const placed = all.map((line) => ({
    line,
    at: y(line.points.findLast(([, value]) => Number.isFinite(value))?.[1] ?? 0) + 4,
  }));
  placed.sort((one, other) => one.at - other.at);
  for (let i = 1; i < placed.length; i++) placed[i].at = Math.max(placed[i].at, placed[i - 1].at + 15);
  for (let i = placed.length - 1; i >= 0; i--) {
    placed[i].at = Math.min(placed[i].at, height - 2 - 15 * (placed.length - 1 - i));
  }
  return placed;
}
