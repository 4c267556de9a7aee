// One check: the way from the colour of the cluster down to the number that caused it.

import { address, addressOf } from "../address.js";
import { get } from "../api.js";
import { bands, isFormula } from "../bands.js";
import { h, hidden, named, outward, prose, said } from "../dom.js";
import { lines } from "../lines.js";
import { answered, columns, folded, further, quiet, section, sectionWith } from "../parts.js";
import { CHART_PERIODS, chooser, chosen } from "../periods.js";
import { badge, colour, voteOf, word, worstFirst } from "../rating.js";
import { firstStep, say, stateOf } from "../say.js";
import { period } from "../strip.js";
import { inLocalTime, length, time } from "../time.js";
import { count, shown } from "../words.js";

const MAX_VOTERS = 200;
const SETTINGS = {
  healthy: "Limit for healthy",
  warning: "Limit for a warning",
  for: "Time until it fires",
  "recover-for": "Time until it recovers",
  window: "Period that is measured",
  voters: "Expected instances",
  combine: "Needed instances",
};

export default {
  title: ({ data, place }) => data?.check.title ?? place.ids[1],
  load: async (place) => {
    const { ids } = place;
    const [component, past, record] = await Promise.all([
      get(`components/${encodeURIComponent(ids[0])}`),
      get("history", { hours: chosen(CHART_PERIODS, place).amount, component: ids[0], check: ids[1] }),
      get(`components/${ids.map(encodeURIComponent).join("/")}`).catch(() => null),
    ]);
    const check = component.checks.find((one) => one.id === ids[1]);
    if (!check) throw new Error(`${component.title} has no check ${ids[1]}`);
    return { component, check, past, record };
  },
  view: ({ data: { component, check, past, record }, status, place }) => [
    say({
      rating: check.rating,
      headline: check.sentence,
      state: stateOf(check),
      detail: check.description,
      aside: firstStep(check.step, check.rating),
    }),
    columns(
      [tree(component, check, status), values(check), history(check, past, status, place)],
      [
        tuning(record),
        remarks(check),
        section("Details", "details", outlook(check), rules(check), queries(check, place)),
        further(check.links, check.runbook),
      ],
    ),
  ],
};

/** Cluster, component, check, votes, numbers: each level explains the one above. */
function tree(component, check, status) {
  return section(
    "How the rating is determined",
    "tree",
    h(
      "ul",
      { class: "tree" },
      h(
        "li",
        {},
        badge(status.rating),
        " ",
        h("a", { href: address("/") }, named(status.title)),
        h("span", { class: "muted" }, " the worst of its components"),
        h(
          "ul",
          {},
          h(
            "li",
            {},
            badge(component.rating),
            " ",
            h("a", { href: addressOf(component.id) }, named(component.title)),
            h(
              "span",
              { class: "muted" },
              ` by itself ${word(component.own).toLowerCase()}: the worst of its checks`,
            ),
            h(
              "ul",
              {},
              h(
                "li",
                {},
                badge(check.rating),
                " ",
                h("strong", {}, named(check.title || check.id)),
                check.combine ? h("span", { class: "muted" }, " ", said(check.combine)) : null,
                !check.votes && reason(check),
                h("ul", {}, votes(check)),
              ),
            ),
          ),
        ),
      ),
    ),
  );
}

function votes(check) {
  const voters = worstFirst(check.voters);
  const ratings = [...new Set(voters.map(voteOf))];
  const silent = check.votes?.silent ?? 0;
  const named = voters.filter((one) => voteOf(one) === "silent").length;
  return [
    ratings.map((rating) => {
      const group = voters.filter((one) => voteOf(one) === rating);
      return h(
        "li",
        { "data-key": rating },
        badge(rating),
        ` ${count(group.length, "vote")} of ${check.expected ?? group.length}`,
        h(
          "ul",
          { class: "numbers" },
          group.slice(0, MAX_VOTERS).map((one) => voter(check, one)),
        ),
      );
    }),
    silent > named
      ? h("li", {}, badge("silent"), ` ${count(silent - named, "expected voter")} gave no usable answer`)
      : null,
    voters.length === 0 && tally(check),
  ];
}

/** The votes of a check without voters: a recorded rating has only their numbers. */
function tally({ votes, rating }) {
  if (!votes) return h("li", {}, badge("unknown"), " no votes: the query failed");
  const cast = ["critical", "unknown", "warning", "healthy"].filter((vote) => votes[vote] > 0);
  if (cast.length === 0 && votes.silent === 0) return h("li", {}, badge(rating), " nothing reported");
  return cast.map((vote) => h("li", {}, badge(vote), ` ${count(votes[vote], "vote")} of ${votes.expected}`));
}

function voter(check, one) {
  const parts = Object.entries(one.values ?? {});
  return h(
    "li",
    { class: `number ${colour(voteOf(one))}` },
    h("span", { class: "voter" }, named(one.name)),
    one.value === null && parts.length > 0
      ? h(
          "span",
          { class: "several" },
          parts.map(([name, value]) =>
            h("span", {}, named(name), " ", h("b", {}, named(shown(check, value)))),
          ),
        )
      : h("span", { class: "value" }, named(shown(check, one.value))),
    one.reason && (one.value === null || !isFormula(one.reason)) ? h("span", { class: "muted" }, prose(one.reason)) : null,
  );
}

function values(check) {
  const picture = bands(check);
  return picture ? section("Values and thresholds", "bands", picture) : null;
}

function history(check, past, status, place) {
  return sectionWith(
    period(past, chosen(CHART_PERIODS, place).name),
    chooser(CHART_PERIODS, place),
    "history",
    lines(past, check, status.interval),
    changes(check),
  );
}

function changes(check) {
  const all = [...(check.history ?? [])].sort((one, other) => Date.parse(one.at) - Date.parse(other.at));
  const turns = all
    .filter((one, index) => index === 0 || one.rating !== all[index - 1].rating)
    .slice(-8)
    .reverse();
  return turns.length === 0
    ? null
    : h(
        "ol",
        { class: "turns" },
        turns.map((one) => h("li", {}, time(one.at), " ", badge(one.rating))),
      );
}

/** How often the check fired, and where to change that. */
function tuning(record) {
  if (!record) return null;
  const { days, times, critical, length: seconds, observed } = record.fired;
  const worst = critical === 0 ? "never critical" : `critical ${often(critical)}`;
  const fired = times === 0 ? "It never fired." : `It fired ${often(times)} and was ${worst}.`;
  const settings = Object.keys(SETTINGS).flatMap((key) => (record.settings ?? []).filter((one) => one.key === key));
  return [
    section(
      `In the last ${days} days`,
      "fired",
      h("p", {}, fired),
      quiet(
        times > 0 && `It fired for ${length(seconds)} in all. `,
        observed < (days - 0.1) * 86400 && `The record covers only ${length(observed)}.`,
      ),
    ),
    settings.length > 0 && section("Where to change it", "settings", h("dl", {}, settings.map(setting))),
  ];
}

function often(times) {
  return times === 1 ? "once" : `${times} times`;
}

function setting({ key, parameter, value, origin, include }) {
  const place = !include
    ? ["in ", said(origin)]
    : parameter
      ? ["a default; set it under ", h("code", {}, "with"), " in ", said(include)]
      : ["in ", said(origin), "; use ", h("code", {}, "override"), " to change it"];
  return [
    h("dt", {}, SETTINGS[key]),
    h("dd", {}, h("code", {}, said(`${parameter || key}: ${value}`)), " ", h("span", { class: "small muted" }, place)),
  ];
}

function reason(check) {
  return h("p", { class: "reason" }, said(inLocalTime(check.reason)));
}

function outlook(check) {
  return folded(
    "What would change the rating",
    h(
      "dl",
      {},
      check.better ? [h("dt", {}, "Better"), h("dd", {}, prose(check.better))] : null,
      check.worse ? [h("dt", {}, "Worse"), h("dd", {}, prose(check.worse))] : null,
      !check.better && !check.worse ? [h("dt", {}, "Better or worse"), h("dd", {}, "Unknown")] : null,
    ),
  );
}

function rules(check) {
  const conditions = ["valid", "healthy", "warning"].filter((name) => check.bands?.[name]);
  return folded(
    "Formulas",
    check.votes && reason(check),
    h(
      "dl",
      {},
      conditions.map((name) => [
        h("dt", {}, name === "valid" ? "Usable if" : `${word(name)} if`),
        h("dd", {}, h("code", {}, said(check.bands[name]))),
      ]),
      check.combine ? [h("dt", {}, "Votes combined by"), h("dd", {}, said(check.combine))] : null,
      check.for
        ? [
            h("dt", {}, "Takes effect after"),
            h("dd", {}, typeof check.for === "number" ? length(check.for) : said(check.for)),
          ]
        : null,
    ),
  );
}

/** A link to Prometheus reaches back to the start of a fault, unless a period was chosen. */
function inPeriod(link, place) {
  return place.search.has(CHART_PERIODS.parameter)
    ? link.replace(/range_input=\w+/, `range_input=${chosen(CHART_PERIODS, place).amount}h`)
    : link;
}

function queries(check, place) {
  const listed = answered(check.queries);
  const none = listed.some((one) => one.answered) ? "" : " without samples";
  return folded(
    count(listed.length, "query", "queries") + none,
    listed.map((one) =>
      h(
        "div",
        { class: "query" },
        h("p", {}, h("code", {}, said(one.query))),
        one.link
          ? h(
              "p",
              { class: "small" },
              outward(inPeriod(one.link, place), "Open in Prometheus"),
              hidden(` the query ${one.name}`),
            )
          : null,
      ),
    ),
  );
}

function remarks(check) {
  return check.remarks?.length
    ? section(
        "Remarks",
        "remarks",
        h(
          "ul",
          {},
          check.remarks.map((text) => h("li", {}, prose(inLocalTime(text)))),
        ),
      )
    : null;
}
