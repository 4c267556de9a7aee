package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.Applications;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the metric with which an exporter says whether it reaches its system, such as {@code
 * ldap_up}. It is 0 or 1, and has one series for each server. Other names end in {@code _up} too:
 * {@code pve_up} has a series for each guest of Proxmox, and is 0 for one that is switched off.
 *
 * @param omissions receives the reason for each search that is refused, and for each metric that
 *     may show faults but is not rated
 */
record ConnectionSurvey(
    ServerQueries server,
    Inventory inventory,
    Applications applications,
    Map<String, String> omissions) {
  private static final String CANDIDATES = "count by (job, instance, __name__) (%s <= 1)";

  /** Names in which "up" belongs to a verb, or is a direction. */
  private static final Pattern OTHER_MEANING =
      Pattern.compile(
          "(.*_)?((warm|scal|catch|sign|pick|clean)(e|ed|ing)?|caught|backed|backing"
              + "|bandwidth|bits|bytes|rate|speed)_up");

  /** The labels by which one exporter tells its connections to several servers apart. */
  private static final String SERVER_LABELS =
      "addr, address, collector, database, endpoint, exported_instance, host, hostname,"
          + " scrape_uri, server, status_path, target, uri, url";

  private static final String IS_NUMBER = "max by (job, instance) (max_over_time(%s[1d])) > 1";

  /** Replicas of Prometheus repeat each series, and also {@code up}. */
  private static final String IS_LIST =
      "count by (job, instance%1$s) (%2$s) > 1 unless count by (job, instance%1$s) (%2$s)"
          + " <= on (job, instance) group_left () count by (job, instance) (%3$s)";

  /** Returns the connection of each job that has exactly one. */
  Map<Job, String> run(List<Job> jobs) throws RefusalException {
    Map<String, Set<Job>> candidates = candidates(jobs);
    Map<String, Set<Job>> numbers = matching(candidates, ConnectionSurvey::isNumber);
    candidates.forEach((metric, all) -> all.removeAll(numbers.getOrDefault(metric, Set.of())));
    Map<String, Set<Job>> lists = matching(candidates, ConnectionSurvey::isList);
    candidates.forEach((metric, all) -> all.removeAll(lists.getOrDefault(metric, Set.of())));

    Map<Job, String> connections = new HashMap<>();
    candidates.forEach(
        (metric, some) -> some.forEach(job -> connections.merge(job, metric, (one, other) -> "")));
    connections.values().removeIf(String::isEmpty);
    lists.forEach((metric, some) ->
        some.stream()
            .filter(job -> !connections.containsKey(job))
            .forEach(job ->
                omissions.put(
                    "%s of %s".formatted(metric, job.title()),
                    "a target has several such series, so write a check for those that must"
                        + " be 1")));
    return connections;
  }

  private static String isNumber(String metric, String jobs) {
    return IS_NUMBER.formatted(selector(metric, jobs));
  }

  /** A longer name, such as {@code pool_member_up}, is about a part of the system. */
  private static String isList(String metric, String jobs) {
    return IS_LIST.formatted(
        metric.matches("[^_]+_up") ? ", " + SERVER_LABELS : "",
        selector(metric, jobs),
        selector(Job.UP, jobs));
  }

  private static String selector(String metric, String jobs) {
    return "{__name__=%s,%s}".formatted(Names.quoted(metric), jobs);
  }

  /**
   * Returns those jobs of each metric for which a query has samples.
   *
   * @param query makes the query from the metric and the matcher of its jobs
   */
  private Map<String, Set<Job>> matching(
      Map<String, Set<Job>> candidates, BinaryOperator<String> query) throws RefusalException {
    Map<String, String> queries = new LinkedHashMap<>();
    candidates.forEach((metric, jobs) -> {
      if (!jobs.isEmpty()) {
        queries.put(metric, query.apply(metric, Job.among(Job.labels(jobs))));
      }
    });
    Map<String, List<Sample>> answers = server.askAll(queries.values());
    Map<String, Set<Job>> matching = new TreeMap<>();
    queries.forEach((metric, text) -> {
      for (Sample sample : answers.getOrDefault(text, List.of())) {
        inventory
            .jobOf(sample.labels())
            .filter(candidates.getOrDefault(metric, Set.of())::contains)
            .ifPresent(job -> add(matching, metric, job));
      }
    });
    return matching;
  }

  /** Returns the jobs of each metric that has a suitable name and value. */
  private Map<String, Set<Job>> candidates(List<Job> jobs) throws RefusalException {
    String series = "{__name__=~\".+_up\",%s}".formatted(Job.among(Job.labels(jobs)));
    Optional<List<Sample>> found = server.tryToAsk(CANDIDATES.formatted(series));
    Map<String, Set<Job>> candidates = new TreeMap<>();
    for (Sample sample : found.isPresent() ? found.get() : likely(jobs)) {
      String metric = sample.labels().metric();
      if (!applications.isBackendHealth(metric) && !OTHER_MEANING.matcher(metric).matches()) {
        inventory
            .jobOf(sample.labels())
            .filter(jobs::contains)
            .ifPresent(job -> add(candidates, metric, job));
      }
    }
    return candidates;
  }

  private static void add(Map<String, Set<Job>> jobs, String metric, Job job) {
    jobs.computeIfAbsent(metric, key -> new TreeSet<>()).add(job);
  }

  /**
   * Tries common names and those that the jobs suggest, on a server that refuses a pattern of
   * names.
   */
  private List<Sample> likely(List<Job> jobs) throws RefusalException {
    omissions.put(
        "metrics that end in _up and have unusual names",
        "the server refuses a pattern of names, or takes too long");
    String all = Job.among(Job.labels(jobs));
    List<String> queries = new ArrayList<>();
    Words.EXPORTER_PREFIXES.forEach(
        word -> queries.add(CANDIDATES.formatted(ParsedQuery.addMatchers(all, word + "_up"))));
    for (Job job : jobs) {
      String name = Ids.ofUnknownJob(job.name());
      Stream.concat(Stream.of(name.replace('-', '_')), Stream.of(name.split("-", -1)))
          .filter(word -> word.matches("[a-z].*"))
          .distinct()
          .forEach(word -> queries.add(CANDIDATES.formatted(job.limit(word + "_up"))));
    }
    return server.askAll(queries).values().stream().flatMap(List::stream).toList();
  }
}
