// The building blocks that several screens share.

import { addressOf } from "./address.js";
import { h, hidden, named, outward, prose } from "./dom.js";
import { coloured, glyph, lookOf, voteOf, worstFirst } from "./rating.js";
import { inLocalTime, moment, time } from "./time.js";
import { capital } from "./words.js";

const MAX_VOTES = 12;
const MAX_ROWS = 12;

/** The two columns of a screen. */
export function columns(left, right) {
  return h("div", { class: "two", "data-key": "columns" }, h("div", {}, left), h("div", {}, right));
}

/** A titled part of a screen. */
export function section(title, id, ...content) {
  return sectionWith(title, null, id, ...content);
}

/** A titled part of a screen with something at the right end of its title. */
export function sectionWith(title, end, id, ...content) {
  return h("section", { id, "data-key": id }, h("div", { class: "head" }, h("h2", {}, title), end), content);
}

/** A link beside a title. */
export function sideLink(href, text) {
  return h("a", { class: "side small muted", href }, text);
}

/** A remark about the screen itself. */
export function note(key, ...content) {
  return h("p", { class: "note", "data-key": key }, content);
}

/** What needs attention besides the faults, such as a damaged file that it kept aside. */
export function notices(all) {
  return all.map((text, index) => note(`notice-${index}`, prose(inLocalTime(text))));
}

/** A line in small print. */
export function quiet(...content) {
  return h("p", { class: "small muted" }, content);
}

export function rows(items) {
  return h("ul", { class: "rows" }, items);
}

/** Rows of which only the first are in sight. The others unfold. */
export function firstRows(items) {
  if (items.length <= MAX_ROWS + 1) return rows(items);
  return [rows(items.slice(0, MAX_ROWS)), folded(`${items.length - MAX_ROWS} more`, rows(items.slice(MAX_ROWS)))];
}

/** Content that is hidden until its summary is selected. */
export function folded(summary, ...content) {
  return h("details", { class: "folded" }, h("summary", {}, summary), content);
}

/** A row of shape, name and text, which is one link: to the component unless `href` is given. */
export function row({ id, title, rating, removed }, text, { href = addressOf(id), end } = {}) {
  return h(
    "li",
    { "data-key": id },
    glyph(lookOf({ rating, removed })),
    h("a", { class: "name", href }, named(title)),
    h("span", { class: "text" }, text),
    end,
  );
}

/** A change from one rating to another. */
export function becomes(before, after) {
  return [
    coloured(before),
    hidden(" becomes"),
    h("span", { "aria-hidden": "true" }, " →"),
    " ",
    coloured(after),
  ];
}

/** The votes of a check in a line; of many, the worst. */
export function votes(voters) {
  const more = voters.length - MAX_VOTES;
  return h(
    "ul",
    { class: "votes" },
    (more > 0 ? worstFirst(voters).slice(0, MAX_VOTES) : voters).map((one) =>
      h("li", {}, glyph(voteOf(one)), named(one.name), " ", one.text && named(one.text)),
    ),
    more > 0 && h("li", {}, `and ${more} more`),
  );
}

/** A list of events, each with `at`, a `sentence` or elements as `content`, and perhaps a rating. */
export function events(all, write = moment) {
  return h(
    "ol",
    { class: "events" },
    all.map((one) =>
      h(
        "li",
        {},
        time(one.at, write(one.at)),
        one.rating ? glyph(one.rating) : h("span"),
        h("span", {}, one.content ?? prose(one.sentence)),
      ),
    ),
  );
}

/** The links of the rules, and further ones; null if there are none. */
export function further(links, runbook, ...more) {
  const all = [
    runbook && outward(runbook, "Runbook"),
    ...links.map((link) => outward(link.url, capital(link.title))),
    ...more,
  ].filter(Boolean);
  return all.length === 0
    ? null
    : section(
        "Look further",
        "further",
        h(
          "ul",
          { class: "links" },
          all.map((link) => h("li", {}, link)),
        ),
      );
}

/** The queries that returned samples. If none did, all of them are suspects. */
export function answered(queries) {
  return queries.some((one) => one.answered) ? queries.filter((one) => one.answered) : queries;
}
