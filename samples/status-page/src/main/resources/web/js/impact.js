// What a dependency passes on: as words and as the line it is drawn with.

const WORDS = {
  hard: "unchanged",
  warn: "at most a warning",
  soft: "reduced by one level",
  call: "measured, may explain failed requests",
  maybe: "may explain failed requests",
  none: "ignored",
  member: "member of the group",
};

/** The impacts in the order of the legend. */
export const IMPACTS = Object.keys(WORDS);

/** The kind of line: an impact with its own table is drawn like none of the others. */
export function lineOf({ impact, measured }) {
  if (measured) return "call";
  return Object.hasOwn(WORDS, impact) ? impact : "own";
}

/** A guess is drawn only while it explains a fault. */
export function isDrawn(edge) {
  return edge.carries || lineOf(edge) !== "maybe";
}

/** An impact as people read it. */
export function impactWord(impact) {
  return Object.hasOwn(WORDS, impact) ? `${impact}: ${WORDS[impact]}` : `custom: ${impact}`;
}
