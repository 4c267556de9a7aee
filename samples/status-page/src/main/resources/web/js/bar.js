// The frame of every screen: the top bar, the window's title and icon, and screen reader announcements.

import { IS_LIST, PREFIX, address } from "./address.js";
import { announce, clipped, h, hidden, named, svg } from "./dom.js";
import * as live from "./live.js";
import { colour, glyph, word } from "./rating.js";
import { ZONE, clock, date, length } from "./time.js";

const PAGES = [
  ["/", "Overview"],
  ["/map", "Map"],
  ["/what-if", "What if"],
  ["/incidents", "Incidents"],
  ["/maintenance", "Maintenance"],
  ["/wall", "Wall"],
];
const NOT_LIVE = { stale: "Out of date", lost: "No connection", waiting: "Waiting" };

let told = null;

/** Returns the children of the bar. */
export function bar(status, path) {
  const current = PAGES.findLast(([start]) => path.startsWith(start))[0];
  const now = live.serverTime();
  return [
    where(status, path),
    !IS_LIST &&
      h(
        "nav",
        { "aria-label": "Pages" },
        PAGES.map(([start, name]) =>
          h("a", { href: address(start), "aria-current": start === current && "page" }, name),
        ),
      ),
    h("p", { class: "age" }, ageText()),
    h("p", { class: "printed" }, `${date(now)}, ${clock(now)} (${ZONE})`),
  ].filter(Boolean);
}

/** Where the first sentence is about something else, a shape tells that the cluster is not healthy. */
function where(status, path) {
  const isOneOfMany = IS_LIST || status === null || status.clusters > 1;
  return h(
    "a",
    { class: "where", href: isOneOfMany ? `${PREFIX}/clusters` : address("/") },
    status &&
      status.rating !== "healthy" &&
      !["/", "/map", "/clusters"].includes(path) &&
      glyph(status.rating),
    named(status?.title ?? "Panopticon"),
    isOneOfMany &&
      !IS_LIST && [
        hidden(", all clusters"),
        svg(
          "svg",
          { class: "chevron", viewBox: "0 0 10 10", "aria-hidden": "true" },
          svg("path", { d: "m2 3.5 3 3 3-3" }),
        ),
      ],
  );
}

function ageText() {
  const isLost = live.freshness() === "lost";
  if (live.age() === null) return isLost ? "No connection" : "Loading …";
  const ago = `${length(live.age())} ago`;
  if (isLost) return `No connection, updated ${ago}`;
  if (live.isReconnecting()) return `Reconnecting, updated ${ago}`;
  return ["no-data", "no-answer"].includes(live.status().state) ? `Checked ${ago}` : `Updated ${ago}`;
}

/** Makes the title and icon of the window follow the status. */
export function dress(status, page) {
  const fresh = live.freshness();
  const rating = colour(status?.rating);
  const state = NOT_LIVE[fresh] ?? word(rating);
  const title = `${state}: ${[status?.title ?? "Panopticon", page]
    .filter(Boolean)
    .map((name) => clipped(name, 60))
    .join(" – ")}`;
  if (document.title !== title) document.title = title;
  const icon = document.querySelector("link[rel=icon]");
  const file = `${PREFIX}/favicon-${["stale", "lost"].includes(fresh) ? "stale" : rating}.svg`;
  if (icon.getAttribute("href") !== file) icon.setAttribute("href", file);
  Object.assign(document.body.dataset, { freshness: fresh, rating });
  if (status === null) return;
  if (told !== null && told !== state) announce(`${state}: ${clipped(status.headline, 300)}`);
  told = state;
}
