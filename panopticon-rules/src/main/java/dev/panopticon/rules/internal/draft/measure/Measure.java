package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks for the numbers that the parts of a draft need. */
public final class Measure {

  private Measure() {}

  /** Returns a draft with the numbers of instances, the windows, and the limits of batch jobs. */
  public static Draft numbers(ServerQueries server, Draft draft) throws RefusalException {
    Draft timed =
        ProbeIntervals.measure(server, ShortWindows.measure(server, Sizes.measure(server, draft)));
    return EndedServices.add(server, GatewayLimits.add(server, BatchLimits.add(server, timed)));
  }

  /**
   * Returns the id of one busy service from each group that has any. A day is expensive to read, so
   * the search ends there.
   */
  public static Set<String> busy(ServerQueries server, Site site, List<List<Part>> groups) {
    return groups.stream()
        .flatMap(group ->
            group.stream().filter(one -> isBusy(server, site, one.job())).findFirst().stream())
        .map(Part::id)
        .collect(Collectors.toSet());
  }

  /** Returns whether a job has requests, and is not known to get under one in ten seconds. */
  private static boolean isBusy(ServerQueries server, Site site, Job job) {
    String query = "(avg_over_time(sum(rate(%1$s[5m]))[1d:10m]) or sum(rate(%1$s[5m]))) < 0.1";
    return site.hasRequests(job)
        && site.applications()
            .counter(job)
            .map(one -> ParsedQuery.addMatchers(job.matchers(), query.formatted(one.selector())))
            .flatMap(server::tryToAsk)
            .orElse(List.of())
            .isEmpty();
  }

  /** Returns whether the server says that a job has none of some metrics now. */
  public static boolean lacksAll(ServerQueries server, Job job, List<String> metrics) {
    List<String> queries =
        metrics.stream()
            .map(name -> ParsedQuery.addMatchers(job.matchers(), Names.selector(name)))
            .map("count(last_over_time(%s[5m]))"::formatted)
            .toList();
    return server.tryToAsk(queries).filter(List::isEmpty).isPresent();
  }
}
