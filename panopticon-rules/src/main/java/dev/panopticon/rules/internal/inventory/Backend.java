package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One backend of a proxy.
 *
 * @param job the job of its proxy
 * @param labels what selects its series; empty if no pack knows the proxy
 * @param names its name, and the names and addresses of its servers
 */
public record Backend(Job job, Map<String, String> labels, Set<String> names) {

  /** Copies the collections. */
  public Backend {
    labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
  }

  /**
   * How a pack or a component finds the backends of its proxy.
   *
   * @param by the labels that select the series of one backend
   */
  public record Source(Query query, List<String> by) {}

  /** Returns the backend that these labels select. */
  public static Backend of(Labels labels) {
    return new Backend(
        Job.whole(labels.value("job"), Job.UP),
        labels.asMap(),
        new LinkedHashSet<>(labels.asMap().values()));
  }

  /**
   * Returns the backend in a series. A label that the proxy's own target has, such as {@code
   * service}, describes the proxy.
   *
   * @param by the labels that select the series of one backend
   */
  public static Backend in(Labels series, List<String> by, Inventory site) {
    Job job = site.jobOf(series).orElseGet(() -> Job.whole(series.value("job"), Job.UP));
    Map<String, String> labels =
        new TreeMap<>(series.without(List.of(Labels.NAME, "job", "instance")).asMap());
    // A proxy that honours labels may run in the namespace of its backend.
    String kept = labels.containsKey("exported_namespace") ? "" : Conventions.NAMESPACE_LABEL;
    String instance = series.value("instance");
    for (Target target : site.present().getOrDefault(job, List.of())) {
      if (instance.isEmpty() || target.instance().equals(instance)) {
        labels
            .keySet()
            .removeIf(label -> !label.equals(kept) && target.has(label, series.value(label)));
      }
    }
    Set<String> names =
        labels.keySet().stream()
            .filter(label -> !label.endsWith("namespace"))
            .map(series::value)
            .collect(Collectors.toSet());
    labels.keySet().retainAll(by);
    return new Backend(job, labels, names);
  }

  /** Returns each backend once, with the names of all its servers, sorted. */
  public static List<Backend> merged(Collection<Backend> all) {
    Map<Backend, Set<String>> names = new HashMap<>();
    all.forEach(one ->
        names.computeIfAbsent(one.withNames(Set.of()), key -> new TreeSet<>()).addAll(one.names));
    return names.entrySet().stream()
        .map(one -> one.getKey().withNames(one.getValue()))
        .sorted(Comparator.comparing(Backend::job).thenComparing(one -> one.labels.toString()))
        .toList();
  }

  private Backend withNames(Set<String> other) {
    return new Backend(job, labels, other);
  }

  /**
   * Returns its name and its addresses. Servers are often named after their machines, such as
   * docker-1.
   */
  public List<String> ownNames() {
    return names.stream().filter(name -> name.contains(":") || labels.containsValue(name)).toList();
  }

  /** Returns whether a value is that of one of its labels or servers. */
  public boolean has(String value) {
    return names.contains(value) || labels.containsValue(value);
  }

  /** Adds its labels to those that select the backends of one owner. */
  public void addTo(Map<String, Set<String>> selection) {
    labels.forEach(
        (label, value) -> selection.computeIfAbsent(label, key -> new TreeSet<>()).add(value));
  }

  /** Returns the namespace that its labels name, or an empty string. */
  String namespace() {
    return first("exported_namespace", Conventions.NAMESPACE_LABEL);
  }

  /** Returns the Service that ingress-nginx names, or else the ingress. */
  String service() {
    return first("exported_service", "service", "ingress");
  }

  private String first(String... wanted) {
    return Coverage.first(List.of(wanted), Labels.of(labels));
  }
}
