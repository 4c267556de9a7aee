package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds functions that remove a fault from the value of a check, and those that are missing. */
final class LostSignalLint implements CheckLint {

  private static final Duration LONG_RANGE = Duration.ofHours(1);
  private static final Pattern ONE_DISK =
      Pattern.compile("mountpoint|device|volume|path|persistentvolumeclaim");
  private static final Pattern EVENTS =
      Pattern.compile(
          ".*(requests|processed|completed|handled|sent|received|consumed|success)_total|.*_seconds_count");

  @Override
  public void inspect(LintedCheck check) {

    Optional<Place> place =
        QueryLocation.of(check.loaded()).stream()
            .map(QueryLocation::place)
            .filter(one -> !ShippedPacks.contain(one))
            .findFirst();
    ExactBands bands = place.flatMap(own -> check.numberLine()).map(NumberLine::bands).orElse(null);
    if (bands == null || place.isEmpty()) {
      return;
    }
    String query = check.asQuery(bands.number());
    QueryFacts.of(query).tree().stream()
        .flatMap(whole -> new Value(check, whole.bare(), query, bands).advice())
        .filter(one -> !one.isEmpty())
        .findFirst()
        .ifPresent(one -> check.report(Code.WRONG_QUANTITY, place.get(), one));
  }

  /** The rated value of a check. Its methods return advice, or an empty string. */
  private record Value(LintedCheck check, PromqlExpression whole, String query, ExactBands bands) {

    Stream<String> advice() {
      return Stream.concat(
          whole.all().stream()
              .map(part ->
                  part instanceof Call call && !call.operands().isEmpty() ? ofCall(call) : ""),
          Stream.of(ofTime(), ofSeries()));
    }

    private String ofCall(Call call) {
      PromqlExpression inner = call.operands().get(call.operands().size() - 1);
      return switch (call.name()) {
        case "rate", "irate", "increase" -> ofRate(call, inner);
        case "count", "count_over_time" -> ofCount(call, inner);
        case "histogram_quantile" -> ofQuantile(call, inner);
        case "sum" -> ofDisks(call);
        case "avg" ->
            call.equals(whole)
                    && MetricKind.of(inner).isGauge()
                    && metric(inner).matches(".*(queue|_lag|backlog).*")
                ? ofBest(call, Direction.RISES, "max")
                : ofDisks(call);
        case "min" -> ofBest(call, Direction.RISES, "max");
        case "max" -> ofBest(call, Direction.FALLS, "min");
        default -> "";
      };
    }

    private String ofRate(Call call, PromqlExpression inner) {
      if (MetricKind.of(inner).isGauge()) {
        return "%s() is for counters, and is 0 while this gauge stays at a bad value; query the gauge itself, or its deriv()"
            .formatted(call.name());
      }
      return call.name().endsWith("rate")
              && metric(inner).contains("restarts")
              && !whole.has(Binary.class)
              && isHealthy(0.9)
          ? "rate() gives restarts a second, which never reach this limit; write increase()"
          : "";
    }

    /**
     * A count of series is right as a divisor, as the size of a group, and to test for presence.
     */
    private String ofCount(Call call, PromqlExpression inner) {
      PromqlExpression rated =
          whole instanceof Binary ratio && ratio.operator().matches("/|or")
              ? ratio.left().bare()
              : whole;
      MetricKind kind = MetricKind.of(inner);
      boolean isRatedElsewhere =
          siblings().anyMatch(other -> QueryFacts.of(other.text()).isSelectorOf(metric(inner)));
      boolean needsValues =
          kind == MetricKind.FLAG
              ? !isHealthy(0) && !isRatedElsewhere && !(isHealthy(1) && check.map().has("fold"))
              : isHealthy(1)
                  && isHealthy(0)
                  && (kind.isGauge() || Direction.of(inner) == Direction.RISES)
                  && !inner.has(Binary.class);
      return call.equals(rated) && needsValues
          ? "'%s' counts samples whatever their values are; write '%s'"
              .formatted(call.name(), call.name().replace("count", "sum"))
          : "";
    }

    private String ofQuantile(Call call, PromqlExpression inner) {
      if (metric(inner).matches("[^:]*_bucket") && !inner.has(Range.class)) {
        return "this is the quantile since the process started, which hardly moves; apply rate() to the buckets";
      }
      return call.operands().get(0).constant().orElse(1) < 0.5
              && Direction.of(call) == Direction.RISES
          ? "this quantile shows only the quickest requests; write 0.95 for the slowest 5 %"
          : "";
    }

    private String ofDisks(Call call) {
      boolean keepsDisks =
          call.grouping()
                  .filter(by ->
                      by.keyword().equalsIgnoreCase("by")
                          == by.labels().stream().anyMatch(ONE_DISK.asMatchPredicate()))
                  .isPresent()
              || check.check().voters().by().stream().anyMatch(ONE_DISK.asMatchPredicate());
      boolean hasSeveral =
          call.selectors().stream()
              .filter(one -> MetricKind.of(one) == MetricKind.DISK)
              .anyMatch(one ->
                  one.matchers().stream()
                      .noneMatch(matcher ->
                          matcher.isEquality() && ONE_DISK.matcher(matcher.label()).matches()));
      return hasSeveral && !keepsDisks && !call.has(Range.class)
          ? "'%s' lets an empty disk hide a full one; remove it, so that each disk is rated"
              .formatted(call.name())
          : "";
    }

    /** The latest of several times is usually meant, and so is the best of several replicas. */
    private String ofBest(Call call, Direction hidden, String other) {
      boolean isOfInstances =
          call.grouping()
                  .filter(by ->
                      !List.of("instance", "job").containsAll(by.labels())
                          || !by.keyword().equalsIgnoreCase("by"))
                  .isEmpty()
              && List.of("host", "instance").containsAll(check.check().voters().by());
      return isOfInstances
              && Direction.of(call) == hidden
              && !metric(call).matches("kube_.*|.*success.*")
          ? "'%s' lets the best series hide a fault of the others; write '%s'"
              .formatted(call.name(), other)
          : "";
    }

    private String ofSeries() {
      List<Selector> selectors = whole.selectors();
      if (selectors.size() == 1
          && metric(whole).matches("node_(filesystem_size|memory_MemTotal)_bytes")
          && !whole.uses("count", "count_over_time", "count_values")
          && !isHealthy(1)) {
        return "this is the capacity, which stays the same when it is used up; query what is available";
      }
      if (selectors.size() == 1
          && metric(whole).endsWith("_seconds_count")
          && check.map().text("unit").equals("seconds")) {
        return "_count is the number of requests, and not their duration; use 'durations'";
      }
      boolean hasOneCode =
          selectors.stream()
              .flatMap(one -> one.normalizedMatchers().stream())
              .anyMatch(one -> one.matches("\\w*(code|status)=~?.500."));
      return hasOneCode
              && metric(whole).contains("http")
              && siblings()
                  .noneMatch(other ->
                      QueryFacts.of(other.text()).reads(metric(whole))
                          && QueryFacts.of(other.text()).matchers().stream()
                              .anyMatch(one -> one.value().startsWith("5")))
          ? "this misses the status codes 502, 503 and 504; write =~\"5..\""
          : "";
    }

    private String ofTime() {
      List<Selector> selectors = whole.selectors();
      if (QueryFacts.of(query).endsBefore(LONG_RANGE.minusSeconds(1))) {
        return "this rates only the past; remove the offset";
      }
      if (selectors.size() == 1
          && EVENTS.matcher(metric(whole)).matches()
          && !whole.has(Range.class)
          && !whole.uses("count")
          && !whole.has(Binary.class)
          && !isHealthy(0)
          && isHealthy(Double.MAX_VALUE)) {
        return "a counter keeps its value when the work stops; apply rate(), or use 'steady'";
      }
      boolean isMean =
          whole.uses("rate", "avg_over_time")
              && metric(whole).matches(".*(request|queue).*|up|probe_success");
      return isMean
              && isLong(query)
              && siblings()
                  .map(Query::text)
                  .filter(other -> QueryFacts.of(other).reads(metric(whole)))
                  .allMatch(Value::isLong)
          ? "a mean over an hour or more hides the start of an outage; use a range such as [5m], here or in a second check"
          : "";
    }

    private static boolean isLong(String query) {
      List<Duration> ranges = QueryFacts.of(query).ranges();
      return !ranges.isEmpty() && ranges.stream().allMatch(one -> one.compareTo(LONG_RANGE) >= 0);
    }

    private Stream<Query> siblings() {
      return check.component().checks().stream()
          .filter(other -> !other.id().equals(check.check().id()))
          .flatMap(other -> other.queries().stream());
    }

    private boolean isHealthy(double value) {
      return bands.rating(value).filter(Rating::isHealthy).isPresent();
    }

    private static String metric(PromqlExpression part) {
      return part.selectors().stream().findFirst().flatMap(Selector::name).orElse("");
    }
  }
}
