package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.text.Conventions;
import dev.panopticon.rules.internal.workload.FoundWorkload;
import dev.panopticon.rules.internal.workload.Scrape;
import dev.panopticon.rules.internal.workload.Sign;
import dev.panopticon.rules.internal.workload.WorkloadName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How one workload is rated.
 *
 * @param template the id of its template
 * @param further the ids of the templates for its other counters
 * @param workloads its deployments and stateful sets
 * @param job the job of its targets, or an empty string if it has none
 * @param where the labels that select its targets within the job
 * @param size the number of its instances, if its template expects a fixed number; otherwise 0
 * @param team the label by which its alerts are routed
 */
record WorkloadChoice(
    WorkloadName name,
    String template,
    List<String> further,
    FoundWorkload.State state,
    Set<Workload> workloads,
    String job,
    Map<String, Set<String>> where,
    int size,
    String team) {

  private static final FoundWorkload.Metrics NO_METRICS =
      new FoundWorkload.Metrics(Set.of(), Set.of());

  private record Candidate(
      Scrape scrape, WorkloadTemplate template, List<String> further, long counters) {}

  /**
   * Returns a choice for each workload that a template fits, and that no written component rates.
   */
  static List<WorkloadChoice> of(
      List<FoundWorkload> all, WorkloadRules rules, Set<String> retired) {
    Map<List<String>, Set<WorkloadName>> byJob = new HashMap<>();
    all.forEach(
        one ->
            one.scrapes()
                .keySet()
                .forEach(
                    scrape ->
                        byJob
                            .computeIfAbsent(
                                List.of(one.name().namespace(), scrape.job()),
                                key -> new HashSet<>())
                            .add(one.name())));
    Map<Object, WorkloadChoice> choices = new LinkedHashMap<>();
    for (FoundWorkload found : all) {
      Optional<Candidate> best = best(found, rules);
      if (best.isEmpty() && !retired.containsAll(rules.naming(found))) {
        continue;
      }
      best.map(
              one ->
                  scraped(
                      found,
                      one,
                      byJob
                              .getOrDefault(
                                  List.of(found.name().namespace(), one.scrape.job()), Set.of())
                              .size()
                          == 1))
          .or(() -> templateFor(found, NO_METRICS, rules).map(plain -> unscraped(found, plain)))
          .ifPresent(
              one ->
                  choices.merge(
                      one.size == 0
                          ? one.name
                          : List.of(one.name.withoutRole(), one.template, one.job),
                      one,
                      WorkloadChoice::together));
    }
    return List.copyOf(choices.values());
  }

  /** If pods have several targets, the application counts for more than its sidecars. */
  private static Optional<Candidate> best(FoundWorkload found, WorkloadRules rules) {
    List<Candidate> candidates = new ArrayList<>();
    found
        .scrapes()
        .forEach(
            (scrape, metrics) ->
                templateFor(found, metrics, rules)
                    .filter(any -> !scrape.isTaken() && found.state().isWanted())
                    .ifPresent(
                        template ->
                            candidates.add(
                                new Candidate(
                                    scrape,
                                    template,
                                    furtherTemplates(found, metrics, template, rules),
                                    WorkloadTemplate.count(
                                        template.counters(), metrics.recent())))));
    return candidates.stream()
        .min(
            Comparator.comparing((Candidate one) -> -one.counters)
                .thenComparing(one -> one.template.isPlain())
                .thenComparing(one -> !one.scrape.job().contains(found.name().name()))
                .thenComparing(one -> one.scrape.toString()));
  }

  private static Optional<WorkloadTemplate> templateFor(
      FoundWorkload found, FoundWorkload.Metrics metrics, WorkloadRules rules) {
    return rules.templates().stream()
        .filter(one -> one.fits(found.name(), metrics))
        .reduce(BinaryOperator.maxBy(WorkloadTemplate.byFit(metrics)));
  }

  private static List<String> furtherTemplates(
      FoundWorkload found,
      FoundWorkload.Metrics metrics,
      WorkloadTemplate main,
      WorkloadRules rules) {
    List<Sign> read = new ArrayList<>(main.counters());
    List<String> ids = new ArrayList<>();
    for (WorkloadTemplate other : rules.templates()) {
      List<Sign> unread =
          other.counters().stream()
              .filter(
                  sign ->
                      metrics.recent().contains(sign) && !WorkloadTemplate.shareMetric(sign, read))
              .toList();
      if (main.kind() == Kind.SERVICE && other.fits(found.name(), metrics) && read.addAll(unread)) {
        ids.add(other.id());
      }
    }
    return ids;
  }

  private static WorkloadChoice unscraped(FoundWorkload found, WorkloadTemplate template) {
    WorkloadName name = found.name();
    return new WorkloadChoice(
        name,
        template.id(),
        List.of(),
        found.state(),
        found.wanted().keySet(),
        "",
        Map.of(Conventions.NAMESPACE_LABEL, Set.of(name.namespace())),
        0,
        teamOf(found));
  }

  private static WorkloadChoice scraped(FoundWorkload found, Candidate best, boolean isAloneInJob) {
    Scrape scrape = best.scrape;
    Map<String, String> labels = new TreeMap<>(scrape.place());
    // A pattern for pods costs more, and the job of one Service needs none.
    if (isAloneInJob && List.of(scrape.service(), found.name().name()).contains(scrape.job())) {
      labels.keySet().retainAll(Conventions.NAMESPACE_LABELS);
    }
    if (found.scrapes().keySet().stream()
        .anyMatch(
            other -> other.job().equals(scrape.job()) && !other.port().equals(scrape.port()))) {
      labels.putAll(scrape.port());
    }
    Map<String, Set<String>> where = new TreeMap<>();
    labels.forEach((label, value) -> where.put(label, Set.of(value)));
    int size =
        WorkloadStandIns.sizeParameters(best.template.loaded().source()).isEmpty()
            ? 0
            : found.wanted().values().stream().mapToInt(pods -> pods).sum();
    return new WorkloadChoice(
        found.name(),
        best.template.id(),
        best.further,
        found.state(),
        found.wanted().keySet(),
        scrape.job(),
        where,
        size,
        teamOf(found));
  }

  private static String teamOf(FoundWorkload found) {
    return found.scrapes().keySet().stream()
        .map(Scrape::team)
        .filter(team -> !team.isEmpty())
        .min(Comparator.naturalOrder())
        .orElse(found.name().namespace());
  }

  /** The primary and the replicas of a store are rated as one, under the name of the first. */
  private WorkloadChoice together(WorkloadChoice other) {
    Map<String, Set<String>> both = new TreeMap<>();
    Stream.of(where, other.where)
        .forEach(
            labels ->
                labels.forEach(
                    (label, values) ->
                        both.computeIfAbsent(label, key -> new TreeSet<>()).addAll(values)));
    return new WorkloadChoice(
        name,
        template,
        further,
        state,
        Stream.concat(workloads.stream(), other.workloads.stream()).collect(Collectors.toSet()),
        job,
        both,
        size + other.size,
        team);
  }

  /** Returns whether it has a deployment, or a stateful set. */
  boolean has(String kind) {
    return workloads.stream().anyMatch(one -> one.is(kind));
  }

  boolean isRemoved() {
    return !state.isWanted();
  }

  /**
   * Returns whether it is removed or has just returned, so that it need not have its usual traffic.
   */
  boolean wasRemoved() {
    return state != FoundWorkload.State.WANTED;
  }
}
