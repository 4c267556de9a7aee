package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.NameKind;
import dev.panopticon.rules.internal.schema.Value.Named;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import java.util.List;

/** The keys that clusters, components and checks share. */
final class SharedKeys {
  private SharedKeys() {}

  /** The keys for documentation and suppressions. */
  static List<Key> about() {
    return List.of(
        Key.optional(
            "title",
            Notation.TEXT,
            "A short name for reports. `${NAME}` inserts a parameter, as it does in "
                + "`description`, `runbook` and `links`. Its value is quoted for a shell between "
                + "backticks and encoded in a link, unless it starts the command or the link."),
        Key.optional(
            "description",
            Notation.TEXT,
            "A description of the cluster, component or check, and of why it matters."),
        Key.optional(
            "runbook",
            Notation.TEXT,
            "What to do when the rating is not healthy: a link, or the first command to run. "
                + "A check inherits the runbook of its component."),
        Key.optional(
            "links",
            Named.of(Notation.ANY_NAME, Notation.TEXT),
            "Additional links, by name: `{ logs: URL }`."),
        Key.optional(
            "suppress",
            Named.of(
                new NameKind(Notation.PROBLEM_CODE, Notation.TEXT),
                new NameKind(Notation.UNTIL, Notation.DATE)),
            "Warnings about the rule file to suppress here, each with a reason: `{ PAN-041: "
                + "reason }`. With `until`, they are reported again after that date."));
  }

  /** The keys that select the voters. */
  static List<Key> voting() {
    return List.of(
        where(),
        Key.optional(
            "voters",
            Either.of(
                Notation.EXPRESSION, new Many(Notation.TEXT, 1, false), new Keys(Level.VOTERS)),
            "The instances that are expected to report, as a number or a list of names. `{ "
                + "at-least: 20 }` expects every instance that reports, and at least 20; `any` is "
                + "short for `{ at-least: 1 }`. A check can use `0` for a metric that exists only "
                + "during a fault; the check is then healthy without samples. A check inherits "
                + "`voters` from its component or the cluster. Every check needs it, except with "
                + "`by: whole-cluster`."),
        Key.optional(
            "by",
            Either.of(new Many(Notation.LABEL, 0, true), new OneOf(List.of("whole-cluster"))),
            "`[host]`",
            "The labels that identify an instance. `host` is the value of the cluster's "
                + "`host-label` without its port. With `whole-cluster`, or `[]`, the whole cluster "
                + "has one vote. Here and in other keys, a label with dots is written as it is: "
                + "`k8s.pod.name`. One with other unusual characters needs quotes: `\"node-name\"`."),
        Key.optional(
            "silent",
            Notation.words(Choices.SILENT),
            "`critical`, but `warning` with `combine: worst` or `exactly`",
            "The vote of an expected instance that has no usable sample. Such an instance is "
                + "called silent."));
  }

  static Key labels() {
    return Key.optional(
        "labels",
        Named.of(Notation.OWN_LABEL_NAME, Notation.LABEL_VALUE),
        "Labels for alerts, exported series, meters and JSON: `{ team: checkout }`. A component "
            + "inherits each label from the cluster, and `\"\"` removes one. `${NAME}` inserts a "
            + "parameter. Built-in labels such as `severity` cannot be replaced.");
  }

  static Key where() {
    return Key.optional(
        "where",
        Named.of(Notation.LABEL_NAME, new Many(Notation.LABEL_VALUE, 1, true)),
        "Label matchers that are added to every query: `{ cluster: east }`. A list "
            + "matches any of its values, and `\"\"` matches series without the label. `${NAME}` "
            + "inserts a parameter. Each label is inherited separately. `pod: cart-*` selects the pods of the workload cart, and `pod: ${NAME}-*` those of a list of workloads.");
  }

  private static Key except() {
    Named label = Named.of(Notation.LABEL_NAME, new Many(Notation.LABEL_VALUE, 1, true));
    return Key.optional(
        "except",
        Either.of(label, new Many(label, 0, false)),
        "The series that every query leaves out: `{ mountpoint: /data }` or `{ instance: [db1, db2] }`. "
            + "For several labels, write a list of such maps. An instance without a port stands for all its ports, "
            + "and `host` for the cluster's `host-label`. Do not lower the number of instances: one that is left out is "
            + "not expected while it is a target. A quorum still needs a majority of all members, "
            + "and conditions that count members or leaders do not change. "
            + "A check also leaves out what its component does.");
  }

  /** The hold times. They have no effect on a single evaluation. */
  static List<Key> times() {
    return List.of(
        Key.optional(
            "for",
            Notation.DURATION,
            "0",
            "How long a worse rating must last before it takes effect. A check that fails most of the time also takes effect."),
        Key.optional(
            "recover-for",
            Notation.DURATION,
            "0",
            "How long a better rating must last before it takes effect."),
        Key.optional(
            "unknown-grace",
            Notation.DURATION,
            "0",
            "How long the last known rating is kept while a query fails. The `for` period "
                + "starts after this time."),
        Key.optional(
            "flapping",
            Notation.DURATION,
            "0",
            "The time window in which rating changes are counted. A check whose rating keeps "
                + "changing is marked as flapping. The window should span at least 20 evaluation "
                + "intervals; 0 turns the detection off."));
  }

  /** The keys that components and checks have, but clusters do not. */
  static List<Key> part(String capped) {
    return List.of(
        Key.optional("at-most", Notation.words(Choices.AT_MOST), capped),
        except(),
        Key.optional(
            "enabled",
            Notation.ENABLED,
            "`true`",
            "Set to `false` to leave it out of the cluster. `unmeasured` does the same, and each status "
                + "lists it under \"Not measured\", and says when the metrics of a check have appeared."),
        Key.optional(
            "needs",
            new Keys(Level.NEEDS),
            "The exporter that must be installed. It changes no query. A component of a stack that has it should also state its `kind`."));
  }

  /** The {@code combine} key of a check. */
  static Key combineVotes() {
    return Key.optional(
        "combine",
        Either.of(
            new OneOf(Choices.COMBINATION),
            Notation.SHARE,
            new Keys(Level.LADDER),
            new Keys(Level.EXACT)),
        "`quorum`",
        "How the votes of the instances are combined into the rating of the check. To "
            + "require a single leader, write `{ exactly: 1 }`.");
  }

  /** The {@code combine} key of a component with members. */
  static Key combineMembers() {
    return Key.optional(
        "combine",
        Either.of(new OneOf(Choices.COMBINATION), Notation.SHARE, new Keys(Level.LADDER)),
        "`quorum`",
        "How the ratings of the `members` are combined into one rating.");
  }

  static List<Key> ofExact() {
    return List.of(
        Key.required(
            "exactly",
            Notation.EXPRESSION,
            "The exact number of instances that must be healthy. Any other number is "
                + "critical. If the number is right but other instances are silent, the result is a "
                + "warning."));
  }

  static List<Key> ofVoters() {
    return List.of(
        Key.required(
            "at-least",
            Notation.EXPRESSION,
            "The minimum number of instances. If more instances report, all of them are "
                + "expected. With 0, a component may have none, but another check must expect "
                + "samples of its job."));
  }

  static List<Key> ofNeeds() {
    return List.of(
        Key.optional("exporter", Notation.TEXT, "The exporter that provides the metrics."),
        Key.optional("versions", Notation.TEXT, "The versions that provide the metrics."),
        Key.optional(
            "metrics",
            new Many(Notation.TEXT, 0, true),
            "Metrics that a running system always has. If a check with `absent` is healthy although one of its queries for them has no series, the status lists the metric under \"Not measured\"."),
        Key.optional(
            "transient",
            new Many(Notation.TEXT, 0, true),
            "At the top of a component file: the metrics whose series exist only during a fault, or may rightly end, as those of a deleted queue do. With this key, even if it is `[]`, any other series that the file's queries lose is no repair. A query for which `absent` stands in may end, unless its metric is in `metrics`."));
  }

  static List<Key> ofLadder() {
    return List.of(
        Key.optional(
            "healthy",
            Notation.RUNG,
            "`all`",
            "How many of the expected instances must be healthy for a healthy result."),
        Key.optional(
            "warning",
            Notation.RUNG,
            "`majority`, or the same as `healthy` if that needs fewer votes",
            "How many of the expected instances must be healthy or warning for the result to "
                + "be a warning. With fewer, the result is critical."));
  }
}
