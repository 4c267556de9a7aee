package dev.panopticon.rules.trial;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.SampleTextException;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The source in which a test discovers the members of families: its samples before any change, and
 * the answers that it gives to computed queries.
 *
 * @param answers the answers that the test gives, and then those of its file
 * @param written the queries that {@code where} limits, by their text with its matchers
 * @param used collects the texts of the queries whose answers were used
 */
record MemberSource(
    SampleSource samples, List<Node> answers, Map<String, WrittenQuery> written, Set<String> used)
    implements SampleSource {
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Snapshot snapshot = samples.fetch(queries);
    Map<Query, Answer> all = new LinkedHashMap<>(snapshot.answers());
    all.replaceAll((query, answer) ->
        answer instanceof Answer.Failed || Queries.plain(query).isEmpty()
            ? given(query).orElse(answer)
            : answer);
    return snapshot.with(all);
  }

  private Optional<Answer> given(Query query) {
    WrittenQuery limited =
        written.getOrDefault(query.text(), new WrittenQuery(query.text(), List.of()));
    for (Node node : answers) {
      if (node instanceof Mapping map
          && map.get(limited.text()).or(() -> map.get(query.text())).orElse(null)
              instanceof Scalar text) {
        used.addAll(List.of(limited.text(), query.text()));
        try {
          return Optional.of(
              Answer.of(
                  SampleText.parse(text.text()).stream()
                      .filter(sample -> limited.mayHave(sample.labels()))
                      .toList()));
        } catch (SampleTextException bad) {
          return Optional.of(Answer.failed("the samples cannot be read: " + bad.getMessage()));
        }
      }
    }
    return Optional.empty();
  }
}
