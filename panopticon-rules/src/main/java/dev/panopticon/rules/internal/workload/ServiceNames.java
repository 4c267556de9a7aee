package dev.panopticon.rules.internal.workload;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.machine.Addresses;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.text.Conventions;
import dev.panopticon.rules.internal.words.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Finds the workload that a host name or the backend of a proxy stands for. Only whole names match.
 */
public final class ServiceNames {

  /** By NAMESPACE/SERVICE, and by NAMESPACE-SERVICE as proxies write it. */
  private final Map<String, Set<WorkloadName>> byPath = new HashMap<>();

  /** The pods behind a Service say more than a name, and what runs says more than what is gone. */
  public ServiceNames(List<FoundWorkload> all) {
    for (FoundWorkload.State state : FoundWorkload.State.values()) {
      List<FoundWorkload> some = all.stream().filter(one -> one.state() == state).toList();
      add(some, one -> one.services().stream().filter(one.name().name()::equals));
      add(some, one -> one.services().stream());
      add(
          some,
          one ->
              Stream.concat(
                  Stream.of(one.name().name()),
                  one.wanted().keySet().stream().map(Workload::name)));
      add(
          some,
          one ->
              one.scrapes().keySet().stream()
                  .map(scrape -> scrape.service().replaceFirst("-metrics$", ""))
                  .filter(name -> !name.isEmpty()));
    }
  }

  private void add(
      List<FoundWorkload> workloads, Function<FoundWorkload, Stream<String>> services) {
    Map<String, Set<WorkloadName>> found = new HashMap<>();
    for (FoundWorkload one : workloads) {
      services
          .apply(one)
          .flatMap(service -> Stream.of("/" + service, "-" + service))
          .forEach(
              rest ->
                  found
                      .computeIfAbsent(one.name().namespace() + rest, path -> new HashSet<>())
                      .add(one.name()));
    }
    found.forEach(byPath::putIfAbsent);
  }

  private Optional<WorkloadName> at(String path) {
    Set<WorkloadName> found =
        byPath.getOrDefault(
            path, byPath.getOrDefault(path.replaceFirst(Words.SERVICE_ENDING, ""), Set.of()));
    return found.stream().filter(any -> found.size() == 1).findFirst();
  }

  /**
   * Returns the workload that a host, an address or a gRPC service such as {@code shop.CartService}
   * names for a caller in a namespace.
   */
  public Optional<WorkloadName> ofHost(String address, String namespace) {
    String host =
        Addresses.withoutPort(
            address.replaceFirst(Words.ISTIO_PREFIX, "").replaceFirst("^[a-z]+:/+([^/]*).*", "$1"));
    if (!Words.DOTTED_HOST.matcher(host).matches()) {
      String name = host.replaceFirst(".*\\.", "");
      return Stream.of(name, name.replaceAll("(?<=[a-z])(?=[A-Z])", "-"))
          .flatMap(one -> at(namespace + "/" + one.toLowerCase(Locale.ROOT)).stream())
          .findFirst();
    }
    Matcher service = Words.SERVICE_HOST.matcher(host);
    return service.matches()
        ? at(service.group("namespace") + "/" + service.group("name"))
        : Optional.empty();
  }

  /** Returns the workload that the labels of a backend name, by the scheme of any known proxy. */
  public Optional<WorkloadName> ofBackend(Labels backend) {
    String namespace =
        Coverage.first(List.of("exported_namespace", Conventions.NAMESPACE_LABEL), backend);
    if (!namespace.isEmpty()) {
      return at(
          namespace
              + "/"
              + Coverage.first(List.of("exported_service", "service", "ingress"), backend));
    }
    return backend.asMap().values().stream()
        .flatMap(
            name -> {
              Matcher path = Words.BACKEND_OF_SERVICE.matcher(name);
              return (path.matches()
                      ? at(path.group("path").replaceAll("_svc_|[_/]", "-"))
                      : ofHost(name, ""))
                  .stream();
            })
        .findFirst();
  }
}
