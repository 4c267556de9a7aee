// What would be if: nodes and components switched off, and the verdict beside the real one.

import { address, addressOf } from "../address.js";
import { get } from "../api.js";
import { h, named, prose } from "../dom.js";
import { titleOf } from "../live.js";
import { becomes, columns, note, quiet, row, rows, section } from "../parts.js";
import { coloured, word, worstFirst } from "../rating.js";
import { say } from "../say.js";
import { count, listed } from "../words.js";

export default {
  title: () => "What if",
  load: async ({ search }) => {
    const [now, tolerance] = await Promise.all([get("what-if"), get("tolerance")]);
    // Recorded ratings without their samples change even if nothing fails.
    if (now.nodes.length === 0 && now.changes.length > 0 && now.hypothetical.rating === "unknown") {
      throw new Error(
        "What-if needs the samples of the cluster. Start the page with a `--source` that has them.",
      );
    }
    const asked = { without: search.getAll("without"), critical: search.getAll("critical") };
    const off = {
      without: asked.without.filter(isIn(now.nodes)),
      critical: asked.critical.filter(isIn(now.components)),
    };
    const supposed = off.without.length + off.critical.length > 0 ? await get("what-if", off) : now;
    const strangers = [...asked.without, ...asked.critical].filter(
      (name) => !off.without.includes(name) && !off.critical.includes(name),
    );
    const pods = new Map(now.pods.map(({ host, name }) => [host, name]));
    return { off, supposed, tolerance, strangers, pods };
  },
  view: ({ data: { off, supposed, tolerance, strangers, pods }, status }) => [
    sentence(off, supposed, status, pods),
    strangers.length > 0 &&
      note("ignored", "Ignored, because they have no current samples: ", named(strangers.join(", "))),
    columns([switches(off, supposed, pods), changes(off, supposed)], points(tolerance, pods)),
  ],
};

function sentence(off, { actual, hypothetical }, status, pods) {
  const gone = [...off.without.map((host) => pods.get(host) ?? host), ...off.critical.map(titleOf)];
  const outcome =
    hypothetical.rating === "warning" ? "have a warning" : `be ${word(hypothetical.rating).toLowerCase()}`;
  return say({
    rating: hypothetical.rating,
    headline:
      gone.length === 0
        ? "What if something fails?"
        : `Without ${listed(gone)}, ${status.title} would ${outcome}`,
    detail: [coloured(actual.rating), " now. This is a simulation: it changes nothing."],
  });
}

function isIn(names) {
  return (name) => names.includes(name);
}

function switches(off, supposed, pods) {
  return h(
    "section",
    { class: "switches" },
    group("Lost nodes", "without", (supposed.nodes ?? []).filter((host) => !pods.has(host)), off, String),
    group("Failed components", "critical", supposed.components ?? [], off, titleOf),
    pods.size > 0 && group("Lost pods", "without", [...pods.keys()], off, (host) => pods.get(host)),
    off.without.length + off.critical.length > 0
      ? h("p", {}, h("a", { href: address("/what-if"), "data-stays": true }, "Reset"))
      : null,
  );
}

function group(title, kind, names, off, nameOf) {
  return h(
    "fieldset",
    {},
    h("legend", {}, title),
    names.length === 0 ? h("p", { class: "muted" }, "None.") : null,
    names.map((name) => {
      const isOff = off[kind].includes(name);
      const next = { ...off, [kind]: isOff ? off[kind].filter((one) => one !== name) : [...off[kind], name] };
      return h(
        "label",
        { "data-key": name, class: isOff ? "is-off" : null },
        h("input", { type: "checkbox", checked: isOff, "data-goes": address("/what-if", next) }),
        named(nameOf(name)),
      );
    }),
  );
}

function changes(off, supposed) {
  const all = (supposed.changes ?? []).filter((one) => supposed.components.includes(one.what));
  const checks = (supposed.changes ?? []).filter((one) => one.what.includes("/"));
  const nothing =
    off.without.length + off.critical.length === 0 ? "Select what fails." : "No component would change.";
  return section(
    "Changes",
    "changes",
    all.length === 0
      ? h("p", { class: "muted" }, nothing)
      : [
          rows(worstFirst(all.map((one) => ({ ...one, rating: one.after }))).map(change)),
          quiet("Then: ", prose(supposed.hypothetical.sentence)),
        ],
    checks.length > 0
      ? h("details", {}, h("summary", {}, count(checks.length, "check")), rows(checks.map(change)))
      : null,
    supposed.notSimulated?.length
      ? [
          h("h3", {}, "Not simulated"),
          h(
            "ul",
            {},
            supposed.notSimulated.map((text) => h("li", {}, prose(text))),
          ),
        ]
      : null,
  );
}

function change(one) {
  const [id, check] = one.what.split("/");
  const title = check ? `${titleOf(id)}: ${check}` : titleOf(id);
  return row({ id: one.what, title, rating: one.after }, becomes(one.before, one.after), {
    href: addressOf(id, check),
  });
}

function points(tolerance, pods) {
  const isCritical = (tolerance.nodeSets ?? []).some((nodes) => nodes.length === 0);
  return section(
    "Single points of failure",
    "points",
    isCritical
      ? h("p", {}, "The cluster is already critical without the loss of a node.")
      : losses(tolerance, pods),
    pods.size > 0 && quiet("Each pod is lost by itself here, although pods on one node fail together."),
    tolerance.remarks?.length
      ? h(
          "ul",
          { class: "muted" },
          tolerance.remarks.map((text) => h("li", {}, prose(text))),
        )
      : null,
  );
}

function sum(nodes) {
  return (nodes.length > 9 ? [...nodes.slice(0, 8), `${nodes.length - 8} more`] : nodes).join(" + ");
}

function losses(tolerance, pods) {
  const sets = (tolerance.nodeSets ?? []).map((hosts) => hosts.map((host) => pods.get(host) ?? host));
  const noun = pods.size > 0 ? "instance" : "node";
  const alone = sets.filter((nodes) => nodes.length === 1).flat();
  const together = sets.filter((nodes) => nodes.length > 1);
  const parts = tolerance.components ?? [];
  const isOpen = tolerance.examined === 0 && !tolerance.nodeSets?.length;
  return [
    h(
      "p",
      {},
      tolerance.survivedLosses > 0
        ? `The cluster survives the loss of any ${count(tolerance.survivedLosses, noun)}.`
        : isOpen
          ? `It is not known whether the cluster survives the loss of one ${noun}.`
          : `The loss of one ${noun} can be critical.`,
    ),
    h(
      "dl",
      {},
      h("dt", {}, `${pods.size > 0 ? "Pods and nodes" : "Nodes"} whose loss is critical`),
      h("dd", {}, alone.length ? prose(alone.join(", ")) : isOpen ? "not known" : "none"),
      h("dt", {}, "Components whose failure is critical"),
      h(
        "dd",
        {},
        parts.length
          ? parts.map((id, index) => [
              index > 0 ? ", " : null,
              h("a", { href: addressOf(id) }, named(titleOf(id))),
            ])
          : "none",
      ),
      together.length
        ? [
            h("dt", {}, `Critical together: ${count(together.length, "set")}`),
            h(
              "dd",
              {},
              prose(
                together
                  .slice(0, 12)
                  .map(sum)
                  .join(", "),
              ),
              together.length > 12 ? " …" : null,
            ),
          ]
        : null,
    ),
  ];
}
