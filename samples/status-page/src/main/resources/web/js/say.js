// The top of every screen: one sentence on the left, the command to run first on the right.

import { announce, h, outward, prose, redraw } from "./dom.js";
import { serverTime } from "./live.js";
import { colour, coloured, glyph, lookOf } from "./rating.js";
import { since } from "./time.js";

const COPIED_MILLIS = 3000;

let copied = null; // { id, text, outcome }

/** Returns the first sentence with all that belongs to it. Only the headline is required; `detail` may be elements. */
export function say({ rating, removed, headline, state, detail, more, aside }) {
  return h(
    "div",
    { class: "say", "data-key": "say", "data-rating": rating && colour(rating) },
    rating && glyph(lookOf({ rating, removed })),
    h(
      "div",
      { class: "words" },
      h("h1", { tabindex: "-1" }, prose(headline)),
      h(
        "p",
        { class: "lead" },
        state && h("span", { class: "state" }, state, ". "),
        detail && h("span", { class: "why" }, Array.isArray(detail) ? detail : prose(detail)),
      ),
      more,
    ),
    aside,
  );
}

/** The labelled lines below the headline. */
export function facts(all) {
  const lines = all.map(({ label, text }) => [h("dt", {}, label), h("dd", {}, prose(text))]);
  return all.length > 0 && h("dl", { class: "facts" }, lines);
}

/** The rating of a part and its age: "Critical since 02:51 (21 min)". */
export function stateOf(part) {
  return [coloured(part.rating), part.since && ` ${since(part, serverTime())}`];
}

/** The first step of a runbook; null if the rules name none. */
export function firstStep(step, rating) {
  if (!step || !(step.command || step.then || step.runbook)) return null;
  const verb = step.command ? "Run" : "Do";
  const title = rating === "healthy" ? `${verb} this first if it fails` : `${verb} this first`;
  const rest = (step.then || step.runbook) && [
    prose(step.then),
    " ",
    step.runbook && outward(step.runbook, "Runbook"),
  ];
  return copyable(title, step.command, rest);
}

/** A text to take away, with a button that copies it. */
export function copyable(title, text, rest) {
  return h(
    "div",
    { class: "first" },
    h("h2", {}, title),
    text && [
      h(
        "button",
        { type: "button", class: "button small", "data-action": "copy", "aria-keyshortcuts": "c" },
        copied?.text === text ? copied.outcome : "Copy",
      ),
      h("pre", { tabindex: "0" }, text),
    ],
    rest && h("p", {}, rest),
  );
}

/** A button that copies the text of the element with an id. */
export function copyButton(label, id) {
  return h(
    "button",
    { type: "button", class: "button small", "data-action": "copy", "data-copies": id },
    copied?.id === id ? copied.outcome : label,
  );
}

/** Copies the text of a button, by default that beside it. Where the browser forbids that, it is selected instead. */
export async function copy(button) {
  const id = button.dataset.copies;
  const source = id ? document.getElementById(id) : button.nextElementSibling;
  const mine = { id, text: source.textContent, outcome: "Copied" };
  try {
    await navigator.clipboard.writeText(mine.text);
  } catch {
    source.closest("details")?.setAttribute("open", "");
    getSelection().selectAllChildren(source);
    mine.outcome = "Selected";
  }
  copied = mine;
  announce(mine.outcome);
  redraw();
  setTimeout(() => {
    if (copied === mine) copied = null;
    redraw();
  }, COPIED_MILLIS);
}
