package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The failures behind an alert, as its annotations name them. They let another process take it
 * over.
 *
 * @param checks the rating of each check
 * @param targets the addresses, backends or machines of those checks that tell them apart
 */
record AlertEvidence(Map<String, Rating> checks, Map<String, List<String>> targets) {

  static final AlertEvidence NONE = new AlertEvidence(Map.of(), Map.of());

  static AlertEvidence of(List<Failure> failures) {
    Map<String, Rating> checks = new TreeMap<>();
    Map<String, List<String>> targets = new TreeMap<>();
    for (Failure failure : failures) {
      Failure.Place place = failure.place();
      checks.merge(place.check(), failure.severity(), Rating::worst);
      if (!place.target().isEmpty()) {
        targets.computeIfAbsent(place.check(), first -> new ArrayList<>()).add(place.target());
      }
    }
    checks.remove("");
    targets.remove("");
    return new AlertEvidence(checks, targets);
  }

  /** Returns the checks, such as {@code disk is warning, up is critical}. */
  String checksText() {
    return new TreeMap<>(checks)
        .entrySet().stream()
            .map(check -> check.getKey() + " is " + check.getValue().word())
            .collect(Collectors.joining(", "));
  }

  /** Returns a line for each target, such as {@code reachable: https://example.org}. */
  String targetsText() {
    return targets.entrySet().stream()
        .flatMap(check ->
            check.getValue().stream().map(target -> check.getKey() + ": " + Text.visible(target)))
        .collect(Collectors.joining("\n"));
  }

  /** Parses the two texts, and ignores anything else in them. */
  static AlertEvidence parse(String checksText, String targetsText) {
    Map<String, Rating> checks = new TreeMap<>();
    for (String part : checksText.split(", ", -1)) {
      for (Rating rating : List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL)) {
        String end = " is " + rating.word();
        if (part.endsWith(end)) {
          checks.put(part.substring(0, part.length() - end.length()), rating);
        }
      }
    }
    Map<String, List<String>> targets = new TreeMap<>();
    targetsText
        .lines()
        .map(line -> line.split(": ", 2))
        .filter(parts -> parts.length == 2)
        .forEach(
            parts -> targets.computeIfAbsent(parts[0], first -> new ArrayList<>()).add(parts[1]));
    return new AlertEvidence(checks, targets);
  }

  boolean has(CheckStatus check) {
    return checks.containsKey(check.check().id());
  }
}
