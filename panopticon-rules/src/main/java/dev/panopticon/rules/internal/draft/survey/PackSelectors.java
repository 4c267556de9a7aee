package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.OtherSigns;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.OtherJobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks a server which instances have the metrics by which packs are chosen. */
final class PackSelectors {
  /** In this form, the source also reads native histograms and OpenTelemetry's dotted names. */
  private static final String NOW = "last_over_time(%s[5m])";

  private static final String LAST_DAY = "last_over_time(%s[1d])";

  /** The present comes first, because a whole day is expensive to read. */
  private static final List<String> ABOVE_ZERO = List.of("%s > 0", "max_over_time(%s[1d]) > 0");

  private static final String FOUND = "found";

  /** The length from which a query takes no further selectors. The source may expand each one. */
  private static final int FULL_LENGTH = 4000;

  /**
   * An instance that has series of a selector.
   *
   * @param selector one selector, or several joined by {@code or}
   * @param labels the job and the instance
   */
  record Found(String selector, Labels labels) {
    String job() {
      return labels.value("job");
    }

    private List<String> inJob() {
      return List.of(selector, job());
    }
  }

  private final ServerQueries server;
  private final Catalogue catalogue;
  private final List<String> selectors;

  PackSelectors(ServerQueries server, Catalogue catalogue) {
    this.server = server;
    this.catalogue = catalogue;
    this.selectors = catalogue.selectors();
  }

  List<Found> now() throws RefusalException {
    List<Found> found =
        ask(selectors.stream().map(selector -> count(selector, selector, NOW)).toList());
    Set<String> collected = found.stream().map(Found::selector).collect(Collectors.toSet());
    OtherSigns signs = new OtherSigns(catalogue, collected);
    for (Map<String, String> queries : List.of(signs.distinctive(), signs.shared())) {
      Set<Labels> known = found.stream().map(Found::labels).collect(Collectors.toSet());
      List<String> parts = new ArrayList<>();
      queries.forEach((selector, query) -> parts.add(count(selector, query)));
      List<Found> hints = ask(parts).stream().filter(one -> !known.contains(one.labels())).toList();
      found.addAll(inUse(hints, queries));
    }
    return found;
  }

  /**
   * Leaves out the jobs in which all metrics of a system have been zero for a day. A program may
   * export those of a feature that it does not use, as a Docker engine does outside a swarm. One
   * instance speaks for its whole job, because followers and workers often have only zeros.
   *
   * @param queries the query with which each selector was found
   */
  private List<Found> inUse(List<Found> hints, Map<String, String> queries)
      throws RefusalException {
    List<Found> unproved = new ArrayList<>(hints);
    for (String test : ABOVE_ZERO) {
      List<String> parts =
          unproved.stream()
              .map(Found::selector)
              .distinct()
              .map(selector -> count(selector, queries.getOrDefault(selector, selector), test))
              .toList();
      Set<List<String>> proved = ask(parts).stream().map(Found::inJob).collect(Collectors.toSet());
      unproved.removeIf(one -> proved.contains(one.inJob()));
    }
    return hints.stream().filter(Predicate.not(Set.copyOf(unproved)::contains)).toList();
  }

  /**
   * Returns the metrics of the last day, except those of some jobs.
   *
   * @param skipped the labels of the jobs whose past is not needed
   * @param now the result of {@link #now}. A selector only excludes the jobs that have its series,
   *     which keeps most queries short
   */
  List<Found> lastDay(Set<String> skipped, List<Found> now) throws RefusalException {
    List<String> parts = new ArrayList<>();
    for (String selector : selectors) {
      List<String> excluded =
          now.stream()
              .filter(one -> one.selector().equals(selector))
              .map(Found::job)
              .filter(skipped::contains)
              .toList();
      for (String matchers : OtherJobs.than(excluded)) {
        for (String series : Selectors.in(selector)) {
          parts.add(count(selector, ParsedQuery.addMatchers(matchers, series), LAST_DAY));
        }
      }
    }
    return ask(parts).stream().filter(one -> !skipped.contains(one.job())).toList();
  }

  private String count(String selector, String series, String period) {
    return count(selector, Selectors.wrapEach(series, period));
  }

  private String count(String selector, String query) {
    return "label_replace(count by (job, instance) (%s), \"%s\", \"%d\", \"job\", \".*\")"
        .formatted(query, FOUND, selectors.indexOf(selector));
  }

  private List<Found> ask(List<String> parts) throws RefusalException {
    List<String> queries = new ArrayList<>();
    for (String part : parts) {
      int last = queries.size() - 1;
      if (last < 0 || queries.get(last).length() + part.length() > FULL_LENGTH) {
        queries.add(part);
      } else {
        queries.set(last, queries.get(last) + " or " + part);
      }
    }
    List<Found> found = new ArrayList<>();
    for (Sample sample : server.askAll(queries).values().stream().flatMap(List::stream).toList()) {
      String selector = selectors.get(Integer.parseInt(sample.labels().value(FOUND)));
      found.add(new Found(selector, sample.labels().without(List.of(FOUND))));
    }
    return found;
  }
}
