package dev.panopticon.rules.trial;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The expectations of a recorded test: the first and the last step of each fault, and the healthy
 * steps around them. Only steps count at which the test and the replay agree, because a test has
 * less history, and its samples are moved to whole intervals.
 */
final class RecordedSteps {
  private final PastRatings past;
  private final NavigableMap<Instant, Map<String, Rating>> expected = new TreeMap<>();
  private final List<String> differences = new ArrayList<>();

  /** A component at one step of the test. */
  private record Step(Instant at, ComponentStatus status) {}

  /**
   * Compares a test with the replay.
   *
   * @param statuses those of the test, in the period that it is for
   */
  RecordedSteps(List<ClusterStatus> statuses, List<String> components, PastRatings past) {
    this.past = past;
    for (String id : components) {
      add(
          id,
          statuses.stream()
              .map(status -> new Step(status.at(), status.component(id).orElseThrow()))
              .toList());
    }
  }

  /** Returns the expected rating of each path, by the time of its step. */
  NavigableMap<Instant, Map<String, Rating>> expected() {
    return expected;
  }

  /** Returns a sentence for each component whose worst rating the test does not have. */
  List<String> differences() {
    return differences;
  }

  private void add(String id, List<Step> all) {
    List<Step> agreed =
        all.stream().filter(step -> own(step) == real(step, step.at(), step.at())).toList();
    for (int i = 0; i < agreed.size(); i++) {
      Rating rating = agreed.get(i).status().rating();
      boolean begins = i == 0 || agreed.get(i - 1).status().rating() != rating;
      boolean ends = i == agreed.size() - 1 || agreed.get(i + 1).status().rating() != rating;
      if (ends || (begins && !rating.isHealthy())) {
        expect(id, agreed.get(i), begins);
      }
    }
    Rating real = real(all.get(0), all.get(0).at(), all.get(all.size() - 1).at());
    if (agreed.stream().noneMatch(step -> own(step) == real)) {
      differences.add(
          "%s was %s, but its copied series do not show that, so the test does not expect it"
              .formatted(id, real.word()));
    }
  }

  /** If several checks begin a fault together, the component would not show the loss of one. */
  private void expect(String id, Step step, boolean begins) {
    Map<String, Rating> ratings = expected.computeIfAbsent(step.at(), at -> new LinkedHashMap<>());
    ratings.put(id, step.status().rating());
    List<CheckStatus> worst =
        step.status().checks().stream().filter(check -> check.rating() == own(step)).toList();
    boolean isByOthers = worst.size() > 1 || isDependentOnFault(step);
    if (begins && !own(step).isHealthy() && isByOthers) {
      worst.forEach(check -> ratings.put(id + "/" + check.check().id(), check.rating()));
    }
  }

  private static boolean isDependentOnFault(Step step) {
    return !step.status().explainedBy().isEmpty();
  }

  private static Rating own(Step step) {
    return step.status().checks().stream()
        .map(CheckStatus::rating)
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  private Rating real(Step step, Instant from, Instant to) {
    String id = step.status().component().id();
    return step.status().checks().stream()
        .map(check -> past.worst(id, check.check().id(), from, to))
        .reduce(Rating.HEALTHY, Rating::worst);
  }
}
