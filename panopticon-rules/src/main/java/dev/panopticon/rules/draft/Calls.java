package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the labels of proxies and HTTP clients where they send their requests. */
final class Calls {

  /** The counters of clients. They are listed, because some servers refuse a pattern of names. */
  private static final List<String> CLIENT_METRICS =
      List.of(
          "http_client_requests_seconds_count",
          "http_client_request_duration_seconds_count",
          "http_client_duration_milliseconds_count",
          "http_client_requests_total",
          "grpc_client_started_total",
          "grpc_client_handled_total",
          "grpc_client_attempt_started_total",
          "grpc_client_seconds_count",
          "grpc_client_processing_duration_seconds_count",
          "rpc_client_duration_milliseconds_count",
          "rpc_client_call_duration_seconds_count",
          "rpc_client_requests_total");

  private static final List<String> CLIENT_LABELS =
      List.of(
          "client_name",
          "clientName",
          "server_address",
          "net_peer_name",
          "peer_service",
          "grpc_service",
          "target",
          "upstream",
          "service",
          "host");

  /** The parameters of packs for the host names of a service. */
  private static final List<String> HOST_NAMES = List.of("http_names", "service_names");

  /** The check of those packs that reads the series of a service's callers. */
  private static final String CALLERS = "callers";

  private static final int KINDS_OF_MATCH = 4;

  /** The address of a Kubernetes Service, with a group for its namespace. */
  private static final Pattern IN_NAMESPACE =
      Pattern.compile("[^.]+\\.([^.:]+)(\\.svc\\b[^:]*)?(:[0-9]+)?");

  private record Label(Job job, String name, String value) {}

  private final Inventory inventory;

  /** The names and addresses that each job calls. */
  private final Map<Job, Set<String>> names = new HashMap<>();

  private final Map<String, List<Backends.Backend>> backends = new HashMap<>();

  /** The jobs that have the series by which a pack knows the clients of its store. */
  private final Map<String, Set<Job>> clients = new HashMap<>();

  Calls(Inventory inventory) {
    this.inventory = inventory;
  }

  /** Asks the server about the proxies and services among the components. */
  static Calls of(Inventory inventory, ServerQueries server, List<DraftComponent> components)
      throws DraftException {

    List<Job> services =
        components.stream()
            .filter(DraftComponent::isApplication)
            .flatMap(one -> one.jobs().stream())
            .toList();
    Calls calls = new Calls(inventory);
    if (!services.isEmpty()) {
      calls.add(services, server.ask(query(services)));
    }
    for (DraftComponent proxy : components) {
      if (proxy.kind() == Kind.PROXY) {
        calls.backends.put(proxy.id(), Backends.of(proxy, inventory, server));
      }
    }
    for (DraftComponent store : components) {
      String series = clientSeries(store);
      if (!series.isEmpty() && !services.isEmpty() && !calls.clients.containsKey(series)) {
        String recent = Selectors.wrapEach(series, "last_over_time(%s[1h])");
        calls.clients.put(
            series,
            server.ask("group by (job, instance) (%s)".formatted(recent)).stream()
                .flatMap(sample -> inventory.jobOf(sample.labels()).stream())
                .collect(Collectors.toSet()));
      }
    }
    return calls;
  }

  private static String clientSeries(DraftComponent store) {
    return store.packs().isEmpty() ? "" : store.packs().get(0).hints().clients();
  }

  /** Returns whether a service has the metrics that the clients of a store have. */
  boolean isClient(DraftComponent service, DraftComponent store) {
    return service.jobs().stream()
        .anyMatch(clients.getOrDefault(clientSeries(store), Set.of())::contains);
  }

  private static String query(List<Job> jobs) {
    String by = String.join(", ", CLIENT_LABELS);
    String only = Job.among(Job.labels(jobs));
    return CLIENT_METRICS.stream()
        .map(metric -> MatcherInserter.insert(only, metric))
        .map(
            series -> "count by (job, instance, %s) (last_over_time(%s[5m]))".formatted(by, series))
        .collect(Collectors.joining(" or "));
  }

  private static Set<Label> labels(Job job, Labels series) {
    return CLIENT_LABELS.stream()
        .filter(name -> !series.value(name).isEmpty())
        .map(name -> new Label(job, name, series.value(name)))
        .collect(Collectors.toSet());
  }

  private void add(List<Job> jobs, List<Sample> samples) {
    Set<Label> labels = new HashSet<>();
    for (Sample sample : samples) {
      inventory
          .jobOf(sample.labels())
          .filter(jobs::contains)
          .ifPresent(job -> labels.addAll(labels(job, sample.labels())));
    }
    // A label that the caller's own targets have, such as `service`, describes the caller.
    inventory
        .targets(jobs)
        .forEach(target -> labels.removeAll(labels(target.job(), target.labels())));
    labels.forEach(
        label -> names.computeIfAbsent(label.job(), job -> new TreeSet<>()).add(label.value()));
  }

  List<Backends.Backend> backends(DraftComponent proxy) {
    return backends.getOrDefault(proxy.id(), List.of());
  }

  /** Returns the components, where each service knows the other host names that its callers use. */
  List<DraftComponent> withHostNames(List<DraftComponent> components) {
    List<DraftComponent> services =
        components.stream().filter(DraftComponent::isApplication).toList();
    Map<String, Set<String>> hosts = new HashMap<>();
    Map<String, Set<Job>> callers = new HashMap<>();
    for (DraftComponent caller : services) {
      Job job = caller.jobs().get(0);
      // The name of a shared job is no host name.
      Target.common(inventory.targets(List.of(job)), Target::workloadName)
          .filter(name -> job.selectsPods() && !name.equals(job.label()))
          .ifPresent(name -> hosts.computeIfAbsent(caller.id(), key -> new TreeSet<>()).add(name));
      for (String name : names(caller)) {
        List<DraftComponent> found = resolve(name, components);
        if (found.size() == 1) {
          String id = found.get(0).id();
          callers.computeIfAbsent(id, key -> new TreeSet<>()).addAll(caller.jobs());
          if (!Job.labels(found.get(0).jobs())
              .contains(name.replaceFirst("\\.[^.]+\\.svc(\\..+)?$", ""))) {
            hosts.computeIfAbsent(id, key -> new TreeSet<>()).add(name);
          }
        }
      }
    }
    return components.stream()
        .map(one -> withHostNames(one, hosts.getOrDefault(one.id(), Set.of())))
        .map(one -> withCallers(one, callers.getOrDefault(one.id(), Set.of())))
        .toList();
  }

  /** The {@code where} of a service in a shared job would hide the series of its callers. */
  private DraftComponent withCallers(DraftComponent component, Set<Job> callers) {
    if (callers.isEmpty()
        || !component.keys().containsKey(TargetKeys.WHERE)
        || component.packs().stream().noneMatch(pack -> pack.checks().contains(CALLERS))) {
      return component;
    }
    List<Target> own = inventory.targets(component.jobs());
    List<Target> all = Stream.concat(own.stream(), inventory.targets(callers).stream()).toList();
    Map<String, String> wider = new LinkedHashMap<>();
    for (String label : component.jobs().get(0).where().keySet()) {
      List<String> values = Target.values(all, one -> one.labels().value(label));
      if (Workload.limitsCallers(label)
          && !values.equals(Target.values(own, one -> one.labels().value(label)))) {
        wider.put(label, YamlValues.names(values));
      }
    }
    return wider.isEmpty()
        ? component
        : component.withCheckKey(
            CALLERS,
            TargetKeys.WHERE,
            new Line(YamlValues.map(wider), "this service and those that call it"));
  }

  private static DraftComponent withHostNames(DraftComponent component, Set<String> hosts) {
    Line value = Line.list(hosts, "the names by which other services call it");
    return HOST_NAMES.stream()
        .filter(name -> !hosts.isEmpty())
        .filter(name -> component.packs().stream().anyMatch(pack -> pack.declares(name)))
        .findFirst()
        .map(name -> component.withParameter(name, value))
        .orElse(component);
  }

  /** Returns the names and addresses that a component calls; empty if its metrics have none. */
  Set<String> names(DraftComponent caller) {
    Set<String> all = new TreeSet<>();
    caller.jobs().forEach(job -> all.addAll(names.getOrDefault(job, Set.of())));
    return all;
  }

  /**
   * Returns the components that a name or address may stand for. The best kind of match decides:
   * the address of a target, the name of a job, the machine of a target, or a part of a name.
   */
  List<DraftComponent> resolve(String name, Collection<DraftComponent> candidates) {
    Matcher host = IN_NAMESPACE.matcher(Target.addressOf(name));
    String namespace = host.matches() ? host.group(1) : null;
    List<DraftComponent> there =
        candidates.stream()
            .filter(one -> hasTarget(one, target -> target.namespace().equals(namespace)))
            .toList();
    return resolve(List.of(name), there.isEmpty() ? candidates : there);
  }

  /** Returns the components with the best kind of match for any of several names. */
  List<DraftComponent> resolve(Collection<String> aliases, Collection<DraftComponent> candidates) {
    List<List<Predicate<DraftComponent>>> tests = aliases.stream().map(this::matches).toList();
    List<DraftComponent> found = List.of();
    for (int kind = 0; kind < KINDS_OF_MATCH && found.size() != 1; kind++) {
      int index = kind;
      // A weaker kind of match decides among those that are left.
      List<DraftComponent> matching =
          (found.isEmpty() ? candidates : found)
              .stream()
                  .filter(
                      one ->
                          tests.stream()
                              .anyMatch(all -> index < all.size() && all.get(index).test(one)))
                  .toList();
      found = matching.isEmpty() ? found : matching;
    }
    return found;
  }

  /**
   * Returns the components that have one of the addresses, or whose name is part of one of the
   * names. A machine proves nothing here, because agents and monitoring run on every one.
   */
  List<DraftComponent> named(Collection<String> aliases, List<DraftComponent> candidates) {
    return candidates.stream()
        .filter(one -> aliases.stream().anyMatch(name -> isNamed(one, name)))
        .toList();
  }

  private boolean isNamed(DraftComponent component, String name) {
    String address = Target.addressOf(name);
    List<String> words = words(address.replaceFirst("[@.:].*", ""));
    return hasTarget(component, target -> target.instance().equals(address))
        || hasName(component, name.contains(":") ? words::equals : words::containsAll);
  }

  private List<Predicate<DraftComponent>> matches(String name) {
    String address = Target.addressOf(name);
    String machine = MachineNames.shortName(address);
    List<String> words = words(machine.replaceFirst("@.*", ""));
    List<Predicate<DraftComponent>> matches = new ArrayList<>();
    matches.add(one -> hasTarget(one, target -> target.instance().equals(address)));
    matches.add(
        one ->
            hasName(one, words::equals)
                || hasTarget(
                    one,
                    target ->
                        target.isPod()
                            && target.pod().startsWith(machine)
                            && target.workloadName().equals(machine)));
    matches.add(one -> hasTarget(one, target -> target.machine().equals(machine)));
    matches.add(one -> hasName(one, own -> words.containsAll(own) || own.containsAll(words)));
    if (isExternal(name)) {
      matches = List.of(matches.get(0), one -> hasTarget(one, target -> target.isOn(address)));
    }
    return matches;
  }

  /**
   * Returns whether a name looks like one on the internet. Its first part says little: {@code
   * api.example.com} need not be the job {@code api}.
   */
  static boolean isExternal(String name) {
    return Target.addressOf(name).matches("[^.]+(\\.[^.]+)*\\.(com|net|org|io|dev)(:[0-9]+)?");
  }

  boolean hasTarget(DraftComponent component, Predicate<Target> test) {
    return inventory.targets(component.jobs()).stream().anyMatch(test);
  }

  private static boolean hasName(DraftComponent component, Predicate<List<String>> test) {
    return test.test(words(component.id()))
        || component.jobs().stream().map(job -> words(job.name())).anyMatch(test);
  }

  static List<String> words(String name) {
    return List.of(name.toLowerCase(Locale.ROOT).split("[^a-z0-9]+", -1));
  }
}
