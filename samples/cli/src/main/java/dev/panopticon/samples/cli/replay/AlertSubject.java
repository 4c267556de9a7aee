package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The thing that one of the team's alerts is about.
 *
 * @param name the value of its most specific label
 * @param labels the labels that describe it
 * @param owners the ids of the components that it belongs to
 * @param isCertain whether it is a subject even if no failure concerns it
 */
record AlertSubject(String name, Labels labels, Set<String> owners, boolean isCertain) {
  /** The labels for things that an exporter describes on behalf of others. */
  static final List<String> OBJECT_LABELS =
      List.of(
          "deployment",
          "statefulset",
          "daemonset",
          "cronjob",
          "job_name",
          "persistentvolumeclaim",
          "exported_service",
          "ingress",
          "backend",
          "proxy",
          "name",
          "container_label_com_docker_compose_service",
          "container_label_com_docker_swarm_service_name");

  /** The labels for one instance of a service. */
  static final List<String> INSTANCE_LABELS = List.of("pod", "node", "instance", "host");

  /**
   * Returns whether a failure concerns this subject, and not another instance or object of its
   * component.
   *
   * @param read what the failed check selects; nothing if the fault is that of a dependency
   * @param voter the labels of the failed instance, with empty values if it has no name
   */
  boolean isConcernedBy(Failure.Place place, List<Selection> read, Map<String, String> voter) {
    if (place.nodes().contains(Voters.host(name))) {
      return true;
    }
    List<String> shared = voter.keySet().stream().filter(one -> !value(one).isEmpty()).toList();
    if (!shared.stream().allMatch(one -> value(one).equals(voter.get(one)))
        || isOnlyExporter(read, voter.keySet())) {
      return false;
    }
    boolean isVoter =
        Stream.of(OBJECT_LABELS, INSTANCE_LABELS, List.of("job"))
                .flatMap(List::stream)
                .anyMatch(shared::contains)
            && read.stream().anyMatch(one -> one.allows(labels));
    return isVoter || owners.contains(place.component());
  }

  /** The job of a check on objects is that of an exporter, which does not fail with them. */
  private boolean isOnlyExporter(List<Selection> read, Set<String> by) {
    List<String> objects =
        OBJECT_LABELS.stream()
            .filter(label -> by.contains(label) || read.stream().anyMatch(one -> one.names(label)))
            .toList();
    return !objects.isEmpty()
        && objects.stream().allMatch(label -> value(label).isEmpty())
        && !value("job").isEmpty()
        && read.stream().anyMatch(one -> one.names("job") && one.allows(labels));
  }

  private String value(String label) {
    return label.equals("host") && !labels.value("instance").isEmpty()
        ? Voters.host(labels.value("instance"))
        : labels.value(label);
  }
}
