// The router: which screen is shown, and when it is drawn again.
//
// A screen has `title`, `load` and `view`, and `actions` if it has forms. One that `standsAlone` is drawn from the
// status at once, and does not wait for `load`.

import { IS_FRAMED, hasSameStatus, pathOf } from "./address.js";
import { undelivered } from "./alerting.js";
import { bar, dress } from "./bar.js";
import { believed } from "./belief.js";
import { morphChildren, prose } from "./dom.js";
import { submit } from "./forms.js";
import * as input from "./input.js";
import * as live from "./live.js";
import check from "./pages/check.js";
import clusters from "./pages/clusters.js";
import component from "./pages/component.js";
import incident from "./pages/incident.js";
import incidents from "./pages/incidents.js";
import maintenance from "./pages/maintenance.js";
import map from "./pages/map.js";
import overview from "./pages/overview.js";
import wall from "./pages/wall.js";
import whatIf from "./pages/what-if.js";
import { note } from "./parts.js";
import { say } from "./say.js";
import { clock } from "./time.js";
import { loadSession } from "./user.js";

const BEHIND_MILLIS = 2000; // what a page shows may be that much older than the status in the bar
const RETRY_MILLIS = 5000;
const ROUTES = [
  [/^\/$/, overview],
  [/^\/map$/, map],
  [/^\/components\/([^/]+)$/, component],
  [/^\/components\/([^/]+)\/([^/]+)$/, check],
  [/^\/what-if$/, whatIf],
  [/^\/incidents$/, incidents],
  [/^\/incidents\/([^/]+)$/, incident],
  [/^\/maintenance$/, maintenance],
  [/^\/wall$/, wall],
  [/^\/clusters$/, clusters],
];
const MISSING = {
  title: () => "Page not found",
  load: async () => null,
  standsAlone: true,
  view: () => say({ headline: "Page not found", detail: "There is no page at this address." }),
};

let shown = { page: MISSING, place: null, data: null, error: null, asked: 0 };
let asked = 0;
let isAsking = false;
let isOutdated = false;
let drawnMinute = null;

function place() {
  const url = new URL(location.href);
  const path = pathOf(url) === "/incidents" && url.searchParams.has("maintain") ? "/maintenance" : pathOf(url);
  for (const [pattern, page] of ROUTES) {
    const match = pattern.exec(path);
    if (match) return { page, path, ids: match.slice(1).map(decoded), search: url.searchParams };
  }
  return { page: MISSING, path, ids: [], search: url.searchParams };
}

function decoded(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Asks for what the page shows, and draws it; the answer to an older question is not drawn. */
async function refresh() {
  if (isAsking) {
    isOutdated = true;
    return;
  }
  isAsking = true;
  const mine = ++asked;
  const here = place();
  const since = performance.now();
  const isSame = shown.place?.path === here.path;
  if (here.page.standsAlone && !isSame) {
    shown = { page: here.page, place: here, data: null, error: null, asked: since };
    draw();
  }
  const before = shown.data;
  try {
    const data = await here.page.load(here);
    if (mine === asked) shown = { page: here.page, place: here, data, error: null, asked: since };
  } catch (broken) {
    const last = isSame ? shown : { data: null, asked: since };
    if (mine === asked) shown = { ...last, page: here.page, place: here, error: broken.message };
  }
  if (mine === asked) {
    isAsking = false;
    if (!here.page.standsAlone || shown.data !== before) draw();
    if (isOutdated) {
      isOutdated = false;
      refresh();
    }
  }
}

function drawBar(status) {
  dress(status, shown.place ? shown.page.title(shown) : "");
  document.body.dataset.shown = isBehind() ? "old" : "current";
  morphChildren(document.getElementById("bar"), bar(status, shown.place?.path ?? pathOf(location)));
}

/** Tells whether the page shows what is older than the status, which must not look like it. */
function isBehind() {
  if (shown.data === null || shown.page.standsAlone || live.status() === null) return false;
  const known = live.knownForMillis();
  const isOlder = performance.now() - shown.asked > known + BEHIND_MILLIS;
  return live.freshness() !== "live" || shown.error !== null || (isOlder && known > BEHIND_MILLIS);
}

function draw() {
  const status = believed();
  drawBar(status);
  if (shown.place === null) return;
  const main = document.getElementById("page");
  const focused = document.activeElement;
  const target = focused?.getAttribute("href");
  document.body.dataset.layout = (status && shown.page.layout) ?? "page";
  morphChildren(main, [status && undelivered(status), content(status)].flat(Infinity).filter(Boolean));
  main.dataset.path = shown.place.path;
  drawnMinute = clock(live.serverTime());
  if (target && document.activeElement === document.body) {
    // The row has moved to another place, and the focus follows it.
    main.querySelector(`a[href="${CSS.escape(target)}"]`)?.focus({ preventScroll: true });
  }
}

function content(status) {
  if (status === null) {
    const reason = live.refused() ?? (live.freshness() === "lost" ? "The server cannot be reached" : null);
    return reason ? unavailable(reason) : say({ headline: "Loading …" });
  }
  if (shown.page.standsAlone) return shown.page.view({ ...shown, status });
  if (shown.data === null)
    return [unavailable(shown.error), note("cluster", prose(`${status.headline}. ${status.detail}`))];
  const doubt = status.state === "outdated" ? status.headline : shown.error;
  return [doubt && note("doubt", "Not up to date: ", prose(doubt)), shown.page.view({ ...shown, status })];
}

function unavailable(reason) {
  return say({ rating: "unknown", headline: "Page not available", detail: reason });
}

/** Goes to an address of this page. */
async function go(address, { replaces = false, keepsFocus = false } = {}) {
  history[replaces ? "replaceState" : "pushState"](null, "", address);
  isAsking = false; // what was asked for another page no longer matters
  await refresh();
  if (!keepsFocus) {
    scrollTo(0, 0);
    document.querySelector("main h1")?.focus({ preventScroll: true });
  }
}

document.addEventListener("click", (event) => {
  const link = event.target.closest?.("a[href]");
  const isPlain = event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey;
  if (!link || !isPlain || link.hasAttribute("target")) return;
  const url = new URL(link.getAttribute("href"), location.href);
  if (url.hash || !(IS_FRAMED || hasSameStatus(url))) return;
  event.preventDefault();
  const stays = link.hasAttribute("data-stays");
  if (IS_FRAMED) open(url, "_blank", "noopener");
  else go(url, { keepsFocus: stays, replaces: stays });
});

document.addEventListener("change", (event) => {
  const address = event.target.getAttribute?.("data-goes");
  if (address) go(address, { keepsFocus: true, replaces: true });
});

document.addEventListener("submit", async (event) => {
  event.preventDefault();
  const action = shown.page.actions?.[event.target.dataset.action];
  if (!action) return;
  await submit(event.target, action);
  await refresh();
});

addEventListener("popstate", () => {
  isAsking = false;
  refresh();
});

document.addEventListener("redraw", draw);

live.onChange((what) => {
  const staysLive = document.body.dataset.freshness === "live" && live.freshness() === "live";
  const isNew = what === "status" && shown.page.standsAlone;
  if (isNew || !staysLive || drawnMinute !== clock(live.serverTime())) draw();
  else drawBar(believed()); // while all is well, a second changes nothing but the age
  if (what === "status") refresh();
});

document.body.classList.toggle("framed", IS_FRAMED);
setInterval(() => shown.error && !document.hidden && refresh(), RETRY_MILLIS);
input.listen();
draw();
refresh();
live.start();
loadSession().catch(() => {}); // the first change asks again
