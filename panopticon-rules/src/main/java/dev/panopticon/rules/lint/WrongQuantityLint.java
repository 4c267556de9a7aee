package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds valid queries that measure something else than was meant, and so stay healthy. */
final class WrongQuantityLint implements CheckLint {
  private static final Pattern REGEX =
      Pattern.compile("[1-5][0-9.]\\.|[0-9]+(\\|[0-9]+)+|.*\\.[*+]");
  private static final Pattern PROBE =
      Pattern.compile("/(actuator/)?(healthz?|readyz?|livez?|metrics|ping)");

  @Override
  public void inspect(LintedCheck check) {
    if (isSameForAllMembers(check)) {
      check.report(
          Code.WRONG_QUANTITY,
          check.loaded().id().place(),
          "this check rates the same series for every member of the family; select those of one member with \"${name}\"");
      return;
    }
    if (check.loaded().isRequestCheck()) {
      counter(check.loaded())
          .filter(query -> !ShippedPacks.contain(query.place()))
          .ifPresent(
              query -> report(check, query, selectors(query).map(one -> ofCounter(one, check))));
      return;
    }
    for (QueryLocation query : QueryLocation.of(check.loaded())) {
      if (ShippedPacks.contain(query.place())) {
        continue;
      }
      String text = query.query().text();
      report(
          check,
          query,
          QueryFacts.of(text).parsed().stream()
              .flatMap(whole -> whole.root().all().stream().map(part -> ofPart(part, whole))));
    }
  }

  private static void report(LintedCheck check, QueryLocation query, Stream<String> messages) {
    messages
        .filter(one -> !one.isEmpty())
        .findFirst()
        .ifPresent(one -> check.report(Code.WRONG_QUANTITY, query.place(), one));
  }

  private static String ofPart(PromqlExpression part, ParsedQuery query) {
    if (part instanceof Selector selector) {
      return equalTo(selector, REGEX)
          .map(one ->
              "%1$s=%2$s compares the value as a string; write %1$s=~%2$s"
                  .formatted(one.writtenLabel(), one.writtenValue()))
          .orElse("");
    }
    if (part instanceof Call call && !call.operands().isEmpty()) {
      return ofCall(call.name(), call.operands().get(call.operands().size() - 1));
    }
    return (part instanceof Binary ratio && ratio.operator().equals("/"))
        ? ofRatio(ratio, query)
        : "";
  }

  private static String ofCall(String function, PromqlExpression argument) {
    return switch (function) {
      case "delta" ->
          argument.bare() instanceof Range range && !range.isSubquery() && isCounter(metric(range))
              ? "delta() is for gauges, and is negative after a restart resets this counter; write increase()"
              : "";
      case "histogram_quantile", "histogram_fraction" ->
          dropsBounds(argument.bare())
              ? "the aggregation drops the label 'le', so %s() returns nothing; keep it, as in `sum by (le)`"
                  .formatted(function)
              : "";
      default -> "";
    };
  }

  private static boolean isCounter(String metric) {
    return metric.matches("[^:]*_(total|bucket)");
  }

  private static boolean dropsBounds(PromqlExpression buckets) {
    if (!(buckets instanceof Call call) || !metric(buckets).endsWith("_bucket")) {
      return false;
    }
    // VictoriaMetrics has buckets of its own, with the label vmrange.
    return call.isAggregation()
        && (Aggregation.of(call)
                .filter(one -> !one.has("le") && !one.labels().contains("vmrange"))
                .isPresent()
            || call.operands().stream().anyMatch(inner -> dropsBounds(inner.bare())));
  }

  private static String ofRatio(Binary ratio, ParsedQuery query) {
    String above = metric(ratio.left());
    String below = metric(ratio.right());
    if (above.isEmpty() || ratio.has(Shifted.class)) {
      return "";
    }
    if (above.endsWith("seconds_count") && below.equals(above.replaceFirst("_count$", "_sum"))) {
      return "this falls as requests get slower; divide _sum by _count, or use 'durations'";
    }
    if (above.endsWith("_sum")
        && below.equals(above.replaceFirst("_sum$", "_count"))
        && !ratio.has(Range.class)) {
      return "this is the mean since the process started, which hardly moves; use 'durations'";
    }
    if (!above.matches("[^:]*_(total|count|sum)")
        || !(above.equals(below) || below.matches("[^:]*(requests_total|_seconds_count)"))) {
      return "";
    }
    if (ratio.left().has(Range.class) && !ratio.right().has(Range.class)) {
      return "this divides a rate by all that was ever counted; use 'requests' and 'failed'";
    }
    if (!ratio.has(Range.class) && below.contains("request")) {
      return "this is the share since the process started, which hardly moves; use 'requests' and 'failed'";
    }
    if (calls("i?rate", ratio.left()) && calls("increase", ratio.right())) {
      return "this divides a rate a second by the increase in a whole range; use rate() on both sides";
    }
    boolean isBySeries =
        above.equals(below)
            && ratio.matching().isEmpty()
            && ratio.all().stream()
                .noneMatch(one -> one instanceof Call call && call.isAggregation());
    return (isBySeries
            && Queries.withoutSelector(ratio.left(), query)
                .equals(Queries.withoutSelector(ratio.right(), query)))
        ? "this divides each series by itself, which gives 1; use 'requests' and 'failed'"
        : "";
  }

  private static boolean calls(String names, PromqlExpression side) {
    return !side.has(Binary.class)
        && side.all().stream()
            .anyMatch(part -> part instanceof Call call && call.name().matches(names));
  }

  /** Returns whether a check of a family's template does not depend on the member. */
  private static boolean isSameForAllMembers(LintedCheck check) {
    return check.owner().source().map().map("each").isPresent()
        && !check.check().isUp()
        && QueryLocation.of(check.loaded()).stream()
            .noneMatch(query ->
                ShippedPacks.contain(query.place())
                    || (!query.input().name().equals(TrafficRule.TARGETS)
                        && QueryFacts.of(query.query().text()).matchers().stream()
                            .anyMatch(one -> one.value().contains("{name"))))
        && Stream.of("value", "valid", "idle", "healthy")
            .noneMatch(key -> check.map().text(key).contains("name"));
  }

  /** Returns the name in the only selector of an expression, or else an empty string. */
  private static String metric(PromqlExpression side) {
    List<Selector> all = side.selectors();
    return all.size() == 1 ? all.get(0).name().orElse("") : "";
  }

  private static String ofCounter(Selector counter, LintedCheck check) {
    Optional<Matcher> probe = equalTo(counter, PROBE);
    if (probe.isPresent()) {
      return "this counts only probes; write %s!=%s"
          .formatted(probe.get().writtenLabel(), probe.get().writtenValue());
    }
    Set<String> own =
        jobs(
            check.component().checks().stream()
                .filter(Check::isUp)
                .flatMap(up -> up.queries().stream())
                .flatMap(up -> QueryFacts.of(up.text()).selectors().stream()));
    // A further matcher may select this service in the counter of a proxy or a caller.
    if (own.size() != 1
        || counter.matchers().stream().anyMatch(one -> !one.isNegated() && !isJob(one))) {
      return "";
    }
    Set<String> counted = jobs(Stream.of(counter));
    String advice = "; for this component, write job=" + own.iterator().next();
    if (!counted.isEmpty()) {
      return counted.equals(own) ? "" : "this counts the requests of another job" + advice;
    }
    Set<String> ofSiblings =
        jobs(
            check.owner().checks().stream()
                .filter(LoadedCheck::isRequestCheck)
                .flatMap(one -> counter(one).stream())
                .flatMap(WrongQuantityLint::selectors));
    return ofSiblings.equals(own) ? "this counts the requests of all jobs" + advice : "";
  }

  private static Optional<QueryLocation> counter(LoadedCheck check) {
    return QueryLocation.of(check).stream()
        .filter(query -> query.input().name().contains(Window.REQUESTS))
        .findFirst();
  }

  private static Stream<Selector> selectors(QueryLocation query) {
    return QueryFacts.of(query.query().text()).selectors().stream();
  }

  private static Set<String> jobs(Stream<Selector> selectors) {
    return selectors
        .flatMap(one -> one.matchers().stream())
        .filter(WrongQuantityLint::isJob)
        .map(one -> Names.quoted(one.value()))
        .collect(Collectors.toSet());
  }

  private static boolean isJob(Matcher matcher) {
    return matcher.fixes("job");
  }

  private static Optional<Matcher> equalTo(Selector selector, Pattern value) {
    return selector.matchers().stream()
        .filter(one -> one.isEquality() && value.matcher(one.value()).matches())
        .findFirst();
  }
}
