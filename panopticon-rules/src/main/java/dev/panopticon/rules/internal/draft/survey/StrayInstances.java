package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.Target.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the instances that push samples but that no component can count, in order to report them.
 */
final class StrayInstances {
  static final String NO_JOB =
      "not rated without the label job: add it, for example from service.name, and run init again";

  private static final String SCRAPED_JOB =
      "a job with scraped targets does not count instances that push: give them a job of their own";

  private static final String JOBLESS = "last_over_time(target_info{job=\"\"}[1h])";
  private static final int MAX_NAMED = 5;

  private StrayInstances() {}

  /**
   * Returns the reason why instances are not rated, by their names.
   *
   * @param serving the instances that have request metrics now
   */
  static Map<String, String> find(TargetReader reader, List<Target> scraped, List<Labels> serving)
      throws RefusalException {
    Map<String, String> reasons = new TreeMap<>();
    besideScraped(reader, scraped, serving)
        .forEach(
            (job, names) -> reasons.put(Text.list(names, MAX_NAMED) + " of " + job, SCRAPED_JOB));
    Set<String> jobless = withoutJob(reader.server(), serving);
    if (!jobless.isEmpty()) {
      reasons.put(Text.list(jobless, MAX_NAMED), NO_JOB);
    }
    return reasons;
  }

  /** Returns the instances without {@code up} in each job that is scraped. */
  private static Map<String, Set<String>> besideScraped(
      TargetReader reader, List<Target> scraped, List<Labels> serving) throws RefusalException {
    List<String> jobs =
        Job.labels(scraped.stream().filter(Target::isCurrent).map(Target::job).toList());
    if (jobs.isEmpty()) {
      return Map.of();
    }
    Set<List<String>> known =
        scraped.stream().map(target -> Target.key(target.labels())).collect(Collectors.toSet());
    String series = ParsedQuery.addMatchers(Job.among(jobs), Job.TARGET_INFO);
    Map<String, Set<String>> names = new TreeMap<>();
    List<Target> pushing = new ArrayList<>(reader.read(Job.TARGET_INFO, series));
    serving.stream()
        .map(labels -> new Target(Job.whole(labels.value("job"), Job.UP), labels, "", State.UP))
        .forEach(pushing::add);
    pushing.removeIf(target -> !jobs.contains(target.job().label()));
    for (Target target : pushing) {
      if (target.state() != State.GONE && known.add(Target.key(target.labels()))) {
        String name = target.instance().isEmpty() ? "an unnamed instance" : target.instance();
        names
            .computeIfAbsent(target.job().label(), job -> new TreeSet<>())
            .add(target.isCurrent() ? name : name + " (stopped)");
      }
    }
    return names;
  }

  private static Set<String> withoutJob(ServerQueries server, List<Labels> serving)
      throws RefusalException {
    Set<String> names = new TreeSet<>();
    for (Sample sample : server.ask(JOBLESS)) {
      names.add(
          Stream.of("service.name", "service_name", "instance")
              .map(sample.labels()::value)
              .filter(name -> !name.isEmpty())
              .findFirst()
              .orElse("a service that pushes"));
    }
    if (names.isEmpty() && serving.stream().anyMatch(labels -> labels.value("job").isEmpty())) {
      names.add("a service with request metrics");
    }
    return names;
  }
}
