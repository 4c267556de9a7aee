package dev.panopticon.rules.property;

import static dev.panopticon.rules.property.TrafficFault.query;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.probe.Selectors;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes the changed requests of a component as a rule test states them, such as {@code 50 %
 * fail}.
 */
record IncidentTraffic(Incident incident, Component component) {
  private static final Window RECENT = Window.recent(Duration.ZERO);

  /** Returns the queries that the statements answer. */
  List<Query> queries() {
    return checks()
        .flatMap(check -> check.question().inputs().stream())
        .filter(input -> TrafficFault.isCount(input.name()))
        .flatMap(input -> input.alternatives().stream())
        .toList();
  }

  /** Returns the entries of {@code traffic}, or none if they cannot express the changes. */
  Map<String, String> statements() {
    if (hasTargetDown()) {
      return Map.of();
    }
    if (checks().anyMatch(check -> isChanged(check, RECENT.name(Window.REQUESTS)))) {
      return rate();
    }
    Map<List<String>, List<Check>> byCounter = new LinkedHashMap<>();
    for (Check check :
        checks().filter(one -> isChanged(one, RECENT.name(measured(one)))).toList()) {
      if (!isChanged(check, Window.MEDIUM.name(measured(check)))) {
        return Map.of(); // a property has changed a single count
      }
      String query = query(check, RECENT.name(measured(check))).orElseThrow().text();
      byCounter.computeIfAbsent(Selectors.in(query), first -> new ArrayList<>()).add(check);
    }
    Map<String, String> statements = new LinkedHashMap<>();
    for (List<Check> sharing : byCounter.values()) {
      // A fault of one route looks evenly spread to the check by instance, and the other way round.
      List<Check> uneven =
          sharing.stream().filter(one -> Set.copyOf(facts(one).values()).size() > 1).toList();
      if (uneven.stream().map(this::facts).distinct().count() > 1) {
        return Map.of();
      }
      Check check = (uneven.isEmpty() ? sharing : uneven).get(0);
      facts(check)
          .forEach((labels, fact) ->
              statements.put(path(check) + (uneven.isEmpty() ? "" : labels), fact));
    }
    return statements;
  }

  /** A test gives no requests to such a target, but the incident keeps those of the recording. */
  private boolean hasTargetDown() {
    return component.checks().stream()
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> IncidentDraft.samples(incident.snapshot(), query).stream())
        .anyMatch(sample -> sample.labels().metric().equals("up") && sample.value() == 0);
  }

  /** Describes a change of all requests, if none of them fail and their durations stay the same. */
  private Map<String, String> rate() {
    String requests = RECENT.name(Window.REQUESTS);
    Check steady =
        checks()
            .filter(one -> rule(one) instanceof SteadyRule && isChanged(one, requests))
            .findFirst()
            .orElse(null);
    boolean isOnlyChange =
        checks()
                .allMatch(one ->
                    !isChanged(one, RECENT.name(measured(one)))
                        || sum(one, RECENT.name(measured(one))) == 0)
            && checks()
                .filter(one -> isChanged(one, requests))
                .allMatch(one -> Set.copyOf(values(one, requests).values()).size() == 1);
    if (steady == null || !isOnlyChange) {
      return Map.of();
    }
    double rate = sum(steady, requests) / rule(steady).window().toSeconds();
    return Map.of(
        path(steady),
        "%s, %s a second earlier"
            .formatted(
                rate == 0 ? "none" : number(rate) + " a second",
                number(sum(steady, SteadyRule.USUAL))));
  }

  /** Returns the share of failures or the duration for each series that has requests. */
  private Map<Labels, String> facts(Check check) {
    Map<Labels, Double> measured = values(check, RECENT.name(measured(check)));
    Map<Labels, String> facts = new LinkedHashMap<>();
    values(check, RECENT.name(Window.REQUESTS))
        .forEach((labels, requests) -> {
          if (requests > 0) {
            double each = measured.getOrDefault(labels, 0.0) / requests;
            facts.put(
                labels,
                rule(check) instanceof FailureRule
                    ? number(100 * each) + " % fail"
                    : number(each) + " s each");
          }
        });
    return facts;
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value)
        .setScale(6, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }

  private String path(Check check) {
    return component.id() + "/" + check.id();
  }

  private Stream<Check> checks() {
    return component.checks().stream().filter(check -> TrafficFault.rule(check).isPresent());
  }

  private static TrafficRule rule(Check check) {
    return TrafficFault.rule(check).orElseThrow();
  }

  private static String measured(Check check) {
    return rule(check) instanceof FailureRule ? Window.FAILED : Window.SECONDS;
  }

  private boolean isChanged(Check check, String input) {
    return query(check, input).filter(incident.computed()::containsKey).isPresent();
  }

  private double sum(Check check, String input) {
    return values(check, input).values().stream().mapToDouble(value -> value).sum();
  }

  private Map<Labels, Double> values(Check check, String input) {
    Map<Labels, Double> values = new LinkedHashMap<>();
    query(check, input).stream()
        .flatMap(query -> IncidentDraft.samples(incident.snapshot(), query).stream())
        .forEach(
            sample -> values.put(sample.labels().without(List.of(Labels.NAME)), sample.value()));
    return values;
  }
}
