package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.Target;

/**
 * Finds the exporters in separate pods that report on an application, as with {@code nextcloud_up}.
 * Kubernetes lists the workloads of that application, so the exporter is only a probe of them, and
 * no system that others may need.
 */
final class HealthExporters {
  private HealthExporters() {}

  /** Returns a draft in which these exporters are probes. */
  static Draft asProbes(Draft draft) {
    return draft.map(part ->
        FollowedParts.arePossible(draft.site()) && isOne(part, draft.site())
            ? part.withKind(Kind.PROBE)
                .withKey(
                    "init",
                    Value.field("kind", Value.text("probe"))
                        .because("it reports on the workloads beside it"))
                .withCheckKey("answers", "symptom", Value.of(true))
            : part);
  }

  private static boolean isOne(Part part, Site site) {
    if (part.kind() != Kind.UNKNOWN || !part.has("exporter-connection")) {
      return false;
    }
    String system =
        site.facts(part.job()).connection().orElse("").replaceFirst("_up$", "").replace('_', '-');
    return !StackChoice.namesStore(system)
        && Target.workload(site.targets(part.jobs()))
            .filter(Owners::isExporter)
            .filter(
                exporter -> site.workloads().stream().anyMatch(one -> isOf(system, one, exporter)))
            .isPresent();
  }

  private static boolean isOf(String system, Workload workload, Workload exporter) {
    return workload.is(Workload.DEPLOYMENT)
        && !Owners.isExporter(workload)
        && workload.namespace().equals(exporter.namespace())
        && ("-" + workload.name() + "-").contains("-" + system + "-");
  }
}
