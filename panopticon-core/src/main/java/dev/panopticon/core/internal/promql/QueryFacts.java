package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Modifier;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a query reads, however it is spelt. The facts are found once, and kept for as long as the
 * text is in use. The tree is only kept until the next garbage collection, because a large site has
 * megabytes of queries.
 *
 * <p>For a template or the dialect of another engine, the facts come from the tokens. Thread-safe.
 */
public final class QueryFacts {
  private static final String UP = "up";
  private static final WeakCache<String, QueryFacts> KNOWN = new WeakCache<>();

  /** The queries of a site repeat the same few metrics, labels and ranges, so they share them. */
  private static final WeakCache<Object, WeakReference<Object>> SHARED = new WeakCache<>();

  private final String text;
  private final Form form;
  private final String leadingMetric;
  private final boolean hasLeadingBraces;
  private final List<String> metrics;
  private final List<Map.Entry<String, String>> fixedLabels;
  private final List<String> jobMatchers;
  private final List<Duration> ranges;
  private final Duration longest;
  private final Duration leastOffset;
  private final boolean isUp;
  private final boolean isTotal;
  private final boolean isFilter;
  private final @Nullable Excuse excuse;
  private volatile WeakReference<@Nullable ParsedQuery> lastParsed;
  private volatile Object[] derived = {};

  /** What kind of expression a query is, apart from any parentheses around it. */
  public enum Form {
    /** Nothing but a selector. */
    SELECTOR,
    /** A computation with series. */
    COMPUTED,
    /** A computation without any selector, such as {@code vector(1)}. */
    WITHOUT_SERIES,
    /** A template, or the dialect of another engine. */
    NOT_PROMQL
  }

  private QueryFacts(String text) {
    this.text = text;
    ParsedQuery parsed = ParsedQuery.tryParse(text).orElse(null);
    lastParsed = new WeakReference<>(parsed);
    List<Duration> offsets;
    List<Matcher> matchers;
    Optional<Selector> leading;
    if (parsed == null) {
      OtherDialect tokens = new OtherDialect(text);
      form = Form.NOT_PROMQL;
      leading = tokens.leadingSelector();
      metrics = tokens.words();
      matchers = tokens.matchers();
      ranges = tokens.ranges();
      offsets = tokens.offsets();
      leastOffset = Duration.ZERO;
      excuse = tokens.excuse().orElse(null);
      isUp = excuse != null;
      isTotal = false; // its sample then counts for no voter, which is safe
      isFilter = true;
    } else {
      PromqlExpression whole = parsed.root().bare();
      List<Selector> selectors = new ArrayList<>();
      matchers = new ArrayList<>();
      List<Duration> lengths = new ArrayList<>();
      List<Shifted> shifted = new ArrayList<>();
      boolean hasRange = false;
      for (PromqlExpression part : whole.all()) {
        if (part instanceof Selector selector) {
          selectors.add(selector);
          matchers.addAll(selector.matchers());
        } else if (part instanceof Range range) {
          hasRange = true;
          range.length().value().filter(QueryFacts::isPositive).ifPresent(lengths::add);
        } else if (part instanceof Shifted one) {
          shifted.add(one);
        }
      }
      form =
          whole instanceof Selector
              ? Form.SELECTOR
              : selectors.isEmpty() ? Form.WITHOUT_SERIES : Form.COMPUTED;
      leading = leadingSelector(whole);
      metrics = shared(metrics(selectors));

      ranges = shared(List.copyOf(lengths));
      offsets = shifted.isEmpty() ? List.of() : shifted.stream().map(QueryFacts::offset).toList();
      leastOffset = shifted.isEmpty() ? Duration.ZERO : leastOffset(selectors, shifted);
      excuse = Excuse.in(parsed).orElse(null);
      isUp = isUp(whole, hasRange);
      isTotal = whole.isTotal();
      isFilter = form != Form.SELECTOR && Filters.isFilter(whole);
    }
    leadingMetric = shared(leading.flatMap(Selector::name).orElse(""));
    hasLeadingBraces = leading.flatMap(Selector::braces).isPresent();
    Set<Map.Entry<String, String>> fixed = new LinkedHashSet<>();
    Set<String> ofJobs = new LinkedHashSet<>();
    for (Matcher one : matchers) {
      if (one.isEquality() && !one.value().isEmpty() && !one.label().equals(Matcher.NAME)) {
        fixed.add(Map.entry(one.label(), one.value()));
      }
      if (one.selectsBy(Matcher.JOB)) {
        ofJobs.add(one.normalized());
      }
    }
    fixedLabels = shared(List.copyOf(fixed));
    jobMatchers = shared(List.copyOf(ofJobs));
    longest = max(max(Duration.ZERO, ranges), offsets);
  }

  /** Returns the facts of a query. */
  public static QueryFacts of(String query) {
    // The facts get a copy, because the text itself would keep its entry in the cache alive.
    return KNOWN.get(query, text -> new QueryFacts(new String(text)));
  }

  private static Optional<Selector> leadingSelector(PromqlExpression whole) {
    PromqlExpression first = whole;
    while (first instanceof Binary || first instanceof Range || first instanceof Shifted) {
      first = first.operands().get(0).bare();
    }
    return first instanceof Selector selector ? Optional.of(selector) : Optional.empty();
  }

  private static List<String> metrics(List<Selector> selectors) {
    Set<String> names = new LinkedHashSet<>();
    selectors.forEach(selector -> names.addAll(selector.names()));
    return List.copyOf(names);
  }

  @SuppressWarnings("unchecked") // an equal value can stand in for it
  private static <T> T shared(T value) {
    Object known = SHARED.get(value, WeakReference::new).get();
    return known == null ? value : (T) known;
  }

  static boolean isPositive(Duration duration) {
    return duration.compareTo(Duration.ZERO) > 0;
  }

  private static Duration max(Duration least, List<Duration> others) {
    Duration most = least;
    for (Duration other : others) {
      most = other.compareTo(most) > 0 ? other : most;
    }
    return most;
  }

  private static Duration offset(Shifted shifted) {
    return shifted.modifier() instanceof Modifier.Offset offset
        ? offset.length().value().orElse(Duration.ZERO)
        : Duration.ZERO;
  }

  private static Duration leastOffset(List<Selector> selectors, List<Shifted> shifted) {
    IdentityHashMap<Selector, Duration> sums = new IdentityHashMap<>();
    selectors.forEach(selector -> sums.put(selector, Duration.ZERO));
    for (Shifted one : shifted) {
      one.selectors().forEach(selector -> sums.merge(selector, offset(one), Duration::plus));
    }
    return sums.values().stream().min(Duration::compareTo).orElse(Duration.ZERO);
  }

  private boolean isUp(PromqlExpression whole, boolean hasRange) {
    boolean isFiltered = whole instanceof Binary filter && filter.operator().equals("unless");
    PromqlExpression present = isFiltered ? whole.operands().get(0).bare() : whole;
    if (present instanceof Call call && call.name().equalsIgnoreCase("group")) {
      return call.grouping().filter(by -> by.labels().contains("instance")).isPresent();
    }
    if (!metrics.contains(UP)) {
      return false;
    }
    List<Selector> selectors = present.selectors();
    return !(hasRange && present.has(Range.class))
        && !selectors.isEmpty()
        && selectors.stream().allMatch(one -> one.isOf(UP));
  }

  /** Returns the query. */
  public String text() {
    return text;
  }

  /** Returns what kind of expression it is. */
  public Form form() {
    return form;
  }

  /** Returns it with its tree; empty if it is not PromQL. */
  public Optional<ParsedQuery> parsed() {
    ParsedQuery recent = lastParsed.get();
    if (recent == null && form != Form.NOT_PROMQL) {
      recent = ParsedQuery.parse(text);
      lastParsed = new WeakReference<>(recent);
    }
    return Optional.ofNullable(recent);
  }

  /** Returns its tree without any parentheses around it; empty if it is not PromQL. */
  public Optional<PromqlExpression> tree() {
    return parsed().map(query -> query.root().bare());
  }

  /** Returns its selectors; none if it is not PromQL. */
  public List<Selector> selectors() {
    return parsed().map(ParsedQuery::selectors).orElse(List.of());
  }

  /** Returns the matchers of all its selectors. */
  public List<Matcher> matchers() {
    return form == Form.NOT_PROMQL
        ? new OtherDialect(text).matchers()
        : selectors().stream().flatMap(selector -> selector.matchers().stream()).toList();
  }

  /**
   * Returns the names of its metrics, and its patterns for names. If it is not PromQL, any word
   * outside of strings may be one.
   */
  public List<String> metrics() {
    return metrics;
  }

  /** Returns whether it reads a metric. */
  public boolean reads(String metric) {
    return metrics.contains(metric);
  }

  /** Returns whether it has one of these functions, aggregations or operators. */
  public boolean uses(String... names) {
    return tree()
        .map(whole -> whole.uses(names))
        .orElseGet(() -> new OtherDialect(text).hasAny(names));
  }

  /** Returns whether it reads a metric that has this text in its name. */
  public boolean readsNameWith(String part) {
    return metrics.stream().anyMatch(name -> name.contains(part));
  }

  /** Returns the name of the metric if it is nothing but a selector, or else the empty string. */
  public String selectedMetric() {
    return form == Form.NOT_PROMQL
        ? new OtherDialect(text).selectedMetric()
        : form == Form.SELECTOR ? leadingMetric : "";
  }

  /** Returns whether it is nothing but a selector of this metric. */
  public boolean isSelectorOf(String metric) {
    return form == Form.SELECTOR && startsWith(metric);
  }

  /** Returns whether its first operand is a selector of this metric. */
  public boolean startsWith(String metric) {
    return leadingMetric.equals(metric);
  }

  /** Returns whether its first operand is a selector of this metric that has braces. */
  public boolean startsWithBraces(String metric) {
    return hasLeadingBraces && startsWith(metric);
  }

  /** Returns its selector, if it is nothing but a selector of this metric. */
  public Optional<Selector> asSelectorOf(String metric) {
    return isSelectorOf(metric) ? Optional.of(selectors().get(0)) : Optional.empty();
  }

  /** Returns a selector of another metric with the same labels as its first one. */
  public String withMetric(String metric) {
    ParsedQuery query = parsed().orElseThrow();
    return query.renamed(query.selectors().get(0), metric);
  }

  /** Returns the labels that any of its selectors requires with {@code =}, with their values. */
  public List<Map.Entry<String, String>> fixedLabels() {
    return fixedLabels;
  }

  /** Returns the jobs that it selects by their exact names. */
  public List<String> jobs() {
    return fixedLabels.stream()
        .filter(one -> one.getKey().equals(Matcher.JOB))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns its matchers that select jobs, with {@code =} or {@code =~}, in one spelling. */
  public List<String> jobMatchers() {
    return jobMatchers;
  }

  /** Returns the lengths of its ranges and subqueries, except those that are not constant. */
  public List<Duration> ranges() {
    return ranges;
  }

  /** Returns whether it takes the present series of a metric away from those of a range. */
  public boolean findsMissingSeries() {
    return tree().stream()
        .flatMap(whole -> whole.all().stream())
        .anyMatch(part -> part instanceof Binary binary && findsMissingSeries(binary));
  }

  private static boolean findsMissingSeries(Binary binary) {
    PromqlExpression present = binary.right();
    if (!binary.operator().equals("unless")
        || present.has(Range.class)
        || present.has(Shifted.class)) {
      return false;
    }
    List<String> names = metrics(present.selectors());
    return binary.left().all().stream()
        .filter(Range.class::isInstance)
        .anyMatch(range -> metrics(range.selectors()).stream().anyMatch(names::contains));
  }

  /** Returns its longest range or offset, which is a measure of its cost. */
  public Duration longest() {
    return longest;
  }

  /** Returns whether it has a range or an offset of two hours or more. */
  public boolean hasLongRange() {
    return longest.toHours() >= 2;
  }

  /** Returns whether offsets keep it from reading any sample of a recent period. */
  public boolean endsBefore(Duration recent) {
    return leastOffset.compareTo(recent) > 0;
  }

  /**
   * Returns whether it reads nothing but the current value of {@code up}, or is a {@code group by
   * (instance)}, which shows the same for instances that push their samples. What {@code unless}
   * takes away from them does not matter.
   */
  public boolean isUp() {
    return isUp;
  }

  /** Returns whether it returns {@linkplain PromqlExpression#isTotal one sample without labels}. */
  public boolean isTotal() {
    return isTotal;
  }

  /**
   * Returns whether it can be empty although its series are there, as {@code errors > 0} can. This
   * is assumed if it is not PromQL.
   */
  public boolean isFilter() {
    return isFilter;
  }

  /** Returns a test for the values that it may return although it finds no series. */
  public DoublePredicate valuesWithoutSeries() {
    return parsed().map(query -> EmptyStore.mayReturn(query.root())).orElse(value -> false);
  }

  /** Returns whether it may return a sample although it finds no series. */
  public boolean mayAnswerWithoutSeries() {
    return parsed().filter(query -> EmptyStore.mayAnswer(query.root())).isPresent();
  }

  /** Returns the excuse, if it is a selector of {@code up} that leaves out some targets. */
  public Optional<Excuse> excuse() {
    return Optional.ofNullable(excuse);
  }

  /** Returns the selector of all targets if it has an excuse, and otherwise itself. */
  public QueryFacts withoutExcuse() {
    return excuse == null ? this : excuse.targets();
  }

  /** Like {@link #withoutExcuse}, but keeps an excuse that may leave out targets that are up. */
  public QueryFacts withoutExcuseOfDown() {
    return excuse != null && excuse.isOnlyForDown() ? excuse.targets() : this;
  }

  /**
   * Returns what another package has worked out from this query, which is kept with the facts. The
   * value must not refer to the string that was passed to {@link #of}; {@link #text} is safe.
   */
  public <T> T derived(Class<T> type, Supplier<T> compute) {
    Object[] known = derived;
    for (Object one : known) {
      if (type.isInstance(one)) {
        return type.cast(one);
      }
    }
    T value = compute.get();
    Object[] more = Arrays.copyOf(known, known.length + 1);
    more[known.length] = value;
    derived = more; // a value that loses a race is computed again
    return value;
  }

  @Override
  public String toString() {
    return text;
  }
}
