package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import java.util.List;

/** The keys that find components and their calls in the data. */
final class FamilyKeys {
  private FamilyKeys() {}

  static List<Key> ofComponent() {
    return List.of(
        Key.optional(
            "each",
            Value.Either.of(new Keys(Level.EACH), new Value.OneOf(List.of("workload"))),
            "Makes this component a family: a template for one component, called a member, for "
                + "each value of a label. In its other keys, `${name}` is that value. With `workload`, "
                + "which `workload.yaml` sets, it is a template for the Kubernetes workloads that have its metrics. "
                + "`docker-services.yaml` sets it too, for the services of Docker."),
        Key.optional(
            "calls",
            new Keys(Level.CALLS),
            "Finds the calls between the members of a family and other components. Each call of "
                + "the last day becomes a `maybe` dependency, unless a dependency is written."));
  }

  static List<Key> ofEach() {
    return List.of(
        Key.optional(
            "query",
            Notation.PROMQL,
            "A query that returns a series for each member. Required, unless an extended file has it."),
        Key.optional(
            "label",
            Notation.LABEL,
            "The label whose values are the names of the members. Required, unless an extended file has it."),
        Key.optional(
            "at-least",
            Notation.EXPRESSION,
            "1",
            "The smallest plausible number of members. With fewer, discovery counts as broken: "
                + "the family is unknown, and no member is removed."),
        Key.optional(
            "remember",
            Notation.DURATION,
            "0",
            "How long a member stays after the query last returned it. Set it if the query only "
                + "sees traffic, so that a dead service does not vanish."),
        Key.optional(
            "labels",
            new Value.Either(
                List.of(
                    new Many(Notation.LABEL, 1, true),
                    Value.Named.of(Notation.OWN_LABEL_NAME, Notation.LABEL))),
            "Labels of the series that are copied to the `labels` of its member, such as `team`. "
                + "With `{ team: namespace }`, the namespace also becomes the label `team`."));
  }

  static List<Key> ofCalls() {
    return List.of(
        Key.optional(
            "query",
            Notation.PROMQL,
            "A query that returns a series for each pair of a caller and a callee. Required, unless an extended file has it."),
        Key.optional(
            "from",
            Notation.LABEL,
            "The label that names the caller. Required, unless an extended file has it."),
        Key.optional(
            "to",
            Notation.LABEL,
            "The label that names the callee. Required, unless an extended file has it."));
  }
}
