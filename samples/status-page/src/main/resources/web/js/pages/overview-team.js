// The overview of one team: its own failures first, then their causes in other teams, which have no button here.

import { controls, openFirst } from "../acknowledge.js";
import { address } from "../address.js";
import { h, named, prose } from "../dom.js";
import { ordered } from "../groups.js";
import { folded, quiet } from "../parts.js";
import { isHealthy, worstFirst } from "../rating.js";
import { firstStep, say, stateOf } from "../say.js";
import { count } from "../words.js";
import { list } from "./overview-rows.js";

/** The number of teams up to which all links are in sight. */
const FEW_TEAMS = 8;

/** The links that narrow the overview to a team. If all components have the same team, there are none. */
export function teamChooser(status, chosen) {
  const all = new Set(status.components.map((one) => one.labels.team));
  if (all.size < 2 && !chosen) return null;
  const teams = [...all].filter(Boolean).sort((one, other) => one.localeCompare(other));
  const link = (team) =>
    h(
      "a",
      { href: address("/", { team }), "aria-current": team === chosen && "true" },
      team ? named(team) : "All teams",
    );
  const links = h("nav", { class: "periods small muted", "aria-label": "Team" }, [null, ...teams].map(link));
  return h(
    "div",
    { id: "teams", "data-key": "teams" },
    teams.length > FEW_TEAMS ? folded(count(teams.length, "team"), links) : links,
  );
}

/** The headline and the button belong to the team's worst component; of several, to one that is still open. */
export function teamSentence(status, team) {
  const own = ownOf(status, team);
  if (own.length === 0) return say({ rating: "unknown", headline: `No component has the team ${team}` });
  const failing = own.filter((one) => !isHealthy(one));
  const unmeasured = status.unmeasured && quiet(prose(status.unmeasured));
  if (failing.length === 0) {
    return say({
      rating: "healthy",
      headline: `All components of ${team} are healthy`,
      detail: !isHealthy(status) && `${status.headline}.`,
      more: unmeasured,
    });
  }
  const [first] = openFirst(failing.filter((one) => one.rating === failing[0].rating));
  const cause = status.causes.find((one) => one.components.includes(first.id));
  const rest = failing.length > 1 ? `, and ${count(failing.length - 1, "more is", "more are")} not healthy` : "";
  return say({
    rating: first.rating,
    headline: `${team}: ${first.headline}${rest}`,
    state: stateOf(first),
    detail: first.sentence,
    more: [unmeasured, controls("component", first)],
    aside: firstStep(cause?.step),
  });
}

/** Returns the sections of a team; `stripOf` draws the history of a component. */
export function teamRows(status, team, stripOf) {
  const own = ownOf(status, team);
  const failing = own.filter((one) => !isHealthy(one));
  const healthy = own.filter(isHealthy);
  const blamed = status.causes
    .filter((cause) => failing.some(({ id }) => cause.affected.includes(id)))
    .flatMap((cause) => cause.components);
  const foreign = ordered(status).filter((one) => blamed.includes(one.id) && one.labels.team !== team);
  const drawn = (components) => components.map((one) => ({ ...one, strip: () => stripOf(one) }));
  return [
    list("Not healthy", "failing", drawn(failing)),
    list("Possible causes outside the team", "foreign", drawn(foreign)),
    list(count(healthy.length, "healthy component"), "others", drawn(healthy)),
  ];
}

function ownOf(status, team) {
  return worstFirst(ordered(status).filter((one) => one.labels.team === team));
}
