// The overview: does the cluster work, and if not, why, since when, what to run first and what is affected.

import { controls, isOpen, openFirst } from "../acknowledge.js";
import { CLUSTER, IS_FRAMED, address, addressOf, addressOfIncident } from "../address.js";
import { foreignSilences } from "../alerting.js";
import { get } from "../api.js";
import { lastKnownText } from "../belief.js";
import { h, named, outward, prose } from "../dom.js";
import { graph } from "../graph.js";
import { FEW, names, ordered } from "../groups.js";
import { lines } from "../lines.js";
import * as live from "../live.js";
import { racks } from "../nodes.js";
import { columns, events, notices, quiet, section, sectionWith, sideLink, votes } from "../parts.js";
import { isHealthy } from "../rating.js";
import { facts, firstStep, say, stateOf } from "../say.js";
import { axis, period, stretch, strip, untilNow } from "../strip.js";
import { count } from "../words.js";
import { othersInTrouble } from "./clusters.js";
import { FEW_NODES, componentRows, isBlind, isGuessed } from "./overview-rows.js";
import { jobs, remarks, ruleProblems } from "./overview-setup.js";
import { teamChooser, teamRows, teamSentence } from "./overview-team.js";

const HOURS = 24;
const KEEP_MILLIS = 30e3;
const MAX_CHANGES = 5;
const MAX_LANES = 3;
const MAX_REASONS = 4;
const SIDE_WIDTH = 500;
const SYMPTOM_HEIGHT = 110;

let kept = null;

export default {
  title: () => "",
  standsAlone: true,
  load,
  view,
};

/** Without samples, every team must read the same sentence about the source. */
function view({ data, status, place }) {
  const team = place.search.get("team") || null;
  const others = data?.clusters && othersInTrouble(data.clusters, status);
  const [headline, ...details] =
    team && !isBlind(status)
      ? screenOfTeam(data, status, team)
      : screen(data, { ...status, causes: openFirst(status.causes) }, status.causes[0]);
  return isHealthy(status) ? [others, headline, details] : [headline, others, details];
}

function screenOfTeam(data, status, team) {
  return [
    teamSentence(status, team),
    notices(status.notices),
    ruleProblems(status.rules),
    teamChooser(status, team),
    teamRows(status, team, strips(data?.history, status)),
    remarks(status),
  ];
}

function screen(data, status, worst) {
  const lacksJobs = status.state === "no-data" && status.source.missing.length > 0;
  const stripOf = strips(data?.history, status);
  return [
    sentence(status, worst),
    notices(status.notices),
    ruleProblems(status.rules),
    !isBlind(status) && teamChooser(status, null),
    lacksJobs
      ? [jobs(status.source), status.lastKnown && componentRows(status, stripOf)]
      : [
          past(data?.history, status),
          columns(componentRows(status, stripOf), [
            status.causes[0] === worst && symptom(data?.symptom, status),
            foreignSilences(status),
            spread(data?.map, status),
            why(status),
            nodes(status),
            changes(data?.changes),
          ]),
          rest(status, stripOf),
        ],
    remarks(status),
  ];
}

async function load({ search }) {
  if (search.has("alert")) await followAlert(search);
  const status = live.status();
  const check = status?.headlineSymptom;
  const showsOthers = CLUSTER === null && !IS_FRAMED && status?.clusters > 1;
  const [past, symptom, clusters] = await Promise.all([
    loadPast(status),
    check && loadSymptom(check),
    showsOthers && get("clusters").catch((broken) => ({ error: broken.message })),
  ]);
  return symptom || clusters ? { ...past, symptom, clusters } : past;
}

/** The link of an alert leads on to its incident. Without one, the overview stays. */
async function followAlert(search) {
  const start = new Date(Number(search.get("start"))).toJSON();
  const { incident } = await get("alert", { component: search.get("alert"), start }).catch(() => ({}));
  if (incident) location.replace(address(`/incidents/${encodeURIComponent(incident)}`, { alert: search.get("alert") }));
  else history.replaceState(null, "", address("/"));
}

function loadSymptom(check) {
  return get("history", { hours: 1, component: check.component, check: check.check }).then(
    (past) => ({ check, past }),
    () => null,
  );
}

/** The past moves slowly: it is asked for again when a rating has changed, and else now and then. */
async function loadPast(status) {
  const key = JSON.stringify([
    status?.rules.loaded,
    status?.since,
    status?.components.map((one) => [one.rating, one.explainedBy]),
  ]);
  if (kept?.key !== key || kept.hasFailed || performance.now() - kept.at > KEEP_MILLIS) {
    const asked = [get("history", { hours: HOURS, components: true }), get("changes", { hours: HOURS }), get("map")];
    const answers = await Promise.all(
      asked.map((answer) => answer.catch((broken) => ({ error: broken.message }))),
    );
    const [history, changes, map] = answers;
    kept = { key, at: performance.now(), hasFailed: answers.some((one) => one.error), history, changes, map };
  }
  return kept;
}

/** Returns a placeholder for a pending or failed response; null if the response has arrived. */
function absent(answer) {
  if (!answer) return quiet("Loading …");
  return answer.error ? quiet("Not available: ", prose(answer.error)) : null;
}

/** The buttons and the command belong to the first open fault. If the headline is about another, it names both. */
function sentence(status, worst) {
  const [cause] = status.causes;
  const link = status.incident
    ? h("a", { class: "button", href: addressOfIncident(status.incident) }, "Open incident")
    : status.runbook && outward(status.runbook, "Runbook", "button");
  const isOther = cause !== worst;
  const isRated = status.state === "rated";
  const labelled = isRated && !isOther ? status.facts : [];
  return say({
    ...status,
    ...(isOther && {
      headline: `${status.verdict}. ${isOpen(cause) ? "Not acknowledged" : "Acknowledged"}: ${cause.headline}`,
      detail: `${worst.headline}${isOpen(worst) ? "" : `, which is ${worst.acknowledgement ? "acknowledged" : "in maintenance"}`}.`,
    }),
    ...(status.lastKnown && status.state !== "outdated" && { detail: lastKnownText(status) }),
    ...(labelled.length > 0 && { detail: null }),
    state: stateOf(isRated && status.causes.length > 1 && cause.since && cause.rating === status.rating ? cause : status),
    more: [
      facts(labelled),
      isRated && status.unmeasured && quiet(prose(status.unmeasured)),
      cause?.kind === "component" && cause.worst?.voters.length > 1 && votes(cause.worst.voters),
      cause && cause.kind !== "source" && controls("cause", cause, link),
    ],
    aside: firstStep(isOther ? cause.step : status.step),
  });
}

function past(recorded, status) {
  if (absent(recorded)) return section(`Last ${HOURS} hours`, "past", absent(recorded));
  const history = untilNow(recorded, status.rating, live.serverTime());
  const within = stretch(history);
  return section(
    period(history, `${HOURS} hours`),
    "past",
    strip(history.spans, within),
    axis(within, "Now"),
  );
}

/** Returns a function that draws the history of a component, over the same period as that of the cluster. */
function strips(recorded, status) {
  if (!recorded?.components) return () => null;
  const now = live.serverTime();
  const within = stretch(untilNow(recorded, status.rating, now));
  const spans = new Map(recorded.components.map((one) => [one.id, one.spans]));
  return ({ id, rating }) =>
    spans.has(id) && strip(untilNow({ ...recorded, spans: spans.get(id) }, rating, now).spans, within, true);
}

/** The values of the check that shows best what users get. */
function symptom(answer, status) {
  if (!answer || !status.headlineSymptom || isBlind(status)) return null;
  const { check, past } = answer;
  const cause = status.causes.find((one) => [one.id, ...one.affected].includes(check.component));
  return sectionWith(
    [named(live.titleOf(check.component)), ": ", named(check.title)],
    sideLink(addressOf(check.component, check.check), "Open the check"),
    "symptom",
    lines(past, check, status.interval, { room: SIDE_WIDTH, height: SYMPTOM_HEIGHT, changedAt: cause?.changedAt }),
  );
}

/** One sentence for each cause. Its rules, and the YAML that corrects a guess, are behind a click. */
function why(status) {
  if (status.causes.every((cause) => !cause.why?.length) || isBlind(status)) return null;
  const reasons = status.causes.map((cause) =>
    cause.why?.length
      ? h(
          "details",
          {},
          h("summary", {}, prose(cause.blame)),
          cause.why.map((one) => quiet(prose(one))),
        )
      : quiet(prose(cause.blame)),
  );
  const more = reasons.slice(MAX_REASONS);
  return section(
    status.causes.length > 1 ? "Why these causes" : "Why this cause",
    "why",
    reasons.slice(0, MAX_REASONS),
    more.length > 0 && h("details", {}, h("summary", {}, `${more.length} more`), more),
  );
}

function linkTo(id) {
  return { href: addressOf(id) };
}

function spread(map, status) {
  const isFew = status.components.length <= FEW;
  if (isBlind(status) || (!isFew && isHealthy(status))) return null;
  const drawn = isFew ? status : { ...status, causes: status.causes.slice(0, MAX_LANES) };
  return sectionWith(
    isHealthy(status) ? "What needs what" : isGuessed(status.components) ? "What fails together" : "How it spreads",
    sideLink(address("/map"), "Whole map"),
    "spread",
    absent(map) ?? graph(drawn, map.edges, { room: SIDE_WIDTH, linkTo }),
  );
}

function nodes(status) {
  return (
    status.nodes.length > FEW_NODES &&
    h(
      "section",
      { id: "nodes", "data-key": "nodes" },
      racks(status.nodes, () => SIDE_WIDTH),
    )
  );
}

function changes(answer) {
  return sectionWith(
    "Recent changes",
    sideLink(address("/incidents"), "All changes"),
    "changes",
    absent(answer) ??
      (answer.changes.length === 0
        ? quiet(`None recorded in the last ${HOURS} hours`)
        : events(answer.changes.slice(0, MAX_CHANGES))),
  );
}

/** Of many components, those without a row, or all of them by stack. */
function rest(status, stripOf) {
  const all = ordered(status).filter((one) => isBlind(status) || isHealthy(one));
  const title = count(all.length, isBlind(status) ? "component" : "healthy component");
  return status.components.length > FEW && all.length > 0 && names(title, all, status, linkTo, stripOf);
}
