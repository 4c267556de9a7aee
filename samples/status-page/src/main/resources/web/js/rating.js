// Ratings as words, shapes and colours. The shapes are symbols in index.html.

import { h, svg } from "./dom.js";

const WORDS = {
  healthy: "Healthy",
  warning: "Warning",
  critical: "Critical",
  unknown: "Unknown",
  unseen: "No data",
  silent: "No answer",
  removed: "Removed or scaled to zero",
};
const ORDER = ["healthy", "warning", "unknown", "critical"];

/** The word of a rating. What is no rating is unknown, never healthy. */
export function word(rating) {
  return Object.hasOwn(WORDS, rating) ? WORDS[rating] : WORDS.unknown;
}

/** The CSS class of a rating. */
export function colour(rating) {
  return ORDER.includes(rating) ? rating : "unknown";
}

/** The vote of a voter: a rating, or silent if it gave no usable answer. */
export function voteOf(voter) {
  return voter.vote === "silent" ? "silent" : colour(voter.rating);
}

export function isHealthy(part) {
  return part.rating === "healthy";
}

/**
 * Tells whether a workload is gone, and that is no fault. It must not look like a working service.
 *
 * @param {{ rating: string, removed?: boolean }} part
 * @returns {boolean}
 */
export function isRemoved(part) {
  return part.removed === true && isHealthy(part);
}

/**
 * Returns what decides the shape and the word of a part: its rating, or "removed".
 *
 * @param {{ rating: string, removed?: boolean }} part
 * @returns {string}
 */
export function lookOf(part) {
  return isRemoved(part) ? "removed" : part.rating;
}

/** Returns a copy of a list of rated parts, sorted with the worst first. */
export function worstFirst(parts) {
  return [...parts].sort(
    (one, other) => ORDER.indexOf(colour(other.rating)) - ORDER.indexOf(colour(one.rating)),
  );
}

/** The reference to the shape of a rating. */
export function shape(rating) {
  return ["silent", "removed"].includes(rating) ? `#${rating}` : `#${colour(rating)}`;
}

/** The shape of a rating, so that colour is not the only cue. A label of null hides it from screen readers. */
export function glyph(rating, label = word(rating)) {
  const spoken = label === null ? { "aria-hidden": "true" } : { role: "img", "aria-label": label };
  return svg("svg", { class: `glyph ${colour(rating)}`, ...spoken }, svg("use", { href: shape(rating) }));
}

/** A text in the colour of a rating. */
export function coloured(rating, text = word(rating)) {
  return h("span", { class: `word ${colour(rating)}` }, text);
}

/** Shape and word of a rating. */
export function badge(rating) {
  return h("span", { class: "badge" }, glyph(rating, null), coloured(rating));
}
