package dev.panopticon.samples.cli.replay;

import static dev.panopticon.samples.cli.replay.AlertSubject.INSTANCE_LABELS;
import static dev.panopticon.samples.cli.replay.AlertSubject.OBJECT_LABELS;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Basis;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Linker;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the subjects of the team's alerts. The selectors of a component hold the jobs, hosts and
 * backends that the {@link Linker} has tied to it, so they decide first. It is asked for the rest.
 */
final class AlertSubjects {
  private static final String CONTAINER = "container";
  private static final String COMPOSE = "container_label_com_docker_compose_";
  private static final Set<String> OF_TARGET = Set.of("job", "instance");
  private static final Set<String> OF_EXPORTER = Set.of("job", "instance", "host", "pod", "node");
  private static final List<String> POD_OWNERS = List.of("deployment", "statefulset", "daemonset");
  private static final List<String> TARGET_LABELS =
      Stream.of(INSTANCE_LABELS, Conventions.APPLICATION_LABELS, List.of("job"))
          .flatMap(List::stream)
          .toList();

  private final Map<String, List<Selection>> selections = new HashMap<>();
  private final Linker<String> linker;

  /** Takes each component that a cluster has had. */
  AlertSubjects(Collection<Component> components) {
    components.forEach(one -> selections.put(one.id(), Selection.of(one.checks().stream())));
    linker = new Linker<>(components.stream().map(AlertSubjects::candidate).toList());
  }

  private static Candidate<String> candidate(Component component) {
    Set<String> namespaces =
        component.checks().stream()
            .flatMap(check -> check.queries().stream())
            .flatMap(query -> QueryFacts.of(query.text()).fixedLabels().stream())
            .filter(label -> label.getKey().equals(Conventions.NAMESPACE_LABEL))
            .map(Map.Entry::getValue)
            .collect(Collectors.toSet());
    return new Candidate<>(
        component.id(),
        0,
        namespaces.isEmpty() ? Set.of("") : namespaces,
        Map.of(Basis.NAME, List.of(component.id())));
  }

  /** Returns the subject of an alert, unless none of its labels names one. */
  Optional<AlertSubject> of(Labels alert) {
    return present(OBJECT_LABELS, alert)
        .findFirst()
        .map(label -> ofObject(label, alert))
        .or(() -> ofContainer(alert))
        .or(() -> ofProxyHost(alert))
        .or(() -> ofTarget(alert))
        .or(() -> ofUrl(alert));
  }

  /** Different exporters may describe the same object, so the target does not matter. */
  private AlertSubject ofObject(String label, Labels alert) {
    Labels object = alert.without(OF_EXPORTER);
    Set<String> owners =
        first(
            Stream.of(selecting(label, object)),
            containerNames(label, alert).map(name -> selecting("name", object.with("name", name))),
            Stream.of(linked(label, object)));
    return new AlertSubject(alert.value(label), object, owners, true);
  }

  /** On Kubernetes, the label {@code container} says less than the pod. */
  private Optional<AlertSubject> ofContainer(Labels alert) {
    return alert.value(CONTAINER).isEmpty()
            || !alert.value("pod").isEmpty()
            || !alert.value(Conventions.NAMESPACE_LABEL).isEmpty()
        ? Optional.empty()
        : Optional.of(ofObject(CONTAINER, alert));
  }

  /** Compose names the first container of a service PROJECT-SERVICE-1. */
  private static Stream<String> containerNames(String label, Labels alert) {
    String value = alert.value(label);
    return switch (label) {
      case CONTAINER, "name" -> Stream.of(value, value + "-1");
      case COMPOSE + "service" -> Stream.of(alert.value(COMPOSE + "project") + "-" + value + "-1");
      default -> Stream.of();
    };
  }

  @SafeVarargs
  private static Set<String> first(Stream<Set<String>>... ways) {
    for (Stream<Set<String>> way : ways) {
      Optional<Set<String>> found = way.filter(owners -> !owners.isEmpty()).findFirst();
      if (found.isPresent()) {
        return found.get();
      }
    }
    return Set.of();
  }

  /** Without an instance, the label {@code host} may be a name that a proxy serves. */
  private Optional<AlertSubject> ofProxyHost(Labels alert) {
    Labels object = alert.without(OF_EXPORTER);
    String host = alert.value("host");
    Set<String> owners = selecting("host", object.with("host", host));
    return owners.isEmpty()
        ? Optional.empty()
        : Optional.of(new AlertSubject(host, object, owners, true));
  }

  private Optional<AlertSubject> ofTarget(Labels alert) {
    Labels labels = withOwnerOfPod(alert);
    Labels workload = labels.without(OF_EXPORTER);
    Set<String> owners =
        first(
            present(POD_OWNERS, workload).map(label -> selecting(label, workload)),
            present(TARGET_LABELS, labels).map(label -> selecting(label, labels)),
            present(POD_OWNERS, workload).map(label -> linked(label, workload)),
            present(TARGET_LABELS, labels)
                .filter(label -> !INSTANCE_LABELS.contains(label))
                .map(label -> linked(label, labels)));
    return present(TARGET_LABELS, alert)
        .findFirst()
        .map(label -> new AlertSubject(alert.value(label), labels, owners, true));
  }

  private static Labels withOwnerOfPod(Labels alert) {
    String owner = PodNames.stem(alert.value("pod"));
    Labels labels = alert;
    for (String kind : owner.isEmpty() ? List.<String>of() : POD_OWNERS) {
      labels = labels.with(kind, owner);
    }
    return labels;
  }

  /** A rule may give the address of a probe any label, but a URL may also be that of a runbook. */
  private Optional<AlertSubject> ofUrl(Labels alert) {
    return alert.asMap().values().stream()
        .filter(value -> value.contains("://"))
        .map(url -> {
          Labels probe = alert.with("instance", url);
          Set<String> owners = selecting("instance", probe);
          return new AlertSubject(url, probe, owners, !owners.isEmpty());
        })
        .reduce((first, next) -> first.isCertain() ? first : next);
  }

  private Set<String> selecting(String label, Labels labels) {
    // Many components read the job of an exporter, but only to rate their own objects.
    Predicate<Selection> isOwn =
        one ->
            !OF_TARGET.contains(label)
                || (!one.names("host") && OBJECT_LABELS.stream().noneMatch(one::names));
    return labels.value(label).isEmpty()
        ? Set.of()
        : selections.keySet().stream()
            .filter(id -> has(id, isOwn.and(one -> one.names(label) && one.allows(labels))))
            .collect(Collectors.toSet());
  }

  private Set<String> linked(String label, Labels labels) {
    Labels others = labels.without(OF_EXPORTER).without(Set.of(label));
    String namespace = labels.value(Conventions.NAMESPACE_LABEL);
    return names(label, labels.value(label))
        .map(name -> Backend.of(Labels.of(Map.of("backend", name))))
        .map(named ->
            linker.ofBackend(
                named,
                namespace.isEmpty() ? Linker.ANY_NAMESPACE : namespace,
                id -> has(id, one -> one.allows(others))))
        .flatMap(decision -> decision.only().stream())
        .limit(1)
        .collect(Collectors.toSet());
  }

  /** Kubernetes names the claims of a stateful set TEMPLATE-SET-INDEX. */
  private static Stream<String> names(String label, String value) {
    return label.equals("persistentvolumeclaim")
        ? Stream.iterate(
                PodNames.stem(value), name -> name.contains("-"), AlertSubjects::withoutFirstWord)
            .map(AlertSubjects::withoutFirstWord)
        : Stream.of(value);
  }

  private static String withoutFirstWord(String name) {
    return name.substring(name.indexOf('-') + 1);
  }

  private boolean has(String component, Predicate<Selection> wanted) {
    return selections.getOrDefault(component, List.of()).stream().anyMatch(wanted);
  }

  private static Stream<String> present(List<String> names, Labels labels) {
    return names.stream().filter(label -> !labels.value(label).isEmpty());
  }
}
