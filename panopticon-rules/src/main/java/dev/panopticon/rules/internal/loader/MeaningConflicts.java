package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.problem.Code;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a value of {@code means} that the rest of its check contradicts. */
final class MeaningConflicts {
  private static final String KEY = "means";

  private static final List<String> OF_WORKLOADS =
      List.of("namespace", "deployment", "statefulset", "daemonset", "pod");

  private MeaningConflicts() {}

  /** Adaptable packs are exempt, because their overrides may be older than the key. */
  static void report(LoadedCheck check, boolean mayBeOfWorkload, Context context) {
    if (check.map().has(KEY) && !PackHeader.isDefault(check.map().keyPlace(KEY))) {
      conflict(check, mayBeOfWorkload)
          .map(why -> "`means: %s` %s, or remove 'means'".formatted(check.map().text(KEY), why))
          .ifPresent(message -> context.report(Code.CONFLICT, check.map().keyPlace(KEY), message));
    }
  }

  private static boolean readsContainers(Check check) {
    return check.queries().stream()
        .flatMap(query -> QueryFacts.of(query.text()).metrics().stream())
        .anyMatch(name -> name.startsWith("container_"));
  }

  private static Optional<String> conflict(LoadedCheck loaded, boolean mayBeOfWorkload) {
    Check check = loaded.check();
    if (check.exporter().isPresent() && check.meaning() != Meaning.STATE) {
      return Optional.of("is not for the check of an exporter: remove 'exporter'");
    }
    return switch (check.meaning()) {
      case REMOVAL ->
          mayBeOfWorkload
              ? Stream.of("healthy", "warning", "valid", "expect", "else", "idle", "symptom")
                  .filter(loaded.map()::has)
                  .findFirst()
                  .map("fails only while the removal explains symptoms: remove '%s'"::formatted)
              : Optional.of(
                  "is for the time since Kubernetes removed a workload: move the check to a component with `each: workload`");
      case PODS, WORKLOADS ->
          Collections.disjoint(check.voters().by(), OF_WORKLOADS) && !readsContainers(check)
              ? Optional.of(
                  "needs votes by Kubernetes' labels: write them like `by: [namespace, deployment]`")
              : Optional.empty();
      case STATE, REQUESTS, PROBE, TRAFFIC, THROUGHPUT, DISCOVERY -> Optional.empty();
    };
  }
}
