package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.List;

/** Shows what queries gave, because the author of a test with series has not written it down. */
final class QueryResults {
  private static final int MAX_QUERIES = 8;
  private static final int MAX_SAMPLES = 5;

  private QueryResults() {}

  /** Returns a mismatch with the results of the queries of the checks that it is about. */
  static Mismatch addTo(Mismatch mismatch, Cluster cluster, Snapshot snapshot) {
    String[] path = mismatch.path().split("/", 3);
    List<Check> checks =
        cluster.components().stream()
            .filter(one -> path[0].equals(Expectation.CLUSTER) || one.id().equals(path[0]))
            .flatMap(component -> component.checks().stream())
            .filter(check -> path.length == 1 || check.id().equals(path[1]))
            .toList();
    List<String> results =
        checks.stream()
            .flatMap(check -> check.queries().stream())
            .distinct()
            .map(query -> result(query, snapshot.answer(query)))
            .toList();
    List<String> lines = new ArrayList<>(List.of(mismatch.why().strip()));
    lines.addAll(Text.limit(results, MAX_QUERIES));
    return new Mismatch(
        mismatch.step(),
        mismatch.path(),
        mismatch.expected(),
        mismatch.actual(),
        String.join("\n", lines));
  }

  private static String result(Query query, Answer answer) {
    if (answer instanceof Answer.Failed failed) {
      return "%s failed: %s".formatted(query, failed.cause());
    }
    List<String> samples =
        ((Answer.Samples) answer).samples().stream().map(Sample::toString).toList();
    return samples.isEmpty()
        ? query + " gave no samples"
        : query + " gave\n  " + String.join("\n  ", Text.limit(samples, MAX_SAMPLES));
  }
}
