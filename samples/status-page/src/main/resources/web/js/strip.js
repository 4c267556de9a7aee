// Ratings over time as a strip: a thin line that swells with trouble, so that it reads without colour.

import { svg } from "./dom.js";
import { colour, word } from "./rating.js";
import { clock, exactly, length, moment } from "./time.js";
import { capital } from "./words.js";

const WIDTH = 1000;
const HEIGHT = 24;
const MIN_WIDTH = 4;
const SMALL_MIN_WIDTH = 36;
const MIN_MILLIS = 60e3;
const MINUTES_MILLIS = 600e3;
const DAY_MILLIS = 25 * 3600e3;
/** In the order of drawing: a short fault is widened, and nothing better may cover it. */
const HEIGHTS = { healthy: 4, unseen: 4, warning: 12, silent: 18, unknown: 18, critical: 22 };

/** A period in milliseconds. */
export function whole({ from, to }) {
  return { from: Date.parse(from), to: Date.parse(to) };
}

/** The period to draw: all that was asked for, or from about where the record begins. */
export function stretch(history) {
  const { from, to } = whole(history);
  const first = history.spans[0];
  const begin = first?.rating === "unseen" ? Date.parse(first.to) : from;
  return begin - from > (to - from) / 2
    ? { from: Math.min(begin, to - MIN_MILLIS), to, begin }
    : { from, to };
}

/** A history ends with the last round; this continues it with the present rating. */
export function untilNow(history, rating, now) {
  const to = new Date(Math.max(now, Date.parse(history.to))).toISOString();
  const last = history.spans.at(-1);
  const spans =
    last?.rating === rating
      ? [...history.spans.slice(0, -1), { ...last, to }]
      : [...history.spans, { from: history.to, to, rating }];
  return { ...history, to, spans };
}

/** The title of the period that is drawn. */
export function period(history, asked) {
  const { begin } = stretch(history);
  return begin === undefined ? `Last ${asked}` : `Since ${moment(begin)}, when recording started`;
}

/** Draws spans of ratings within a period. In a small strip, a short fault is widened more. */
export function strip(spans, within, isSmall = false) {
  const seen = spans.filter((span) => Date.parse(span.to) > within.from);
  const fills = Object.entries(HEIGHTS).flatMap(([rating, height]) =>
    seen
      .filter((span) => span.rating === rating)
      .map((span) =>
        fill(span, within, height, rating === "unseen" ? rating : colour(rating), isSmall ? SMALL_MIN_WIDTH : MIN_WIDTH),
      ),
  );
  return picture(summary(seen, within), fills);
}

/** Draws a span without a rating, such as an acknowledgement. */
export function plainStrip(span, within) {
  return picture(`From ${moment(span.from)} to ${moment(span.to)}`, fill(span, within, 4, "by"));
}

function picture(label, fills) {
  return svg(
    "svg",
    {
      class: "strip",
      viewBox: `0 0 ${WIDTH} ${HEIGHT}`,
      preserveAspectRatio: "none",
      role: "img",
      "aria-label": label,
    },
    fills,
  );
}

function fill(span, { from, to }, height, kind, least = MIN_WIDTH) {
  const at = (instant) =>
    (WIDTH * (Math.min(to, Math.max(from, Date.parse(instant))) - from)) / Math.max(1, to - from);
  const width = Math.max(least, at(span.to) - at(span.from));
  const x = Math.min(at(span.from), WIDTH - width);
  return svg("rect", {
    class: `fill ${kind}`,
    x: x.toFixed(1),
    y: (HEIGHT - height) / 2,
    width: width.toFixed(1),
    height,
  });
}

/** How long each rating lasted, the worst first. */
function summary(spans, within) {
  const sums = new Map();
  for (const { from, to, rating } of spans) {
    sums.set(
      rating,
      (sums.get(rating) ?? 0) + (Date.parse(to) - Math.max(within.from, Date.parse(from))) / 1000,
    );
  }
  const ratings = Object.keys(HEIGHTS)
    .reverse()
    .filter((rating) => sums.has(rating));
  return (
    ratings.map((rating) => `${word(rating)} for ${length(sums.get(rating))}`).join(", ") || "No history yet"
  );
}

/** Five times along a strip; `end` replaces the last one. */
export function axis({ from, to }, end) {
  const write = (index) =>
    to - from < MINUTES_MILLIS ? exactly : to - from > DAY_MILLIS || (index === 0 && end) ? moment : clock;
  return svg(
    "svg",
    { class: "axis", "aria-hidden": "true" },
    ["start", "middle", "middle", "middle", "end"].map((anchor, index) =>
      svg(
        "text",
        { x: `${25 * index}%`, y: 15, "text-anchor": anchor },
        (anchor === "end" && end) || capital(write(index)(from + ((to - from) * index) / 4)),
      ),
    ),
  );
}
