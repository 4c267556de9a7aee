package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.Named;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import java.util.ArrayList;
import java.util.List;

/** Declares the keys of a check. The loader reads them in CheckReader and QuestionReader. */
final class CheckKeys {
  private CheckKeys() {}

  static List<Key> all() {
    List<Key> keys = new ArrayList<>(SharedKeys.about());
    keys.addAll(shown());
    keys.addAll(question());
    keys.addAll(RequestKeys.ofCheck());
    keys.addAll(bands());
    keys.addAll(evidence());
    keys.add(SharedKeys.combineVotes());
    keys.addAll(SharedKeys.part("The worst rating that this check can give its component."));
    keys.addAll(SharedKeys.voting());
    keys.addAll(SharedKeys.times());
    return List.copyOf(keys);
  }

  /** The keys that control how a fault is shown. */
  private static List<Key> shown() {
    return List.of(
        Key.optional(
            "fault",
            Notation.TEXT,
            "The words that report a fault of this check. They complete a sentence that "
                + "starts with the component's title, for example `has no leader`. `${NAME}` "
                + "inserts a parameter."),
        Key.optional(
            "unit",
            Either.of(new OneOf(Choices.UNIT), Notation.NOUN),
            "The unit in which reports show the value. With `ratio`, 0.08 is shown as 8 %."));
  }

  private static List<Key> question() {
    Many alternatives = new Many(Notation.PROMQL, 1, true);
    return List.of(
        Key.optional(
            "query",
            alternatives,
            "The PromQL query. A list gives alternatives: for each instance, the first query "
                + "that returns a sample is used. `${NAME}` inserts a parameter."),
        Key.optional(
            "queries",
            Named.of(Notation.QUERY_NAME, alternatives, 1, Integer.MAX_VALUE),
            "Several named queries, whose samples are joined for each instance. Expressions "
                + "refer to each result by its name."),
        Key.optional(
            "join-on",
            new Many(Notation.LABEL, 0, true),
            "all labels that the samples share",
            "The labels on which the samples of several queries are joined."),
        Key.optional(
            "split-by",
            Named.of(Notation.ANY_NAME, new Many(Notation.QUERY_NAME, 1, true), 1, 1),
            "Splits the samples of one query by the values of a label: `{ state: [up, down] "
                + "}`. Each listed value becomes a name that expressions can use."),
        Key.optional(
            "fold",
            Notation.words(Choices.FOLD),
            "Aggregates the samples that a query returns for one instance into one number. "
                + "Without `fold`, each sample is rated and the worst rating is used."),
        Key.optional(
            "absent",
            Notation.EXPRESSION,
            "The value to use for a missing named query or split value, if the instance has a "
                + "sample from the first query."),
        Key.optional(
            "counts-nodes",
            Notation.TEXT,
            "The name of a number that counts nodes, such as a peer count. What-if analysis "
                + "reduces it by one for each other node that is lost."),
        Key.optional(
            "max-age",
            Notation.DURATION,
            "no limit",
            "The maximum age of a sample. Older samples, and samples of unknown age, are "
                + "ignored. Works only with plain selectors."));
  }

  /** The keys that say what a result of the check proves. */
  private static List<Key> evidence() {
    return List.of(
        Key.optional(
            "symptom",
            Notation.BOOLEAN,
            "`false`, but `true` in a request check",
            "Whether the check measures what users get, such as failed requests or latency. "
                + "When it fails, any dependency with a fault that is at least as bad can be "
                + "named as the cause."),
        Key.optional(
            "means",
            Notation.words(Choices.MEANS),
            "inferred from its metrics, `symptom` and `idle`",
            "What the check measures, which decides the rules for causes that apply to it. "
                + "`requests` are the failures or latency of users' requests, a `probe` tests without them, "
                + "`traffic` is their number, which a failing caller can lower, and `throughput` is any other steady rate. "
                + "These four make `symptom: true` the default. `pods` are those of the component's own Kubernetes "
                + "workloads, and `workloads` are those of any; both need a label such as `namespace` in `by`. The query of a `removal` returns the "
                + "seconds since a workload was removed, and the check fails while that explains "
                + "symptoms which began with it. It is only for `each: workload`, and has no conditions. Everything else is a `state`."),
        Key.optional(
            "listed-by",
            Notation.PROMQL,
            "A query with a series for each voter that exists, such as each claim of a volume. In a "
                + "watch, a failing voter that loses the samples of a query keeps its vote for as long as this "
                + "query lists it."),
        Key.optional(
            "hover",
            Notation.DURATION,
            "Makes one warning of a value that hovers around its limit: in a watch, a warning does "
                + "not end while the value has crossed the limit twice within this time. It has "
                + "no effect together with `flapping`."),
        Key.optional(
            "idle",
            Notation.CONDITION,
            "The condition under which there is nothing to measure, such as `requests < 0.01`. "
                + "A valid sample that meets it is healthy even if its value is NaN, but it does "
                + "not prove that the component works. Over time, an idle instance keeps its last vote."),
        Key.optional(
            "exporter",
            Notation.words(Choices.EXPORTER),
            "What the check measures about an exporter that runs separately from the system: "
                + "`scrape` for `up`, and `connection` for a metric such as `pg_up`. If only the "
                + "exporter fails and a dependent component still serves its requests, the "
                + "component is unknown instead of critical."),
        Key.optional(
            "undercount",
            Notation.CONDITION,
            "The condition under which a failing value may be caused by a missing exporter "
                + "alone, such as `value == 0` for a count of primaries. Requires a check with "
                + "`exporter: scrape` in the same component."),
        Key.optional(
            "witness",
            Notation.BOOLEAN,
            "`false`",
            "Whether a healthy vote shows that the other instances are there, as the link of a "
                + "replica to its primary does. If only their exporters are down, the component "
                + "is then unknown instead of critical. "));
  }

  private static List<Key> bands() {
    return List.of(
        Key.optional(
            "value",
            Notation.EXPRESSION,
            "An expression that computes one number from the named queries or split values. "
                + "Conditions refer to it as `value`, and reports show it."),
        Key.optional(
            "valid",
            Notation.CONDITION,
            "A condition that every plausible sample meets. Samples that fail it are ignored."),
        Key.optional(
            "healthy",
            Either.of(Notation.CONDITION, Notation.LIMIT),
            "The condition that a sample must meet to be healthy, or the limit of a request check. "
                + "It is required, except with `steady` or `means: removal`."),
        Key.optional(
            "warning",
            Either.of(Notation.CONDITION, Notation.LIMIT),
            "The condition under which a sample that is not healthy is only a warning. It "
                + "describes the values that are still acceptable. In a request check, it is a limit."),
        Key.optional(
            "else",
            Notation.words(Choices.ELSE),
            "`critical`",
            "The rating of a sample that meets neither `healthy` nor `warning`."),
        Key.optional(
            "expect",
            Notation.CONDITION,
            "An additional condition that does not affect the rating. If it fails, the status "
                + "of the check gets a remark."));
  }
}
