// The time in which users were served, by calendar month.

import { get } from "./api.js";
import { h } from "./dom.js";
import { quiet, section } from "./parts.js";
import { ZONE, length } from "./time.js";

const MONTH = new Intl.DateTimeFormat("en-GB", { month: "long", year: "numeric", timeZone: "UTC" });

/** Asks for the months of a component or the cluster; null on a failure. The server may not know our time zone. */
export function loadAvailability(component) {
  return get("availability", { component, zone: ZONE })
    .catch((broken) => (broken.code === 400 ? get("availability", { component }) : null))
    .catch(() => null);
}

/** Returns the section. */
export function availability(answer) {
  return section(
    answer && answer.zone !== ZONE ? `Availability, by month in ${answer.zone}` : "Availability",
    "availability",
    answer ? h("ul", { class: "kept" }, answer.months.map(month)) : quiet("Not available"),
  );
}

function month({ month: name, share, shareWithoutPlanned, served, failing, planned, unknown, away, unseen }, index) {
  const without = shareWithoutPlanned === null ? "" : `; ${percent(shareWithoutPlanned)} without it`;
  const facts = [
    `Served for ${length(served)}`,
    failing > 0 &&
      `failing for ${length(failing)}${planned > 0 ? ` (${length(planned)} in maintenance${without})` : ""}`,
    unknown > away && `unknown for ${length(unknown - away)}`,
    away > 0 && `no samples for ${length(away)}`,
    unseen > 0 && `no record of ${length(unseen)}`,
  ];
  return h(
    "li",
    {},
    h(
      "div",
      {},
      MONTH.format(new Date(`${name}-01`)),
      index === 0 && ", so far",
      share !== null && quiet(`${facts.filter(Boolean).join(", ")}.`),
    ),
    h("b", {}, share === null ? "No record" : percent(share)),
  );
}

/** Rounds down, so that only a month without any downtime reads 100 %. */
function percent(share) {
  return `${share === 1 ? 100 : (Math.min(9999, Math.floor(share * 1e4 + 1e-6)) / 100).toFixed(2)}\u00a0%`;
}
