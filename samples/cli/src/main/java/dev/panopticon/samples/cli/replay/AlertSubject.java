package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The most specific label that says what an alert is about. For example, an alert with the name of
 * a container is about that container, although it also has the job and instance of cAdvisor.
 */
record AlertSubject(String label, String value) {
  /** The labels for things that an exporter describes on behalf of others. */
  static final List<String> OBJECT_LABELS =
      List.of(
          "deployment",
          "statefulset",
          "daemonset",
          "cronjob",
          "job_name",
          "persistentvolumeclaim",
          "ingress",
          "backend",
          "proxy",
          "name",
          "container_label_com_docker_compose_service",
          "container_label_com_docker_swarm_service_name");

  /** The labels for one instance of a service. */
  static final List<String> INSTANCE_LABELS = List.of("pod", "node", "instance", "host");

  private static final List<String> LABELS =
      Stream.of(OBJECT_LABELS, INSTANCE_LABELS, Conventions.APPLICATION_LABELS, List.of("job"))
          .flatMap(List::stream)
          .toList();

  static Optional<AlertSubject> of(Labels alert) {
    return LABELS.stream()
        .filter(label -> !alert.value(label).isEmpty())
        .findFirst()
        .map(label -> new AlertSubject(label, alert.value(label)));
  }
}
