package dev.panopticon.rules.internal.workload;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.text.Conventions;
import dev.panopticon.core.text.PodNames;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the workload that a pod or a target belongs to, by its name. */
public final class Owners {

  /** Kubernetes cuts the prefix of a generated name to this length. */
  private static final int MAX_PREFIX = 58;

  private static final Pattern OF_DEPLOYMENT = Pattern.compile(PodNames.HASH + "-[a-z0-9]{5}");
  private static final Pattern OF_STATEFUL_SET = Pattern.compile("[0-9]+");

  private final Set<Workload> listed;

  /** Takes the workloads that Kubernetes lists. */
  public Owners(Collection<Workload> listed) {
    this.listed = Set.copyOf(listed);
  }

  /**
   * Returns the workload of a series. One that names no pod belongs to the namesake of its Service
   * or application.
   */
  public Optional<Workload> of(Labels series) {
    String namespace = Coverage.first(Conventions.NAMESPACE_LABELS, series);
    String pod = Coverage.first(PodNames.LABELS, series);
    if (!pod.isEmpty()) {
      return ofPod(namespace, pod);
    }
    String name = Coverage.first(Conventions.APPLICATION_LABELS, series);
    return Stream.of(name, name.replaceFirst(Words.SCRAPED_SERVICE_ENDING, ""))
        .flatMap(
            one ->
                Stream.of(
                    new Workload(namespace, Workload.DEPLOYMENT, one),
                    new Workload(namespace, Workload.STATEFUL_SET, one)))
        .filter(listed::contains)
        .findFirst();
  }

  Optional<Workload> ofPod(String namespace, String pod) {
    boolean isCut = pod.length() == MAX_PREFIX + 5;
    Optional<Workload> ofLongName =
        isCut
            ? listed.stream()
                .filter(
                    one ->
                        one.namespace().equals(namespace)
                            && one.name().startsWith(pod.substring(0, MAX_PREFIX)))
                .min(Comparator.comparing(Workload::name))
            : Optional.empty();
    if (ofLongName.isPresent()) {
      return ofLongName;
    }
    for (int at = pod.lastIndexOf('-');
        at > 0 && !PodNames.isOfCronJob(pod);
        at = pod.lastIndexOf('-', at - 1)) {
      String rest = pod.substring(at + 1);
      Workload set = new Workload(namespace, Workload.STATEFUL_SET, pod.substring(0, at));
      if (listed.contains(set) && OF_STATEFUL_SET.matcher(rest).matches()) {
        return Optional.of(set);
      }
      Workload deployment = new Workload(namespace, Workload.DEPLOYMENT, set.name());
      if (listed.contains(deployment)
          && (OF_DEPLOYMENT.matcher(rest).matches() || (isCut && !rest.contains("-")))) {
        return Optional.of(deployment);
      }
    }
    return Optional.empty();
  }
}
