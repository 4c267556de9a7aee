package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.discovery.WorkloadChoice.Further;
import dev.panopticon.rules.internal.discovery.WorkloadChoice.Sidecar;
import dev.panopticon.rules.internal.inventory.Ending;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Scrape;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Makes the {@link WorkloadChoice} for each workload. */
final class WorkloadChoices {
  private static final FoundWorkload.Metrics NO_METRICS =
      new FoundWorkload.Metrics(Set.of(), Set.of());

  private record Option(Scrape scrape, WorkloadTemplate template, boolean isBasic, long counters) {}

  private WorkloadChoices() {}

  /**
   * Returns a choice for each workload, unless the files ignore it or rate it in another way.
   *
   * @param unowned the pods of no workload, which may share a job with one
   */
  static List<WorkloadChoice> of(
      List<FoundWorkload> all, List<Target> unowned, WorkloadRules rules, Set<String> retired) {
    Map<List<String>, Set<WorkloadName>> byJob = new HashMap<>();
    for (FoundWorkload one : all) {
      for (Scrape scrape : one.scrapes().keySet()) {
        byJob
            .computeIfAbsent(List.of(one.name().namespace(), scrape.job()), key -> new HashSet<>())
            .add(one.name());
      }
    }
    for (Target pod : unowned) {
      byJob
          .computeIfAbsent(List.of(pod.namespace(), pod.job().label()), key -> new HashSet<>())
          .add(new WorkloadName(pod.namespace(), pod.pod()));
    }
    Map<Object, WorkloadChoice> choices = new LinkedHashMap<>();
    for (FoundWorkload found : all) {
      Predicate<Scrape> isAloneInJob =
          scrape ->
              byJob.getOrDefault(List.of(found.name().namespace(), scrape.job()), Set.of()).size()
                  == 1;
      List<Option> options = options(found, rules);
      (options.isEmpty()
              ? unscraped(found, rules, retired)
              : Optional.of(scraped(found, options, rules, isAloneInJob)))
          .ifPresent(one ->
              choices.merge(
                  one.size() == 0 || one.isBasic()
                      ? one.name()
                      : List.of(one.name().withoutRole(), one.template(), one.job()),
                  one,
                  WorkloadChoice::together));
    }
    return List.copyOf(choices.values());
  }

  /**
   * Returns the options for rating each scrape, the best first. The application counts for more
   * than its sidecars and its canary.
   */
  private static List<Option> options(FoundWorkload found, WorkloadRules rules) {
    List<Option> options = new ArrayList<>();
    found
        .scrapes()
        .forEach((scrape, metrics) -> {
          Optional<WorkloadTemplate> fitting = templateFor(found, metrics, rules);
          long counters =
              fitting
                  .map(one -> WorkloadTemplate.count(one.counters(), metrics.recent()))
                  .orElse(0L);
          fitting
              .or(() -> rules.basic(found.name()))
              .filter(any -> !scrape.isTaken() && found.state().isWanted())
              .ifPresent(one -> options.add(new Option(scrape, one, fitting.isEmpty(), counters)));
        });
    options.sort(
        Comparator.comparingLong((Option one) -> one.template.suitsSidecars() ? 0 : -one.counters)
            .thenComparing(Option::isBasic)
            .thenComparing(one -> one.template.suitsSidecars())
            .thenComparing(one -> one.template.isPlain())
            .thenComparing(one -> !one.scrape.job().contains(found.name().name()))
            .thenComparing(one -> Ending.TRIAL.ends(one.scrape.job()))
            .thenComparing(one -> one.scrape.toString()));
    return options;
  }

  private static Optional<WorkloadTemplate> templateFor(
      FoundWorkload found, FoundWorkload.Metrics metrics, WorkloadRules rules) {
    return rules.templates().stream()
        .filter(one -> one.fits(found.name(), metrics))
        .reduce(BinaryOperator.maxBy(WorkloadTemplate.byFit(metrics)));
  }

  private static List<Further> further(
      FoundWorkload found, List<Option> options, WorkloadRules rules) {
    Option best = options.get(0);
    String job = best.scrape.job();
    FoundWorkload.Metrics metrics = Objects.requireNonNull(found.scrapes().get(best.scrape));
    List<Further> all = new ArrayList<>();
    List<Sign> read = new ArrayList<>(best.isBasic ? List.of() : best.template.counters());
    boolean isSystem =
        !best.isBasic && best.template.kind() != Kind.SERVICE && !best.template.systems().isEmpty();
    List<WorkloadTemplate> others =
        rules.templates().stream()
            .filter(one -> !isSystem && one.canRate(found.name(), metrics))
            .sorted(Comparator.comparing(one -> !one.fits(found.name(), metrics)))
            .toList();
    for (WorkloadTemplate other : others) {
      List<Sign> unread =
          other.counters().stream()
              .filter(sign ->
                  metrics.recent().contains(sign) && !WorkloadTemplate.shareMetric(sign, read))
              .toList();
      if (read.addAll(unread)) {
        all.add(new Further(other.id(), other.id(), job));
      }
    }
    Set<String> jobs = new HashSet<>(Set.of(job));
    for (Option other : options) {
      String own = other.scrape.job();
      if (other.counters > 0
          && !Ending.TRIAL.ends(own)
          && Ending.VARIANT.strip(own).equals(Ending.VARIANT.strip(job))
          && jobs.add(own)) {
        String variant = Ending.VARIANT.ends(own) ? own.replaceFirst("(?s).*-", "") : "plain";
        all.add(new Further(variant, other.template.id(), own));
      }
    }
    return all;
  }

  /** Returns a choice for the pods alone, unless a written component rates them. */
  private static Optional<WorkloadChoice> unscraped(
      FoundWorkload found, WorkloadRules rules, Set<String> retired) {
    WorkloadName name = found.name();
    Optional<WorkloadTemplate> fitting = templateFor(found, NO_METRICS, rules);
    boolean isRatedWithAll =
        found.wanted().keySet().stream().allMatch(one -> rules.ratedKinds().contains(one.kind()));
    return fitting
        .or(() -> rules.basic(name).filter(any -> !isRatedWithAll))
        .filter(any -> retired.containsAll(rules.naming(found)))
        .map(template ->
            new WorkloadChoice(
                name,
                template.id(),
                fitting.isEmpty(),
                Set.of(),
                List.of(),
                List.of(),
                found.state(),
                found.wanted().keySet(),
                found.canaries(),
                "",
                found.docker().isPresent()
                    ? Map.of()
                    : Map.of(Conventions.NAMESPACE_LABEL, Set.of(name.namespace())),
                0,
                teamOf(found),
                found.docker()));
  }

  private static WorkloadChoice scraped(
      FoundWorkload found,
      List<Option> options,
      WorkloadRules rules,
      Predicate<Scrape> isAloneInJob) {
    Option best = options.get(0);
    Scrape scrape = best.scrape;
    int size =
        WorkloadStandIns.sizeParameters(best.template.loaded().source()).isEmpty()
            ? 0
            : found.wanted().values().stream().mapToInt(pods -> pods).sum();
    return new WorkloadChoice(
        found.name(),
        best.template.id(),
        best.isBasic,
        best.template.unused(Objects.requireNonNull(found.scrapes().get(scrape))),
        further(found, options, rules),
        sidecars(found, options, rules, isAloneInJob),
        found.state(),
        found.wanted().keySet(),
        found.canaries(),
        scrape.job(),
        where(found, scrape, isAloneInJob),
        size,
        teamOf(found),
        found.docker());
  }

  private static List<Sidecar> sidecars(
      FoundWorkload found,
      List<Option> options,
      WorkloadRules rules,
      Predicate<Scrape> isAloneInJob) {
    Option best = options.get(0);
    Set<Sign> read = new HashSet<>(best.isBasic ? List.of() : best.template.systems());
    List<Sidecar> all = new ArrayList<>();
    for (Option one : options) {
      FoundWorkload.Metrics metrics = Objects.requireNonNull(found.scrapes().get(one.scrape));
      for (WorkloadTemplate other : rules.templates()) {
        if (other.suitsSidecars()
            && other.fits(found.name(), metrics)
            && Collections.disjoint(read, other.systems())) {
          read.addAll(other.systems());
          all.add(
              new Sidecar(other.id(), one.scrape.job(), where(found, one.scrape, isAloneInJob)));
        }
      }
    }
    return all;
  }

  private static Map<String, Set<String>> where(
      FoundWorkload found, Scrape scrape, Predicate<Scrape> isAloneInJob) {
    Map<String, String> labels = new TreeMap<>(scrape.place());
    // A pattern for pods costs more, and the job of one Service needs none.
    if (isAloneInJob.test(scrape)
        && List.of(scrape.service(), found.name().name()).contains(scrape.job())) {
      labels.keySet().retainAll(Conventions.NAMESPACE_LABELS);
    }
    if (found.scrapes().keySet().stream()
        .anyMatch(
            other -> other.job().equals(scrape.job()) && !other.port().equals(scrape.port()))) {
      labels.putAll(scrape.port());
    }
    Map<String, Set<String>> where = new TreeMap<>();
    labels.forEach((label, value) -> where.put(label, Set.of(value)));
    return where;
  }

  private static String teamOf(FoundWorkload found) {
    return found.scrapes().keySet().stream()
        .map(Scrape::team)
        .filter(team -> !team.isEmpty())
        .min(Comparator.naturalOrder())
        .orElse(
            found.docker().map(one -> one.service().project()).orElse(found.name().namespace()));
  }
}
