package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds the jobs whose instances push so rarely that they count as lost between two pushes. */
final class RarePushes {
  /** The series that have had several samples, but never two within the limit. */
  private static final String RARE =
      "(max_over_time(count_over_time(%1$s[3m])[1h:1m]) == 1 and count_over_time(%1$s[1h]) > 1)";

  private RarePushes() {}

  /** Returns a warning for each such job. */
  static List<String> warnings(ServerQueries server, Collection<Job> all) throws RefusalException {
    List<Job> jobs = all.stream().filter(job -> job.pushes() && !job.usesGateway()).toList();
    if (jobs.isEmpty()) {
      return List.of();
    }
    Map<String, List<Sample>> answers =
        server.askAll(jobs.stream().map(RarePushes::query).toList());
    return jobs.stream()
        .filter(job -> !answers.getOrDefault(query(job), List.of()).isEmpty())
        .map(job ->
            job.title()
                + " pushes too rarely: an instance counts as lost after 3 minutes without a sample, so push every minute")
        .toList();
  }

  private static String query(Job job) {
    return "count(%s)".formatted(Selectors.wrapEach(job.series(), RARE));
  }
}
