package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.site.WorkloadFacts;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.words.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the workload that an exporter measures. */
record MeasuredWorkloads(WorkloadFacts facts, Inventory inventory, Linker<Workload> linker) {
  MeasuredWorkloads(Site site) {
    this(
        site.workloadFacts(),
        site.inventory(),
        new Linker<>(site.workloads().stream().map(Candidate::of).toList()));
  }

  /** Returns the workload that a target measures: its own, unless it is a separate exporter. */
  Optional<Workload> measuredBy(Target target) {
    return Workload.ofPod(target.labels())
        .flatMap(own -> Owners.isExporter(own) ? behind(own, target) : Optional.of(own))
        .filter(inventory.owners().workloads()::contains);
  }

  /** An address says more than a name. One that is outside the cluster rules out all workloads. */
  private Optional<Workload> behind(Workload exporter, Target target) {
    String address =
        Stream.of(
                facts.servers().getOrDefault(Target.key(target.labels()), ""),
                target.labels().value("target"))
            .filter(one -> one.contains(":"))
            .findFirst()
            .orElse(target.instance().contains("://") ? target.instance() : "");
    Address host = Address.of(address);
    if (host.isOutsideKubernetes()) {
      return Optional.empty();
    }
    String namespace = host.namespace().orElse(exporter.namespace());
    Predicate<Workload> isThere = one -> one.namespace().equals(namespace);
    return linker.ofHost(address, namespace).found().stream()
        .findFirst()
        .or(() -> byName(exporter, isThere))
        .or(() -> byName(exporter, one -> address.isEmpty()));
  }

  /** The exporter "postgres" may watch a managed database, and not "wiki-postgres" beside it. */
  private static boolean namesAnotherOwner(Workload workload, List<String> words) {
    return Stream.of(workload.name().split("-", -1))
        .anyMatch(own ->
            !Words.STORE_WORDS.contains(own)
                && !own.equals(workload.namespace())
                && words.stream().noneMatch(own::startsWith));
  }

  /** Returns the only unscraped workload among some that fits the name of an exporter. */
  private Optional<Workload> byName(Workload exporter, Predicate<Workload> among) {
    List<String> words =
        Stream.of(exporter.name().split("-", -1))
            .filter(word -> !Words.EXPORTER_WORDS.contains(word))
            .toList();
    if (words.isEmpty()) {
      return Optional.empty();
    }
    Set<WorkloadName> scraped = inventory.owners().group(inventory.targets()).keySet();
    List<Workload> candidates =
        inventory.owners().workloads().stream()
            .filter(among)
            .filter(one -> !scraped.contains(WorkloadName.of(one)))
            .toList();
    List<String> spelledOut =
        words.stream().map(word -> Words.SYSTEM_NAMES.getOrDefault(word, word)).toList();
    return only(candidates.stream()
            .filter(one -> one.is(Workload.STATEFUL_SET) && fits(one, spelledOut)))
        .or(() ->
            only(candidates.stream().filter(one -> one.name().equals(String.join("-", words)))));
  }

  private boolean fits(Workload workload, List<String> words) {
    String description = workload.name() + "-" + facts.images().getOrDefault(workload, "");
    String text = "-" + workload.namespace() + "-" + description;
    return !namesAnotherOwner(workload, words)
        && words.stream().anyMatch(description::contains)
        && words.stream().allMatch(word -> text.contains("-" + word));
  }

  private static Optional<Workload> only(Stream<Workload> workloads) {
    List<Workload> all = workloads.toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }
}
