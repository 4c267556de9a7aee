package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.samples.cli.replay.Comparison.Ours;
import dev.panopticon.samples.cli.replay.Comparison.Outcome;
import dev.panopticon.samples.cli.replay.Comparison.Theirs;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Prints a comparison, beginning with the critical alerts that we would have missed. */
final class ComparisonText {
  private static final int MAX_LINES = 10;
  private static final int MAX_NAMES = 4;

  private final Comparison comparison;
  private final List<String> lines = new ArrayList<>();

  private ComparisonText(Comparison comparison) {
    this.comparison = comparison;
  }

  static String print(Comparison comparison) {
    ComparisonText text = new ComparisonText(comparison);
    comparison
        .failure()
        .ifPresent(cause ->
            text.lines.add(
                "Your own alerts could not all be read (%s), so it is unknown how many Panopticon would have missed."
                    .formatted(cause)));
    if (!comparison.alerts().isEmpty()) {
      text.missed();
      text.incidents();
      text.others();
    } else if (comparison.failure().isEmpty()) {
      text.lines.add(
          "ALERTS and GRAFANA_ALERTS have none of your own alerts in this period, so nothing was compared.");
    }
    return text.lines.stream().map(line -> Text.visible(line) + "\n").collect(Collectors.joining());
  }

  private void missed() {
    long critical = alerts(Theirs::isComparedPage).size();
    List<Theirs> missed = alerts(Theirs::isMissed);
    List<Theirs> unknown =
        alerts(one -> one.alert().isCritical() && one.outcome() == Outcome.UNKNOWN_SUBJECT);
    if (!missed.isEmpty()) {
      lines.add(
          "Panopticon would have missed %s of your %s:"
              .formatted(missed.size(), Text.count(critical, "critical alert")));
      byRule(missed).forEach(line -> lines.add("  " + line));
      lines.add(
          "Keep these rules and their routes in Alertmanager, or convert them with 'panopticon import FILE'.");
    } else if (comparison.failure().isEmpty()) {
      lines.add(
          critical == 0
              ? "None of your critical alerts %s in this period."
                  .formatted(
                      alerts(one -> one.alert().isCritical()).isEmpty()
                          ? "fired"
                          : "began or ended")
              : "Panopticon would have paged for %s of your %s."
                  .formatted(critical - unknown.size(), Text.count(critical, "critical alert")));
    }
    section("Critical alerts that could not be compared, so keep them:", byRule(unknown));
  }

  private void incidents() {
    section(
        "Incidents that cover alerts of yours:", incidentLines(one -> !one.covered().isEmpty()));
    section("Only Panopticon raised:", incidentLines(Ours::isOnlyOurs));
    section(
        "Incidents that could not be compared:",
        incidentLines(one -> one.covered().isEmpty() && !one.isOnlyOurs()));
  }

  private void others() {
    summary(
        "Your other alerts without a matching incident: ",
        one ->
            !one.alert().isCritical()
                && (one.outcome() == Outcome.NOT_RAISED
                    || one.outcome() == Outcome.UNKNOWN_SUBJECT));
    summary(
        "Firing all the time, and not compared: ", one -> one.outcome() == Outcome.ALWAYS_FIRING);
  }

  private void summary(String heading, Predicate<Theirs> filter) {
    List<TeamAlert> alerts = alerts(filter).stream().map(Theirs::alert).toList();
    if (!alerts.isEmpty()) {
      lines.add(heading + names(alerts) + ".");
    }
  }

  private void section(String heading, List<String> items) {
    if (!items.isEmpty()) {
      lines.add(heading);
      Text.limit(items, MAX_LINES).forEach(item -> lines.add("  " + item));
    }
  }

  private List<Theirs> alerts(Predicate<Theirs> filter) {
    return comparison.alerts().stream().filter(filter).toList();
  }

  private static List<String> byRule(List<Theirs> alerts) {
    return alerts.stream()
        .collect(
            Collectors.groupingBy(
                one -> Map.entry(one.alert().name(), one.outcome()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(ComparisonText::ruleLine)
        .toList();
  }

  private static String ruleLine(List<Theirs> alerts) {
    Theirs first = alerts.get(0);
    List<String> subjects =
        alerts.stream()
            .flatMap(one -> one.subject().filter(AlertSubject::isCertain).stream())
            .map(AlertSubject::name)
            .distinct()
            .toList();
    List<String> open =
        alerts.stream().flatMap(one -> one.openPages().stream()).distinct().toList();
    String pages = "pages were open for " + Text.list(open, MAX_NAMES);
    String reason =
        switch (first.outcome()) {
          case ONLY_WARNED -> "only a warning";
          case PAGED_LATE ->
              "paged more than " + Durations.print(Comparison.MAX_PAGE_DELAY) + " later";
          case UNKNOWN_SUBJECT -> "no label names its subject; " + pages;
          default -> open.isEmpty() ? "no page at that time" : "no matching incident; " + pages;
        };
    return "%s %s%s%s: %s"
        .formatted(
            first.alert().from().truncatedTo(ChronoUnit.SECONDS),
            first.alert().name(),
            subjects.isEmpty() ? "" : " (" + Text.list(subjects, MAX_NAMES) + ")",
            alerts.size() == 1 ? "" : ", " + alerts.size() + " times",
            reason);
  }

  /** Pages come first, because a long list is cut. */
  private List<String> incidentLines(Predicate<Ours> filter) {
    return comparison.incidents().stream()
        .filter(filter)
        .sorted(Comparator.comparing(one -> one.incident().pagedAt().isEmpty()))
        .map(ComparisonText::incidentLine)
        .toList();
  }

  private static String incidentLine(Ours ours) {
    ReplayedIncident incident = ours.incident();
    return "%s %s (%s)%s%s"
        .formatted(
            incident.from().truncatedTo(ChronoUnit.SECONDS),
            incident.cause(),
            incident.pagedAt().isPresent() ? "page" : "warning",
            ours.covered().isEmpty() ? "" : ": " + names(ours.covered()),
            ours.lead().map(ComparisonText::whoWasFirst).orElse(""));
  }

  private static String whoWasFirst(Duration lead) {
    return lead.isZero()
        ? "; in the same step"
        : "; %s was first by %s"
            .formatted(lead.isNegative() ? "yours" : "Panopticon", Durations.print(lead.abs()));
  }

  private static String names(List<TeamAlert> alerts) {
    return Text.list(alerts.stream().map(TeamAlert::name).distinct().toList(), MAX_NAMES);
  }
}
