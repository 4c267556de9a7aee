// The last days: incidents, changes of ratings with their reasons, and acknowledgements.

import { coverage, openFirst } from "../acknowledge.js";
import { address, addressOf, addressOfIncident } from "../address.js";
import { foreignSilences } from "../alerting.js";
import { get, send } from "../api.js";
import { availability, loadAvailability } from "../availability.js";
import { isFormula } from "../bands.js";
import { h, named, prose } from "../dom.js";
import { end, endable, field, form, options, signature } from "../forms.js";
import { titleOf } from "../live.js";
import { becomes, columns, events, folded, notices, quiet, row, rows, section, sectionWith } from "../parts.js";
import { INCIDENT_PERIODS, chooser, chosen } from "../periods.js";
import { say } from "../say.js";
import { axis, period, stretch, strip } from "../strip.js";
import { inLocalTime, moment } from "../time.js";
import { loadSession } from "../user.js";
import { capital, count, listed } from "../words.js";
import { headlineOf } from "./incident.js";

const MAX_TRANSITIONS = 60;
const DURATIONS = [
  ["1", "1 hour"],
  ["4", "4 hours"],
  ["24", "1 day"],
  ["72", "3 days"],
];

export default {
  title: () => "Incidents",
  load: async (place) => {
    const days = chosen(INCIDENT_PERIODS, place).amount;
    const hours = days * 24;
    const [past, { transitions }, incidents, months] = await Promise.all([
      get("history", { hours }),
      get("transitions", { hours }),
      get("incidents", { days, before: place.search.get("before") }),
      loadAvailability(),
      loadSession(),
    ]);
    return { past, days, transitions, months, ...incidents };
  },
  view: ({ data, status, place }) => [
    say({ rating: status.rating, headline: summary(data, place), detail: `${status.headline}.` }),
    notices(status.notices),
    sectionWith(
      period(data.past, `${data.days} days`),
      chooser(INCIDENT_PERIODS, place),
      "timeline",
      strip(data.past.spans, stretch(data.past)),
      axis(stretch(data.past)),
    ),
    columns(
      [incidents(data), transitions(data.transitions, status)],
      [
        availability(data.months),
        acknowledgements(data.acknowledgements),
        foreignSilences(status),
        entry(status, place.search.get("acknowledge")),
      ],
    ),
  ],
  actions: {
    acknowledge: async (values) => {
      const made = await send("POST", "acknowledgements", {
        component: values.get("component"),
        hours: Number(values.get("hours")),
        ...signature(values),
      });
      return `Acknowledged until ${moment(made.until)}.`;
    },
    end,
  },
};

function summary({ incidents: all, more, days }, { search }) {
  if (search.has("before")) return `Incidents before ${moment(search.get("before"))}`;
  if (more) return `More than ${all.length} incidents recorded in the last ${days} days`;
  const left = all.filter((one) => !one.to).length;
  const open = left === 0 ? "" : all.length === 1 ? ", still open" : `, ${left === 1 ? "one" : left} still open`;
  return `${all.length === 0 ? "No incident" : count(all.length, "incident")} recorded in the last ${days} days${open}`;
}

function incidents({ incidents: all, more, days }) {
  const item = (one) =>
    row({ id: one.id, title: capital(moment(one.from)), rating: one.worst }, prose(headlineOf(one)), {
      href: addressOfIncident(one.id),
    });
  return section(
    "Incidents",
    "incidents",
    all.length === 0 ? quiet("The cluster was healthy whenever it was observed.") : rows(all.map(item)),
    more && quiet(h("a", { href: address("/incidents", { days, before: all.at(-1).from }) }, "Older incidents")),
  );
}

function transitions(all, { order }) {
  return section(
    count(all.length, "change"),
    "transitions",
    events(
      all
        .slice(0, MAX_TRANSITIONS)
        .map((one) => ({ at: one.at, rating: one.to, content: transition(one, order.includes(one.component)) })),
    ),
    all.length > MAX_TRANSITIONS && quiet(`Only the latest ${MAX_TRANSITIONS} are shown.`),
  );
}

/** A component that was removed from the rules has no screen to link to. */
function transition(one, isInRules) {
  const reason = one.reason && h("span", { class: "reason muted" }, prose(inLocalTime(one.reason)));
  return [
    one.component
      ? h(
          isInRules ? "a" : "span",
          { href: isInRules && addressOf(one.component, one.check) },
          named(titleOf(one.component)),
          one.check && [", ", named(one.check)],
        )
      : "The cluster",
    ": ",
    becomes(one.from, one.to),
    one.told === false && ", no notification",
    reason && (isFormula(one.reason) ? folded("Reason", reason) : reason),
  ];
}

function acknowledgements(all) {
  const item = (one) =>
    endable(
      "acknowledgements",
      one,
      listed(one.components.map(titleOf)) + (one.until ? `, until ${moment(one.until)}` : ""),
    );
  return section(
    "Acknowledged",
    "acknowledged",
    all.length === 0 ? quiet("Nothing.") : h("ul", { class: "kept" }, all.map(item)),
  );
}

function entry(status, asked) {
  const components = status.components.map((one) => [one.id, one.title]);
  return form(
    "acknowledge",
    [components, asked],
    "Acknowledge",
    `${coverage()} The rating does not change.`,
    field(
      "Component",
      h("select", { name: "component" }, options(components, asked ?? openFirst(status.causes)[0]?.components[0])),
    ),
    field("For", h("select", { name: "hours" }, options(DURATIONS, "4"))),
  );
}
