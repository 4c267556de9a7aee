package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LabelCondition;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/** Finds limits and status codes with which a request check would miss an outage. */
final class RequestLint implements CheckLint {

  /** A healthy share from here on is that of the requests that succeed, or 1 for 1 %. */
  private static final double MAX_SHARE = 0.8;

  /** A number without a unit from here on is more likely a percentage, or milliseconds. */
  private static final double MAX_BARE_SHARE = 0.5;

  private static final double MAX_BARE_SECONDS = 50;

  /** Many outages are over before a hold time of this length ends. */
  private static final Duration MAX_HOLD = Duration.ofMinutes(30);

  @Override
  public void inspect(LintedCheck check) {
    check.check().requests().map(RatedRequests::rule).ifPresent(rule -> limits(check, rule));
    check.loaded().guard().ifPresent(guard -> failures(check, guard));
  }

  private static void limits(LintedCheck check, TrafficRule rule) {
    options(check, rule);
    double healthy = rule.limits().healthy();
    OptionalDouble warning = rule.limits().warning();
    if (hasWrongUnit(check, rule, "healthy", healthy)
        || warning.isEmpty()
        || hasWrongUnit(check, rule, "warning", warning.getAsDouble())) {
      return;
    }
    if (healthy > warning.getAsDouble()) {
      Place place = check.origin("healthy");
      check.report(
          Code.UNREACHABLE_BAND,
          ShippedPacks.contain(place) ? check.origin("warning") : place,
          "the healthy limit (%s) is beyond that for a warning (%s), which therefore has no effect; the healthy limit must be the lower one"
              .formatted(rule.requirement(healthy), rule.requirement(warning.getAsDouble())));
    }
  }

  private static void options(LintedCheck check, TrafficRule rule) {
    if (rule instanceof LatencyRule latency && latency.outliers() >= MAX_BARE_SHARE) {
      check.report(
          Code.WRONG_UNIT,
          check.origin("outliers"),
          "'outliers' is the share of the requests that may take any time, and no quantile; write one such as 2%");
    }
    if (rule instanceof LatencyRule
        && !check.origin("healthy").source().equals(check.place("healthy").source())
        && check.check().queries().stream().anyMatch(one -> Queries.isUnnamed(one.text()))) {
      check.report(
          Code.UNUSED_PARAMETER,
          check.origin("healthy"),
          "this limit has no effect, because no durations are measured; name a histogram in 'service_durations'");
    }
    if (rule instanceof FailureRule
        && isHeldLong(check.loaded())
        && !ShippedPacks.contain(check.origin("for"))
        && check.owner().checks().stream()
            .filter(one -> one.guard().isPresent())
            .allMatch(RequestLint::isHeldLong)) {
      check.report(
          Code.UNCOUNTED_FAILURES,
          check.origin("for"),
          "all requests can fail for %s before this is reported; shorten 'for', or add a quicker check"
              .formatted(Durations.print(check.check().holdTimes().worse())));
    }
  }

  private static boolean isHeldLong(LoadedCheck check) {
    return check.check().holdTimes().worse().compareTo(MAX_HOLD) >= 0;
  }

  /** An HTTP status code is a number, so a word such as "error" does not stand for one. */
  private static boolean hasOnlyWords(FailedSeries series) {
    return !series.selections().isEmpty()
        && series.selections().stream()
            .allMatch(one ->
                one.counter().matches("(?s)\\w*http.*")
                    && one.conditions().stream()
                        .anyMatch(condition ->
                            condition.label().matches("code|(http.*)?status_code")
                                && !condition.words().isEmpty()));
  }

  private static boolean hasWrongUnit(
      LintedCheck check, TrafficRule rule, String key, double limit) {
    Place place = check.origin(key);
    if (ShippedPacks.contain(place)) {
      return false;
    }
    String written =
        place
            .source()
            .line(place.line())
            .codePoints()
            .skip(Math.max(0, place.column() - 1))
            .limit(place.length())
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    boolean isBare = written.matches("[\"']?[0-9.]+");
    String number = SampleText.number(limit);
    String advice = "";
    if (rule instanceof FailureRule) {
      boolean isHealthy = key.equals("healthy");
      if (isBare && (limit == 1 || (isHealthy && limit >= MAX_BARE_SHARE))) {
        advice = "write the unit, as in %s%%".formatted(number);
      } else if (isHealthy && limit >= MAX_SHARE) {
        advice = "write the share that may fail, such as 1%";
      }
    } else if (rule instanceof LatencyRule && limit >= MAX_BARE_SECONDS) {
      // The text of a parameter from the application is not known here.
      if (isBare || (written.isEmpty() && limit >= 2 * MAX_BARE_SECONDS)) {
        advice = "write the unit, as in %sms".formatted(number);
      } else if (written.matches(
          check.map().text("durations").contains("http") ? "[0-9]+ ?m" : "[0-9]{3,} ?m")) {
        advice = "m means minutes, so write %ss".formatted(written);
      }
    }
    if (advice.isEmpty()) {
      return false;
    }
    check.report(
        Code.WRONG_UNIT,
        place,
        "this limit means %s; %s".formatted(rule.requirement(limit), advice));
    return true;
  }

  private static void failures(LintedCheck check, FailureGuard guard) {
    Place place = check.place("failed");
    if (guard.impossibility().isPresent()) {
      check.report(
          Code.UNCOUNTED_FAILURES,
          place,
          "the check is unknown, because " + guard.impossibility().get());
      return;
    }
    if (ShippedPacks.contain(place)) {
      return;
    }
    List<FailedSeries> all =
        check.owner().checks().stream()
            .flatMap(one -> one.guard().stream())
            .map(FailureGuard::series)
            .toList();
    List<String> missed =
        LabelCondition.SERVER_ERRORS.stream()
            .filter(code ->
                all.stream().noneMatch(series -> series.mayInclude(code) && !hasOnlyWords(series)))
            .sorted()
            .toList();
    // One or two codes may be left out on purpose.
    if (missed.size() > 2) {
      check.report(
          Code.UNCOUNTED_FAILURES,
          place,
          "no check of this component counts the status codes %s as failed; write 5xx"
              .formatted(Text.and(missed)));
    }
  }
}
