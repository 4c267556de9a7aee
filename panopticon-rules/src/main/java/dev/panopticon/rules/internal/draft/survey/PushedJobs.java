package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.PackSelectors.Found;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.promql.OtherJobs;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the instances that push by OTLP, by remote write or to a Pushgateway. They have no {@code
 * up}, so their presence is taken from {@code push_time_seconds}, {@code target_info} or a metric
 * of their own.
 */
final class PushedJobs {

  /** The jobs that have pushed to a gateway about every two minutes, or more often. */
  private static final String FREQUENT =
      "max by (job) (max_over_time(changes(push_time_seconds[10m])[1d:10m])) >= 4";

  private final TargetReader reader;
  private final List<Target> scraped;
  private final Set<String> known = new TreeSet<>();
  private final List<Target> targets = new ArrayList<>();
  private final Set<String> frequent = new HashSet<>();
  private final Set<String> unrated = new TreeSet<>();

  private boolean areAll;

  private PushedJobs(TargetReader reader, List<Target> scraped) {
    this.reader = reader;
    this.scraped = scraped;
    // A job that was scraped earlier may push now.
    scraped.stream().filter(Target::isCurrent).forEach(target -> known.add(target.job().label()));
  }

  /** Asks a server for the jobs that have {@code push_time_seconds} or {@code target_info}. */
  static PushedJobs of(TargetReader reader, List<Target> scraped) throws RefusalException {
    PushedJobs jobs = new PushedJobs(reader, scraped);
    jobs.addGatewayGroups();
    jobs.add(
        reader.read(
            Job.TARGET_INFO, ParsedQuery.addMatchers(Job.except(jobs.known), Job.TARGET_INFO)));
    return jobs;
  }

  /**
   * Asks for the jobs that have only metrics of their own, and returns their targets.
   *
   * @param found the instances that have metrics of packs
   */
  List<Target> findOthers(List<Found> found) throws RefusalException {
    int before = targets.size();
    addBy(found);
    addBy(otherMetrics());
    return List.copyOf(targets.subList(before, targets.size()));
  }

  List<Target> targets() {
    return targets;
  }

  /** Returns whether the server could be searched for jobs with any metric. */
  boolean areAll() {
    return areAll;
  }

  /** Returns whether a job runs only now and then, so that no pack suits it. */
  boolean isBatch(Job job) {
    return job.usesGateway() && !frequent.contains(job.label());
  }

  /** Returns the jobs that have series, but nothing that shows which instances they should have. */
  Set<String> unrated() {
    return unrated;
  }

  /**
   * A group that was deleted from the gateway is no fault: the gateway keeps all others forever.
   */
  private void addGatewayGroups() throws RefusalException {
    List<Target> groups = new ArrayList<>();
    for (Target group : reader.read(Job.PUSH_TIME, Job.PUSH_TIME)) {
      String job = group.labels().value(Job.EXPORTED);
      if (group.isCurrent()) {
        groups.add(
            job.isEmpty() ? group : group.in(group.job().part(job, Map.of(Job.EXPORTED, job))));
      }
      known.add(group.job().label());
    }
    targets.addAll(groups);
    if (!groups.isEmpty()) {
      reader.server().ask(FREQUENT).forEach(job -> frequent.add(job.labels().value("job")));
    }
  }

  /** Adds the targets of new jobs, unless they have all vanished and their job was scraped. */
  private void add(List<Target> more) {
    Set<String> wereScraped =
        scraped.stream().map(target -> target.job().label()).collect(Collectors.toSet());
    for (List<Target> ofJob : Target.byJob(more)) {
      String job = ofJob.get(0).job().label();
      if (known.add(job)
          && (ofJob.stream().anyMatch(Target::isCurrent) || !wereScraped.contains(job))) {
        targets.addAll(ofJob);
      }
    }
  }

  /** Adds each job that is not known yet, by the selector that most of its instances have. */
  private void addBy(List<Found> found) throws RefusalException {
    Map<String, Map<String, Long>> instances =
        found.stream()
            .filter(one -> !one.labels().value("job").isEmpty())
            .filter(one -> !known.contains(one.labels().value("job")))
            .distinct()
            .collect(
                Collectors.groupingBy(
                    one -> one.labels().value("job"),
                    TreeMap::new,
                    Collectors.groupingBy(Found::selector, Collectors.counting())));
    Map<String, List<String>> jobs = new TreeMap<>();
    instances.forEach((job, counts) ->
        counts.entrySet().stream()
            .max(
                Map.Entry.<String, Long>comparingByValue()
                    .thenComparing(entry -> entry.getKey().matches(Words.STEADY_METRICS))
                    .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
            .ifPresent(
                best -> jobs.computeIfAbsent(best.getKey(), key -> new ArrayList<>()).add(job)));
    for (Map.Entry<String, List<String>> entry : jobs.entrySet()) {
      String series = ParsedQuery.addMatchers(Job.among(entry.getValue()), entry.getKey());
      add(
          reader.read(entry.getKey(), series).stream()
              .filter(target -> entry.getValue().contains(target.job().label()))
              .toList());
    }
  }

  /**
   * Returns the metrics of all jobs that are still unknown, if the server accepts a selector
   * without a name. An exporter may set {@code job} on its series, so those with the instance of a
   * scraped target prove no job of their own.
   */
  private List<Found> otherMetrics() {
    Set<String> taken = new HashSet<>(Set.of(""));
    scraped.forEach(target -> taken.add(target.instance()));
    List<String> queries =
        OtherJobs.than(known).stream()
            .map("count by (job, instance, __name__) ({%s})"::formatted)
            .toList();
    List<Found> found = new ArrayList<>();
    Optional<List<Sample>> answer = reader.server().tryToAsk(queries);
    areAll = answer.isPresent();
    for (Sample sample : answer.orElse(List.of())) {
      Labels labels = sample.labels();
      if (labels.metric().matches(Words.COMPUTED_METRICS) || known.contains(labels.value("job"))) {
        continue;
      }
      if (taken.contains(labels.value("instance"))) {
        unrated.add(labels.value("job"));
      } else {
        found.add(new Found(Names.selector(labels.metric()), labels));
      }
    }
    found.forEach(one -> unrated.remove(one.labels().value("job")));
    return found;
  }
}
