package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.loader.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the backends of proxies, and by such labels the proxies that no pack knows. */
final class Backends {
  private static final String NAMESPACE = "namespace";

  private Backends() {}

  /**
   * One backend of a proxy.
   *
   * @param labels what selects its series; empty if no pack knows the proxy
   * @param names its name, and the names and addresses of its servers
   */
  record Backend(Map<String, String> labels, Set<String> names) {
    /** Returns the components that it may stand for. Its name or labels may include a namespace. */
    List<DraftComponent> resolve(Calls calls, List<DraftComponent> candidates) {
      String namespace =
          labels.getOrDefault("exported_namespace", labels.getOrDefault(NAMESPACE, ""));
      Predicate<Target> isInside =
          target -> namespace.isEmpty() || List.of("", namespace).contains(target.namespace());
      Predicate<Target> isPrefix =
          target -> names.stream().anyMatch(name -> name.startsWith(target.namespace() + "-"));
      List<DraftComponent> found =
          calls.resolve(
              names, candidates.stream().filter(one -> calls.hasTarget(one, isInside)).toList());
      List<DraftComponent> prefixed =
          found.stream().filter(one -> calls.hasTarget(one, isPrefix)).toList();
      return prefixed.isEmpty() ? found : prefixed;
    }
  }

  /** Returns the backends of a proxy. */
  static List<Backend> of(DraftComponent proxy, Inventory inventory, ServerQueries server)
      throws DraftException {
    Pack pack =
        proxy.packs().stream().filter(one -> !one.backends().isEmpty()).findFirst().orElse(null);
    if (pack == null) {
      return proxy.jobs().stream()
          .flatMap(job -> names(inventory, job).stream())
          .map(name -> new Backend(Map.of(), Set.of(name)))
          .toList();
    }
    List<Target> targets = inventory.targets(proxy.jobs());
    Map<Map<String, String>, Set<String>> found =
        new TreeMap<>(Comparator.comparing(Object::toString));
    for (Sample sample :
        server.ask(MatcherInserter.insert(Job.among(Job.labels(proxy.jobs())), pack.backends()))) {
      // A label that the proxy's own targets have, such as `service`, describes the proxy.
      Map<String, String> labels = new TreeMap<>(sample.labels().asMap());
      targets.forEach(target -> target.labels().asMap().forEach(labels::remove));
      List<String> names =
          labels.keySet().stream()
              .filter(label -> !label.endsWith(NAMESPACE))
              .map(sample.labels()::value)
              .toList();
      labels.keySet().retainAll(pack.backendLabels());
      if (inventory.jobOf(sample.labels()).filter(proxy.jobs()::contains).isPresent()) {
        found.computeIfAbsent(labels, key -> new TreeSet<>()).addAll(names);
      }
    }
    return found.entrySet().stream().map(one -> new Backend(one.getKey(), one.getValue())).toList();
  }

  /** Returns the components that are clearly a backend of a proxy among them. */
  static List<DraftComponent> among(
      List<DraftComponent> all, Inventory inventory, ServerQueries server) throws DraftException {
    Calls calls = new Calls(inventory);
    List<DraftComponent> services = all.stream().filter(DraftComponent::isApplication).toList();
    List<DraftComponent> found = new ArrayList<>();
    for (DraftComponent proxy : all.stream().filter(one -> one.kind() == Kind.PROXY).toList()) {
      of(proxy, inventory, server).stream()
          .map(backend -> backend.resolve(calls, services))
          .filter(matches -> matches.size() == 1)
          .forEach(found::addAll);
    }
    return found;
  }

  /** Returns whether a metric says which backends of a proxy work. */
  static boolean isHealth(Inventory inventory, String metric) {
    return inventory
        .applications()
        .shapes()
        .filter(all -> all.matches("backend-health", metric))
        .isPresent();
  }

  /**
   * Returns what a job may call its backends: the values of such labels, and the addresses in its
   * request counter and in its metrics about backends.
   */
  static Set<String> names(Inventory inventory, Job job) {
    Applications applications = inventory.applications();
    List<String> labels = labels(inventory);
    Optional<Metric> counter = applications.counter(job).map(ServiceCounter::metric);
    Set<String> names = new TreeSet<>();
    for (Metric metric : applications.metrics(job)) {
      boolean isOfBackends = labels.stream().anyMatch(metric.name()::contains);
      for (String label : metric.labels()) {
        for (String value : metric.values(label)) {
          boolean isAddress = Target.addressOf(value).matches("[^/ ]+:[0-9]+|[0-9]+([.][0-9]+){3}");
          // The host of a request is the address that the caller used.
          boolean isServed = counter.equals(Optional.of(metric)) && !label.contains("host");
          if (!metric.name().contains("client")
              && (labels.contains(label) || (isAddress && (isOfBackends || isServed)))) {
            names.add(value);
          }
        }
      }
    }
    return names;
  }

  private static List<String> labels(Inventory inventory) {
    return inventory
        .applications()
        .shapes()
        .map(all -> all.list("backend-labels"))
        .orElse(List.of());
  }

  /** Returns the components, with the kind and the check of a proxy where their labels show one. */
  static List<DraftComponent> markProxies(Inventory inventory, List<DraftComponent> components) {
    Calls calls = new Calls(inventory);
    List<DraftComponent> marked = new ArrayList<>();
    for (DraftComponent one : components) {
      boolean isProxy =
          (one.kind() == Kind.UNKNOWN || one.has(Shapes.PACK))
              && names(inventory, one.jobs().get(0)).stream()
                  .map(name -> calls.resolve(name, components))
                  .anyMatch(
                      found ->
                          !found.contains(one)
                              && found.stream().anyMatch(DraftComponent::isApplication));
      marked.add(withHealth(inventory, isProxy ? one.withKind(Kind.PROXY) : one));
    }
    return marked;
  }

  private static DraftComponent withHealth(Inventory inventory, DraftComponent component) {
    Job job = component.jobs().get(0);
    for (Metric metric : inventory.applications().metrics(job)) {
      List<String> by = labels(inventory).stream().filter(metric.labels()::contains).toList();
      if (isHealth(inventory, metric.name()) && !by.isEmpty() && !job.pushes()) {
        Map<String, Line> check =
            UnknownJobs.check("Backends", UnknownJobs.of(job, metric.name()), UnknownJobs.ANY);
        check.put("healthy", Line.of("value >= 1"));
        check.put("fault", Line.of("cannot reach its backends"));
        check.put("symptom", Line.of("true"));
        check.put(TargetKeys.BY, Line.of(by.get(0)));
        check.put("fold", Line.of("max"));
        check.put("voters", Line.of("any"));
        check.put("for", Line.of("1m"));
        return component.withCheck("backends", check);
      }
    }
    return component;
  }
}
