package dev.panopticon.samples.cli.draft;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers from an earlier snapshot if that has all queries of a fetch. The command discovers and
 * rates the same site for its draft, for the final file and for an existing one, and the server
 * need only answer once.
 */
final class RememberingSource implements SampleSource {
  private final SampleSource server;
  private final List<Snapshot> snapshots = new ArrayList<>();

  RememberingSource(SampleSource server) {
    this.server = server;
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return remembered(queries, server);
  }

  @Override
  public Snapshot search(Collection<Query> queries) {
    return remembered(queries, server::search);
  }

  private synchronized Snapshot remembered(Collection<Query> queries, SampleSource ask) {
    for (Snapshot earlier : snapshots) {
      if (queries.stream().map(earlier::answer).allMatch(RememberingSource::isComplete)) {
        Map<Query, Answer> answers = new LinkedHashMap<>();
        queries.forEach(query -> answers.put(query, earlier.answer(query)));
        return earlier.with(answers);
      }
    }
    Snapshot fetched = ask.fetch(queries);
    snapshots.add(fetched);
    return fetched;
  }

  private static boolean isComplete(Answer answer) {
    return answer instanceof Answer.Samples all
        ? !all.isPartial()
        : ((Answer.Failed) answer).trouble() == Answer.Trouble.NO_DATA;
  }
}
