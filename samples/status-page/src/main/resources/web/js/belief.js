// The status that may be shown as current. Old data is unknown, whatever it said when it was new.

import { IS_LIST } from "./address.js";
import { LOGIN_EXPIRED } from "./api.js";
import * as live from "./live.js";
import { word, worstFirst } from "./rating.js";
import { between, length, moment } from "./time.js";
import { listed } from "./words.js";

/** Returns the last status with all that is out of date rated unknown, or null before the first. */
export function believed() {
  const status = live.status();
  if (status === null) return null;
  if (IS_LIST) return believedList(status);
  if (live.freshness() !== "live") return outdated(status);
  if (status.state === "rated") return status;
  // Without data, a weak dependency would make a component look better than unknown.
  return withLastKnown({
    ...status,
    components: status.components.map((one) =>
      one.rating === "critical" ? one : { ...one, rating: "silent" },
    ),
  });
}

/** Gives each component its last known rating as `was`, and orders them by it. Their ratings stay unknown. */
function withLastKnown(status) {
  if (!status.lastKnown) return status;
  const known = new Map(status.lastKnown.components.map((one) => [one.id, one.rating]));
  const parts = status.order.map((id) => ({ id, rating: known.get(id) }));
  return {
    ...status,
    order: worstFirst(parts).map(({ id }) => id),
    components: status.components.map((one) => ({
      ...one,
      was: known.get(one.id),
      sentence: `${was(known.get(one.id))}.`,
    })),
  };
}

/** A past rating in words. */
export function was(rating) {
  return rating === "warning" ? "Had a warning" : `Was ${word(rating).toLowerCase()}`;
}

/** Names the components that were not healthy when samples last arrived; "" if that is not known. */
export function lastKnownText({ lastKnown, components }) {
  if (!lastKnown) return "";
  const parts = Object.entries({ critical: "critical", unknown: "unknown", warning: "with a warning" })
    .map(([rating, text]) => [components.filter((one) => one.was === rating).map((one) => one.title), text])
    .filter(([titles]) => titles.length > 0)
    .map(([titles, text]) => `${listed(titles, 3)} ${text}`);
  return `Last known, as of ${moment(lastKnown.at)}: ${parts.join("; ") || "no fault"}.`;
}

function outdated(status) {
  const { at, rating, components } = status;
  return withLastKnown({
    ...status,
    lastKnown: status.state === "rated" ? { at, rating, components } : status.lastKnown,
    ...noNews(status.title, status.at, status.headline),
    step: null,
    causes: [],
    components: status.components.map((one) => ({
      ...one,
      rating: "silent",
      sentence: `${was("unknown")}.`,
      nodes: [],
    })),
    nodes: status.nodes.map((one) => ({ ...one, rating: "unknown", lost: false })),
  });
}

function noNews(title, at, headline) {
  const verdict = `No news of ${title} for ${length(live.age())}`;
  const lost =
    live.refused() === LOGIN_EXPIRED
      ? "your login has expired, so reload the page"
      : "the status page doesn’t answer";
  const why = live.freshness() === "lost" ? lost : "no new samples arrive";
  return {
    state: "outdated",
    rating: "unknown",
    verdict,
    headline: `${verdict}: ${why}`,
    detail: `Last known: ${headline}.`,
    since: at,
    sinceStart: false,
  };
}

/** Returns the list of clusters with those that are out of date rated unknown. */
export function believedList(list) {
  const isLive = live.freshness() === "live";
  const isOld = (one) => !isLive || Date.parse(list.now) - Date.parse(one.at) > one.staleAfter * 1000;
  const clusters = worstFirst(list.clusters.map((one) => (isOld(one) ? outdatedEntry(one) : one)));
  const whole = { ...list, title: "All clusters", clusters };
  if (!isLive) return { ...whole, ...noNews("any cluster", list.now, list.headline) };
  const old = list.clusters.filter(isOld).length;
  if (old === 0) return whole;
  const [{ rating, headline }] = clusters;
  return { ...whole, rating, headline, detail: `No news of ${old} of ${clusters.length} clusters.` };
}

function outdatedEntry(one) {
  return {
    ...one,
    rating: "unknown",
    headline: `No news of ${one.title} for ${between(one.at, live.serverTime())}`,
    cause: `No news since ${moment(one.at)}`,
    causes: [],
    consequence: "",
    lastKnown: one.rating === "unknown" ? one.lastKnown : { at: one.at, rating: one.rating },
    since: one.at,
    sinceStart: false,
  };
}
