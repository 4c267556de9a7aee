package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.NameKind;
import dev.panopticon.rules.internal.schema.Value.Named;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import java.util.ArrayList;
import java.util.List;

/** The keys of test files. */
final class TestKeys {
  private TestKeys() {}

  static List<Key> all() {
    List<Key> keys = new ArrayList<>();
    keys.add(
        Key.required("panopticon-tests", Notation.VERSION, "The version of the test file format."));
    keys.add(
        Key.required(
            "rules",
            Notation.TEXT,
            "The cluster file to test, relative to this file. It can also be a component file "
                + "that does not need any other."));
    keys.addAll(samples());
    keys.add(
        Key.optional(
            "recorded",
            Notation.TEXT,
            "The time of the first values, such as `2026-11-24T07:00:00Z`, if the `series` were "
                + "copied from a server. The tests then start at this time instead of 1970, and "
                + "the file may have series that no query reads."));
    keys.add(
        Key.optional(
            "answer",
            Named.of(Notation.ANY_NAME, Notation.TEXT),
            "Results of computed queries for all tests of the file. The `answer` of a test "
                + "replaces the result for the same query."));
    keys.add(traffic());
    keys.add(
        Key.required(
            "tests",
            Named.of(Notation.ANY_NAME, new Keys(Level.TEST), 1, Integer.MAX_VALUE),
            "The tests, by name."));
    return List.copyOf(keys);
  }

  static List<Key> ofTest() {
    List<Key> keys = new ArrayList<>(samples());
    keys.add(
        Key.optional(
            "parameters",
            Named.of(Notation.PARAMETER_NAME, ClusterKeys.given()),
            "Parameter values for this test."));
    keys.add(
        Key.optional(
            "only",
            new Many(Notation.TEXT, 1, true),
            "The components to rate. The checks of all others do not run, and need no samples."));
    keys.add(
        Key.optional(
            "rating",
            Named.of(Notation.ANY_NAME, Notation.ratings()),
            "Ratings to assume for components instead of running their checks, as in a what-if "
                + "analysis. A test with `steps` cannot have this key."));
    keys.addAll(changes());
    keys.addAll(expectations());
    keys.add(
        Key.optional(
            "steps",
            new Many(new Keys(Level.STEP), 1, false),
            "A sequence of points in time, for testing hold times such as `for`. Changes "
                + "carry over to later steps, and each step has its own expectations."));
    return List.copyOf(keys);
  }

  static List<Key> ofStep() {
    List<Key> keys = new ArrayList<>();
    keys.add(
        Key.required(
            "at",
            Notation.OFFSET,
            "The time since the start of the test. It must be later than in the previous "
                + "step."));
    keys.addAll(changes());
    keys.addAll(expectations());
    return List.copyOf(keys);
  }

  private static List<Key> samples() {
    return List.of(
        Key.optional(
            "given",
            Notation.TEXT,
            "A file or folder of samples, relative to this file. Samples that are given in a "
                + "test replace the samples and series of the whole file."),
        Key.optional("samples", Notation.TEXT, "Inline samples in the Prometheus text format."),
        Key.optional(
            "series",
            Named.of(Notation.ANY_NAME, Notation.TEXT),
            "Series with their values in the notation of promtool, such as `0+10x30`. The "
                + "queries then run on them, and on the samples, which keep their values. In a "
                + "test, a key that selects series or samples of the file gives them new values."),
        Key.optional(
            "interval",
            Notation.OFFSET,
            "The time between two values of a series. It is `1m` unless the file or the test sets it."));
  }

  private static List<Key> changes() {
    return List.of(
        Key.optional(
            "without",
            new Many(Notation.TEXT, 0, true),
            "Hosts to treat as lost, as in a what-if analysis. On the other hosts, each "
                + "number named by `counts-nodes` drops by one per lost host."),
        Key.optional(
            "remove",
            new Many(Notation.TEXT, 0, true),
            "Selectors of the samples to remove. Each must match samples that a query of the "
                + "rules selects."),
        Key.optional(
            "add",
            Named.of(Notation.ANY_NAME, Notation.SAMPLE),
            "Samples to add, as series and value. Each series must be new, and a query of the "
                + "rules must select it."),
        Key.optional(
            "set",
            Named.of(Notation.ANY_NAME, Notation.SAMPLE),
            "New values for existing samples, by selector. Each selector must match samples "
                + "that a query of the rules selects."),
        Key.optional(
            "answer",
            Named.of(Notation.ANY_NAME, Notation.TEXT),
            "Results for queries that cannot be answered from the samples, such as "
                + "`rate(m[5m])`. The key is `component/check/query`, `component/check` for a "
                + "check with one query, or the text of the query. The value is its result in "
                + "the Prometheus text format."),
        Key.optional(
            "fail",
            Named.of(Notation.ANY_NAME, Notation.TEXT),
            "Queries that are made to fail, named as in `answer`, each with its error message."),
        traffic());
  }

  private static Key traffic() {
    return Key.optional(
        "traffic",
        Named.of(Notation.ANY_NAME, Notation.TEXT),
        "The requests that checks with `requests`, `durations` or `steady` see, such as "
            + "`20 a second, 30 % fail with code=503, 3 s each`. "
            + "The key is a component, `component/check` or "
            + "`component/check/instance`, and may end with labels in braces.");
  }

  private static List<Key> expectations() {
    return List.of(
        Key.optional(
            "expect",
            Named.of(
                new NameKind(Notation.STATUS_PATH, Notation.ratings()),
                new NameKind(Notation.VOTER_PATH, voterRatings())),
            "The expected ratings, by path: `cluster`, a component, `component/check` or "
                + "`component/check/instance`."),
        Key.optional(
            "root-causes",
            new Many(Notation.TEXT, 0, true),
            "The complete list of expected root causes, in order."),
        Key.optional(
            "recovering",
            new Many(Notation.TEXT, 0, true),
            "The complete list of root causes whose fault has ended while its effects last."),
        Key.optional(
            "service",
            Named.of(
                Notation.ANY_NAME,
                new OneOf(List.of("working", "degraded", "failing", "not-measured"))),
            "What users are expected to get from `cluster` or from a component, according to "
                + "the checks with `symptom: true`."),
        Key.optional(
            "explains",
            new Many(Notation.TEXT, 0, true),
            "Strings that the explanation of the status must contain."));
  }

  private static OneOf voterRatings() {
    List<String> words = new ArrayList<>(Notation.ratings().words());
    words.add("silent");
    words.add("idle");
    return new OneOf(words);
  }
}
