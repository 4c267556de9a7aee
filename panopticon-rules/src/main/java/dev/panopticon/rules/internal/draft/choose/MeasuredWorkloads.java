package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.rules.internal.draft.site.KnownWorkloads;
import dev.panopticon.rules.internal.draft.site.Target;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Ending;
import dev.panopticon.rules.internal.words.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the workload that an exporter measures. */
record MeasuredWorkloads(KnownWorkloads known) {
  /** Returns the workload that a target measures: its own, unless it is a separate exporter. */
  Optional<Workload> measuredBy(Target target) {
    return Workload.ofPod(target.labels())
        .flatMap(own -> KnownWorkloads.isExporter(own) ? behind(own, target) : Optional.of(own))
        .filter(known.descriptions()::containsKey);
  }

  /** An address says more than a name. One that is outside the cluster rules out all workloads. */
  private Optional<Workload> behind(Workload exporter, Target target) {
    String address =
        Stream.of(
                known.servers().getOrDefault(Target.key(target.labels()), ""),
                target.labels().value("target"))
            .filter(one -> one.contains(":"))
            .findFirst()
            .orElse(target.instance().contains("://") ? target.instance() : "");
    String host = Addresses.withoutPort(Address.of(address).text());
    if (Address.of(host).isOutsideKubernetes()) {
      return Optional.empty();
    }
    String[] parts = host.split("\\.", -1);
    String namespace =
        parts.length > 1 && !host.matches("[0-9.]+") ? parts[1] : exporter.namespace();
    Predicate<Workload> isThere = one -> one.namespace().equals(namespace);
    return known.named(Ending.SERVICE.strip(parts[0])).stream()
        .filter(isThere)
        .findFirst()
        .or(() -> byName(exporter, isThere))
        .or(() -> byName(exporter, one -> host.isEmpty()));
  }

  /** The exporter "postgres" may watch a managed database, and not "wiki-postgres" beside it. */
  private static boolean namesAnotherOwner(Workload workload, List<String> words) {
    return Stream.of(workload.name().split("-", -1))
        .anyMatch(
            own ->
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
    List<Workload> candidates =
        known.descriptions().keySet().stream()
            .filter(among)
            .filter(one -> !known.scraped().contains(one))
            .toList();
    List<String> spelledOut =
        words.stream().map(word -> Words.SYSTEM_NAMES.getOrDefault(word, word)).toList();
    return only(candidates.stream()
            .filter(one -> one.is(Workload.STATEFUL_SET) && fits(one, spelledOut)))
        .or(
            () ->
                only(
                    candidates.stream().filter(one -> one.name().equals(String.join("-", words)))));
  }

  private boolean fits(Workload workload, List<String> words) {
    String text = "-" + workload.namespace() + "-" + known.descriptions().get(workload);
    return !namesAnotherOwner(workload, words)
        && words.stream().anyMatch(known.descriptions().getOrDefault(workload, "")::contains)
        && words.stream().allMatch(word -> text.contains("-" + word));
  }

  private static Optional<Workload> only(Stream<Workload> workloads) {
    List<Workload> all = workloads.toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }
}
