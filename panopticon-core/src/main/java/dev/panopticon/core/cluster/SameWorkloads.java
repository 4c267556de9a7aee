package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the faults that repeat what a closer component reports about the same Kubernetes workload.
 */
final class SameWorkloads {
  private static final String NAMESPACE = "namespace";
  private static final Pattern BY_NAME = Pattern.compile("[{,](deployment|statefulset|pod)=");
  private static final Pattern POD_SUFFIX = Pattern.compile("-([0-9]+|[a-z0-9]+-[a-z0-9]{5})$");

  private final Snapshot snapshot;
  private final Map<String, List<Trouble>> ofOwners = new HashMap<>();

  SameWorkloads(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  /** Notes the troubles that a component has with its own pods. */
  void add(List<CheckStatus> checks, List<Trouble> troubles) {
    List<CheckStatus> own = checks.stream().filter(SameWorkloads::isByName).toList();
    for (String workload : own.stream().flatMap(this::failing).distinct().toList()) {
      for (Trouble one : troubles) {
        CheckStatus check = one.check();
        if (check != null
            && one.isOwn()
            && (own.contains(check) || Signs.isLiveness(check.check()))) {
          ofOwners.computeIfAbsent(workload, key -> new ArrayList<>()).add(one);
        }
      }
    }
  }

  /** Returns the troubles that a fault repeats; none if it says more about any workload. */
  List<Trouble> repeatedBy(Trouble fault) {
    CheckStatus check = fault.check();
    if (ofOwners.isEmpty() || check == null) {
      return List.of();
    }
    List<Trouble> found = new ArrayList<>();
    for (String workload : failing(check).toList()) {
      List<Trouble> closer =
          ofOwners.getOrDefault(workload, List.of()).stream()
              .filter(one -> one.component() != fault.component())
              .filter(
                  one ->
                      closeness(one.component())
                          > (isByName(check) ? closeness(fault.component()) : 0))
              .toList();
      if (!found.addAll(closer)) {
        return List.of();
      }
    }
    found.removeIf(one -> fault.rating().isWorseThan(one.rating()));
    return found;
  }

  /** Of two components that ask about a workload by name, the closer one scrapes its pods. */
  private static int closeness(Component component) {
    return component.checks().stream().anyMatch(Check::isUp) ? 2 : 1;
  }

  private static boolean isByName(CheckStatus check) {
    return queries(check).anyMatch(query -> BY_NAME.matcher(query.text()).find());
  }

  private static Stream<Query> queries(CheckStatus check) {
    return check.check().question().inputs().get(0).alternatives().stream()
        .filter(
            query ->
                check.check().voters().by().contains(NAMESPACE) && query.text().contains("kube_"));
  }

  private Stream<String> failing(CheckStatus check) {
    List<String> by = check.check().voters().by();
    List<List<String>> voters =
        check.voters().stream()
            .filter(VoterStatus::provesFault)
            .map(VoterStatus::identity)
            .toList();
    return queries(check)
        .map(snapshot::answer)
        .flatMap(one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of())
        .map(Sample::labels)
        .filter(labels -> voters.contains(by.stream().map(labels::value).toList()))
        .map(labels -> labels.value(NAMESPACE) + "/" + name(labels, by));
  }

  /** On the series of a workload, the label {@code pod} is that of kube-state-metrics itself. */
  private static String name(Labels labels, List<String> by) {
    return by.contains("pod")
        ? POD_SUFFIX.matcher(labels.value("pod")).replaceFirst("")
        : labels.value("deployment") + labels.value("statefulset");
  }
}
