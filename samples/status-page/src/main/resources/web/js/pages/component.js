// One component: its worst check in words, all other checks, and its neighbours.

import { controls } from "../acknowledge.js";
import { address, addressOf } from "../address.js";
import { get } from "../api.js";
import { availability, loadAvailability } from "../availability.js";
import { conditionText } from "../bands.js";
import { was } from "../belief.js";
import { h, outward, prose } from "../dom.js";
import { impactWord } from "../impact.js";
import { chart, hasLimit } from "../lines.js";
import { serverTime, titleOf } from "../live.js";
import { answered, columns, further, quiet, row, rows, section, sectionWith, votes } from "../parts.js";
import { CHART_PERIODS, chooser, chosen } from "../periods.js";
import { glyph, isHealthy, isRemoved, word, worstFirst } from "../rating.js";
import { relations } from "../relations.js";
import { firstStep, say, stateOf } from "../say.js";
import { axis, period, stretch, strip } from "../strip.js";
import { moment, since } from "../time.js";
import { count } from "../words.js";

const MAX_CHARTS = 4;
const LEAD_MILLIS = 300e3; // links to logs begin this long before the fault

export default {
  title: ({ data, place }) => data?.component.title ?? place.ids[0],
  load: async (place) => {
    const [id] = place.ids;
    const hours = chosen(CHART_PERIODS, place).amount;
    const component = await get(`components/${encodeURIComponent(id)}`);
    const charted = worstFirst(component.checks)
      .filter((check) => !isHealthy(check) || (check.unit && hasLimit(check) && check.voters.length > 0))
      .slice(0, MAX_CHARTS);
    const historyOf = (check) =>
      get("history", { hours, component: id, check: check?.id }).catch(() => null);
    const [months, past, ...pasts] = await Promise.all([loadAvailability(id), ...[null, ...charted].map(historyOf)]);
    return { component, months, past, pasts: new Map(charted.map((check, index) => [check.id, pasts[index]])) };
  },
  view: ({ data: { component, months, past, pasts }, status, place }) => [
    say({
      ...component,
      ...lastKnown(component, status),
      state: stateOf(component),
      ...(isRemoved(component) && { state: null, detail: "This raises no alarm unless something still needs it." }),
      more: controls(
        "component",
        component,
        h(
          "a",
          { class: "button", href: address("/maintenance", { maintain: component.id }) },
          "Plan maintenance",
        ),
      ),
      aside: firstStep(component.step, component.rating),
    }),
    columns(
      [blame(component), history(past, place), checks(component, pasts, status)],
      [
        !isRemoved(component) && [availability(months), relations(component)],
        links(component),
        component.description && section("About", "about", quiet(prose(component.description))),
      ],
    ),
  ],
};

function lastKnown({ id }, status) {
  const rating = status.components.find((one) => one.id === id)?.was;
  return rating && status.state !== "outdated" && { detail: `No data. ${was(rating)} at ${moment(status.lastKnown.at)}.` };
}

function blame({ path }) {
  const steps = path.filter((step) => step.component !== "source");
  return (
    steps.length > 1 &&
    section(
      "Path to the cause",
      "path",
      rows(
        steps.map(({ component, rating, impact }) =>
          row({ id: component, title: titleOf(component), rating }, impact && impactWord(impact)),
        ),
      ),
    )
  );
}

function checks(component, pasts, status) {
  const all = worstFirst([...component.checks].sort((one, other) => pasts.has(other.id) - pasts.has(one.id)));
  if (all.length === 0)
    return section("No checks", "checks", quiet("Its rating comes from the components that it depends on."));
  return section(
    count(all.length, "check", "checks, the worst first"),
    "checks",
    h(
      "ul",
      { class: "checks" },
      all.map((check) => checkRow(component, check, pasts.get(check.id), status)),
    ),
  );
}

function checkRow(component, check, past, status) {
  const isOpen = !isHealthy(check) || Boolean(past);
  const age = quiet(`${word(check.rating)} ${since(check, serverTime())}`);
  return h(
    "li",
    { "data-key": check.id, class: isOpen && "is-open" },
    glyph(check.rating),
    h(
      "div",
      {},
      h("a", { class: "name", href: addressOf(component.id, check.id) }, prose(check.sentence)),
      isOpen && [rule(check), votes(check.voters)],
    ),
    h("div", {}, past && (chart(past, check, status.interval) ?? strip(past.spans, stretch(past))), age),
  );
}

/** The limits in words. A formula is left to the screen of the check. */
function rule(check) {
  const [healthy, warning] = [check.bands.healthy, check.bands.warning].map((one) => one && conditionText(check, one));
  if (healthy === null || warning === null) return null;
  return quiet(prose(`Healthy ${healthy}${warning ? `, else a warning ${warning}` : ""}.`));
}

function history(past, place) {
  const { name } = chosen(CHART_PERIODS, place);
  return sectionWith(
    past ? period(past, name) : `Last ${name}`,
    chooser(CHART_PERIODS, place),
    "history",
    past ? [strip(past.spans, stretch(past)), axis(stretch(past))] : quiet("Not available"),
  );
}

function links(component) {
  const query = answered(worstFirst(component.checks)[0]?.queries ?? [])[0]?.link;
  return further(
    component.links.map((link) => sinceFault(link, component)),
    component.runbook,
    query && outward(query, "Open in Prometheus"),
    h("a", { href: address("/map", { component: component.id }) }, "On the map"),
  );
}

function sinceFault(link, component) {
  if (!link.template || isHealthy(component) || !component.since) return link;
  const from = Date.parse(component.since) - LEAD_MILLIS;
  return {
    title: `${link.title} since ${moment(from)}`,
    url: link.template.replaceAll("{from}", from).replaceAll("{to}", Math.round(serverTime())),
  };
}
