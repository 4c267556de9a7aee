package dev.panopticon.core.internal.machine;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ends the series of replaced pods. Without a staleness marker, as after a restart of Prometheus or
 * behind some collectors, their last samples stay for five minutes and would vote beside the new
 * pod.
 */
public final class ReplacedPods {
  /**
   * The query for the targets that have missed more than two scrapes, while a new pod of their job
   * and namespace was scraped. The scrapes in five earlier minutes give the interval of each.
   */
  public static final String QUERY =
      ("group by (job, instance, pod) ((max by (job, namespace) (timestamp(%1$s) unless %1$s offset 5m)"
              + " - on (job, namespace) group_right () timestamp(%1$s))"
              + " * count_over_time(%1$s[5m] offset 5m) > 2.2 * 300)"
              // This follows from the rest, but lets a source skip it while no pod is new.
              + " and on () (%1$s unless %1$s offset 5m)")
          .formatted("up{pod!=\"\"}");

  private ReplacedPods() {}

  /** Returns a snapshot without the samples of the targets that its answer to the query lists. */
  public static Snapshot removeFrom(Snapshot snapshot, Query query) {
    if (!(snapshot.answer(query) instanceof Answer.Samples found) || found.samples().isEmpty()) {
      return snapshot;
    }
    Set<List<String>> replaced =
        found.samples().stream().map(ReplacedPods::target).collect(Collectors.toSet());
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((any, answer) ->
        answer instanceof Answer.Samples all
            ? all.with(
                all.samples().stream().filter(one -> !replaced.contains(target(one))).toList())
            : answer);
    return snapshot.with(answers);
  }

  private static List<String> target(Sample sample) {
    Labels labels = sample.labels();
    return List.of(labels.value("job"), labels.value("instance"), labels.value("pod"));
  }
}
