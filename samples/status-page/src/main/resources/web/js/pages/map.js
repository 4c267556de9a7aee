// The map, and the neighbours of the component that is chosen on it.

import { address } from "../address.js";
import { get } from "../api.js";
import { h, prose, svg } from "../dom.js";
import { graph } from "../graph.js";
import { FEW, names, ordered } from "../groups.js";
import { IMPACTS, impactWord, isDrawn, lineOf } from "../impact.js";
import { columns, quiet, row, rows, section, sectionWith } from "../parts.js";
import { isHealthy } from "../rating.js";
import { relations } from "../relations.js";
import { say } from "../say.js";
import { count } from "../words.js";

const WIDTH = 668;

export default {
  title: () => "Map",
  load: async ({ search }) => {
    const id = search.get("component");
    const [{ edges }, chosen] = await Promise.all([
      get("map"),
      id ? get(`components/${encodeURIComponent(id)}`).catch(() => null) : null,
    ]);
    return { edges, chosen };
  },
  view: ({ data: { edges, chosen }, status }) => {
    const linkTo = (id) => ({
      href: address("/map", { component: id !== chosen?.id && id }),
      "data-stays": true,
      "aria-current": id === chosen?.id && "true",
    });
    const isFew = status.components.length <= FEW;
    const isRated = status.state === "rated";
    const listed = ordered(status).filter((one) => !isRated || isHealthy(one));
    const isEmpty = !isFew && listed.length === status.components.length;
    return [
      say({
        rating: status.rating,
        headline: status.headline,
        detail: isRated && !isHealthy(status) ? reach(status) : status.detail,
      }),
      columns(
        section(
          isHealthy(status) ? "What needs what" : "From the cause to what it affects",
          "picture",
          isEmpty
            ? quiet("There is no fault to draw.")
            : [graph(status, edges, { room: WIDTH, linkTo }), legend(edges)],
        ),
        chosen
          ? facts(chosen)
          : section(
              "Choose a component",
              "chosen",
              quiet("Select one to see its dependencies, its dependents, and what would fail with it."),
            ),
      ),
      !isFew &&
        listed.length > 0 &&
        names(count(listed.length, isRated ? "healthy component" : "component"), listed, status, (id) => ({
          href: address("/map", { component: id }),
        })),
    ];
  },
};

function reach({ causes, components }) {
  const reached = components.filter((one) => !isHealthy(one)).length;
  const sentence = `${count(causes.length, "fault reaches", "faults reach")} ${reached} of ${count(components.length, "component")}.`;
  return components.length > FEW ? `${sentence} Only these are drawn.` : sentence;
}

function legend(edges) {
  const used = new Set(edges.filter(isDrawn).map(lineOf));
  return h(
    "ul",
    { class: "legend small muted", "aria-label": "Kinds of lines" },
    [...IMPACTS, "own"]
      .filter((kind) => used.has(kind))
      .map((kind) =>
        h(
          "li",
          {},
          svg(
            "svg",
            { width: 28, height: 10, "aria-hidden": "true" },
            svg("path", { class: `edge is-${kind}`, d: "M0 5H28" }),
          ),
          kind === "own" ? "custom" : impactWord(kind),
        ),
      ),
  );
}

function facts(chosen) {
  const close = h(
    "a",
    { class: "side small muted", href: address("/map"), "data-stays": true, "data-closes": true },
    "Close",
  );
  return [
    sectionWith("Chosen", close, "chosen", rows(row(chosen, prose(chosen.sentence)))),
    relations(chosen),
  ];
}
