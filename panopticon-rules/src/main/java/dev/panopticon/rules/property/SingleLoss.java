package dev.panopticon.rules.property;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.List;

/** The property that the loss of any one node leaves at most a warning. */
final class SingleLoss {

  private SingleLoss() {}

  static void check(Recording recording, List<String> components) {
    if (recording.hosts().isEmpty()) {
      throw new IllegalArgumentException(
          "the recording has no node to lose: no sample has the label '%s'"
              .formatted(recording.cluster().hostLabel()));
    }
    ClusterStatus healthy = recording.cluster().evaluate(recording.snapshot());
    for (String host : recording.hosts()) {
      // The targets of a lost node either leave service discovery, or stay and are down.
      ClusterStatus gone = healthy.whatIf(WhatIf.without(host));
      for (ClusterStatus status : List.of(gone, gone.whatIf(down(recording, host)))) {
        if (components.isEmpty()) {
          require("the cluster", status.rating(), host, status);
        }
        components.stream()
            .flatMap(id -> Recording.members(recording.cluster(), id).stream())
            .forEach(id -> require(id, status.ratingOf(id), host, status));
      }
    }
  }

  private static Change[] down(Recording recording, String host) {
    return Answers.samples(recording.snapshot(), recording.cluster().queries())
        .map(Sample::labels)
        .filter(labels ->
            labels.metric().equals("up")
                && Voters.host(labels, recording.cluster().hostLabel()).equals(host))
        .distinct()
        .map(labels -> WhatIf.with(Sample.of(labels, 0)))
        .toArray(Change[]::new);
  }

  private static void require(String subject, Rating rating, String host, ClusterStatus status) {
    if (rating.isWorseThan(Rating.WARNING)) {
      throw new AssertionError(
          """
          falsified: %s survives the loss of any one node
          without %s, it is %s

          its explanation:
          %s\
          """
              .formatted(subject, host, rating.word(), status.explain()));
    }
  }
}
