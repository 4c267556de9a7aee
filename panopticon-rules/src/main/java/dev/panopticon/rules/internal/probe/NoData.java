package dev.panopticon.rules.internal.probe;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.promql.Span;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the selectors that can match nothing, in checks that are answered all the same: by {@code
 * absent}, or by a fallback query. A selector is dead if, for a day, its metric had no series in
 * its job, had none with a label that it needs, or lacked its bucket or quantile. One that waits
 * for a value such as {@code status="500"} is not dead, and neither is one with a live alternative.
 */
public final class NoData {
  /** Metrics that only show which instances exist. A job that pushes has no {@code up}. */
  public static final List<String> PRESENCE = List.of("up", "target_info", "push_time_seconds");

  /** Labels whose values all exist from the start. */
  private static final Set<String> FIXED_LABELS = Set.of("le", "quantile");

  /** The label that OpenTelemetry gives only to requests that fail. */
  private static final String OF_FAILURES = "error[._]type";

  /** Kubernetes has these series only while a container has a fault. */
  private static final String OF_FAULTS = "kube_pod_(init_)?container_status_\\w+_reason";

  /**
   * A dead selector.
   *
   * @param input the input of the check that it leaves without a measurement
   * @param query the query that contains it
   * @param selector its text
   */
  public record Dead(Input input, Query query, String selector) {}

  /** A query or a part of one. */
  private record Part(Query query, PromqlExpression expression) {
    Part to(PromqlExpression other) {
      return new Part(query, other);
    }

    String text() {
      return text(expression);
    }

    String text(Span part) {
      return QueryFacts.of(query.text()).parsed().orElseThrow().text(part);
    }
  }

  /** Latency is rated without it, only more strictly. */
  private static final String OPTIONAL_BUCKET =
      Window.recent(Duration.ZERO).name(LatencyRule.QUICK);

  private final Snapshot snapshot;
  private final Predicate<String> isScope;

  /** Whether the metrics of presence and those of faults can be dead too. */
  private final boolean isExact;

  /** The probes for which the source has had no series for a day. */
  private final Set<String> unseen = new HashSet<>();

  /**
   * Starts from the answers to the queries of the checks.
   *
   * @param isScope whether a label besides {@code job} selects a component, as those in {@code
   *     where} do
   */
  public NoData(Snapshot snapshot, Predicate<String> isScope) {
    this(snapshot, isScope, false);
  }

  private NoData(Snapshot snapshot, Predicate<String> isScope, boolean isExact) {
    this.snapshot = snapshot;
    this.isScope = isScope;
    this.isExact = isExact;
  }

  /**
   * Starts a search for any selector that has matched nothing for a day, even one of {@code up}.
   */
  public static NoData ofExactSelectors(Snapshot snapshot) {
    return new NoData(snapshot, label -> true, true);
  }

  /**
   * Asks a source about the selectors for which the snapshot does not show that they are alive.
   * Saved samples cannot answer, so nothing is dead for them.
   *
   * @param ofUsers the checks that will be passed to {@link #in}
   * @param ofPacks the checks that will be passed to {@link #blinding}
   */
  public void ask(SampleSource source, Collection<Check> ofUsers, Collection<Check> ofPacks) {
    List<Input> inputs = new ArrayList<>();
    ofUsers.forEach(check -> inputs.addAll(measuring(check)));
    ofPacks.forEach(check -> inputs.addAll(suspects(check)));
    Stream<String> probes =
        inputs.stream().filter(this::isDoubtful).flatMap(this::selectors).map(this::probe);
    // A day is expensive to read for a metric that has series, and the present shows most of those.
    unseen.addAll(unseen(source, unseen(source, probes, "5m").stream(), "1d"));
  }

  /** Returns the selectors for which a complete answer shows no series in a period. */
  public static Set<String> unseen(SampleSource source, Stream<String> selectors, String period) {
    Map<String, Answer> answers =
        Answers.fetch(
            source::search,
            selectors,
            one -> "group(last_over_time(%s[%s]))".formatted(one, period));
    answers.values().removeIf(one -> !isEmpty(one));
    return answers.keySet();
  }

  /** Returns the inputs that {@link #blinding} may report. */
  private List<Input> suspects(Check check) {
    List<Input> inputs = measuring(check);
    return inputs.stream().allMatch(this::isDoubtful)
        ? inputs
        : inputs.stream().filter(this::hasFixedLabel).toList();
  }

  /** Returns one dead selector for each input of a check that measures nothing. */
  public List<Dead> in(Check check) {
    return measuring(check).stream()
        .filter(this::isDoubtful)
        .flatMap(input ->
            deadInAll(alternatives(input)).stream()
                .limit(1)
                .map(part -> new Dead(input, part.query(), part.text())))
        .toList();
  }

  /**
   * Returns the first dead selector of a check if none of its inputs measures anything, or if a
   * bucket is missing. A check that suits many programs has inputs that only some of them fill.
   */
  public List<Dead> blinding(Check check) {
    List<Dead> dead = suspects(check).isEmpty() ? List.of() : in(check);
    boolean isBlind = dead.size() == measuring(check).size();
    return dead.stream().filter(one -> isBlind || hasFixedLabel(one.input())).limit(1).toList();
  }

  private List<Input> measuring(Check check) {
    return check.question().inputs().stream()
        .filter(input -> !alternatives(input).isEmpty())
        .filter(input -> !input.name().equals(OPTIONAL_BUCKET))
        .toList();
  }

  /**
   * Returns the queries of an input, without the fallbacks. Their trees are not kept, because those
   * of a large site would fill the heap.
   */
  private List<Part> alternatives(Input input) {
    List<Part> parts = new ArrayList<>();
    for (Query query : input.alternatives()) {
      Optional<ParsedQuery> parsed = QueryFacts.of(query.text()).parsed();
      if (parsed.isEmpty()) {
        return List.of(); // the dialect of another engine
      }
      parts.add(new Part(query, parsed.get().root()));
    }
    parts.removeIf(this::isFallback);
    return parts;
  }

  /** Returns whether an expression has the same value whatever happens. */
  private boolean isFallback(Part part) {
    if (part.expression() instanceof Parentheses parentheses) {
      return isFallback(part.to(parentheses.operand()));
    }
    if (part.expression() instanceof Binary binary) {
      String left = part.to(binary.left()).text();
      String right = part.to(binary.right()).text();
      if ((binary.operator().equals("*") && (left.equals("0") || right.equals("0")))
          || (binary.isBool() && right.equals("+Inf"))) {
        return true;
      }
      return isFallback(part.to(binary.left())) && isFallback(part.to(binary.right()));
    }
    return part.expression().selectors().stream()
        .allMatch(selector -> !isExact && PRESENCE.contains(selector.name().orElse("")));
  }

  /** Returns whether an input has no samples now, or has some that may come from a fallback. */
  private boolean isDoubtful(Input input) {
    return alternatives(input).stream()
        .allMatch(part -> isEmpty(snapshot.answer(part.query())) || containsFallback(part));
  }

  private boolean containsFallback(Part query) {
    return query.expression().all().stream()
        .anyMatch(part ->
            part instanceof Binary binary
                && binary.operator().equals("or")
                && isFallback(query.to(binary.right())));
  }

  private static boolean isEmpty(Answer answer) {
    return Answers.asEmpty(answer) instanceof Answer.Samples found
        && found.samples().isEmpty()
        && !found.isPartial();
  }

  private Stream<Part> selectors(Input input) {
    return alternatives(input).stream()
        .flatMap(query -> query.expression().selectors().stream().map(query::to));
  }

  private boolean hasFixedLabel(Input input) {
    return selectors(input)
        .flatMap(part -> ((Selector) part.expression()).matchers().stream())
        .anyMatch(matcher -> FIXED_LABELS.contains(matcher.label()));
  }

  /** Returns the dead selectors of some alternatives, or none if one alternative is alive. */
  private List<Part> deadInAll(List<Part> alternatives) {
    List<List<Part>> dead = alternatives.stream().map(this::deadIn).toList();
    return dead.contains(List.of()) ? List.of() : dead.stream().flatMap(List::stream).toList();
  }

  private List<Part> deadIn(Part part) {
    PromqlExpression expression = part.expression();
    if (isFallback(part) || (expression instanceof Call call && call.name().startsWith("absent"))) {
      return List.of();
    }
    if (expression instanceof Selector selector) {
      return unseen.contains(probe(part))
              && (isExact || !selector.name().orElse("").matches(OF_FAULTS))
          ? List.of(part)
          : List.of();
    }
    List<Part> operands = expression.operands().stream().map(part::to).toList();
    String operator = expression instanceof Binary binary ? binary.operator() : "";
    return switch (operator) {
      case "or" -> deadInEither(operands);
      case "unless" -> deadIn(operands.get(0));
      default -> operands.stream().flatMap(operand -> deadIn(operand).stream()).toList();
    };
  }

  /** A query for faults has no sample at all if its fallback for healthy times is dead. */
  private List<Part> deadInEither(List<Part> operands) {
    List<Part> dead = deadInAll(operands.stream().filter(one -> !isFallback(one)).toList());
    return !dead.isEmpty() || !isExact
        ? dead
        : operands.stream()
            .filter(this::isFallback)
            .flatMap(one -> one.expression().selectors().stream().map(one::to))
            .filter(one -> unseen.contains(probe(one)))
            .toList();
  }

  /** Returns a wider selector that has series if the given one has matched or could match some. */
  private String probe(Part part) {
    Selector selector = (Selector) part.expression();
    List<String> matchers = new ArrayList<>();
    for (Matcher matcher : selector.matchers()) {
      String label = matcher.label();
      if (label.matches("__name__|job") || FIXED_LABELS.contains(label) || isScope.test(label)) {
        matchers.add(part.text(matcher));
      } else if (needsLabel(matcher) && !label.matches(OF_FAILURES)) {
        matchers.add(Names.label(label) + "!=\"\"");
      }
    }
    return "%s{%s}".formatted(selector.metric().orElse(""), String.join(",", matchers));
  }

  private static boolean needsLabel(Matcher matcher) {
    String value = matcher.value();
    return switch (matcher.operator()) {
      case EQUAL -> !value.isEmpty();
      case MATCHES -> !value.matches("|\\|.*|.*[|*?)]");
      default -> value.isEmpty();
    };
  }
}
