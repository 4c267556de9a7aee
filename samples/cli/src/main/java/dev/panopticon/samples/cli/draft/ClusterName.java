package dev.panopticon.samples.cli.draft;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the id of a cluster whose folder does not name it. */
final class ClusterName {
  private static final String LABEL = "cluster";
  private static final Query VALUES = Query.of("group by (cluster) (up{cluster!=\"\"})");

  private ClusterName() {}

  /**
   * Returns the label {@code cluster} of the targets if there is only one, or else a generic name.
   *
   * @param where the labels that select the series of the cluster
   */
  static String of(SampleSource source, Map<String, String> where, Map<String, String> env) {
    return Optional.ofNullable(where.get(LABEL))
        .or(() -> where.isEmpty() ? onlyValue(source) : Optional.empty())
        .filter(name -> name.matches("[A-Za-z][\\w.-]{0,62}"))
        .orElse(env.containsKey("KUBERNETES_SERVICE_HOST") ? "kubernetes" : LABEL);
  }

  private static Optional<String> onlyValue(SampleSource source) {
    if (!(source.probe(VALUES) instanceof Answer.Samples found)) {
      return Optional.empty();
    }
    List<String> names =
        found.samples().stream().map(one -> one.labels().value(LABEL)).distinct().toList();
    return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
  }
}
