package dev.panopticon.rules.internal.draft.link;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lets a service find itself in the client metrics of those that call it. */
record Callers(Site site) {
  /** The parameters of packs for the host names of a service. */
  private static final List<String> HOST_NAMES = List.of("http_names", "service_names");

  /** The check of those packs that reads the series of a service's callers. */
  private static final String CALLERS = "callers";

  /** Returns the components, where each service knows the other host names that its callers use. */
  List<Part> withHostNames(List<Part> parts) {
    Linker<Part> linker = Part.linker(parts, site);
    List<Part> services = parts.stream().filter(Part::isApplication).toList();
    Map<String, Set<String>> hosts = new HashMap<>();
    Map<String, Set<Job>> callers = new HashMap<>();
    for (Part caller : services) {
      Job job = caller.job();
      // The name of a shared job is no host name.
      Target.common(site.targets(List.of(job)), Target::workloadName)
          .filter(name -> job.selectsPods() && !name.equals(job.label()))
          .ifPresent(name -> hosts.computeIfAbsent(caller.id(), key -> new TreeSet<>()).add(name));
      for (String name : site.inventory().calledBy(caller.jobs())) {
        List<Part> found = linker.ofHost(name, Linker.ANY_NAMESPACE).found();
        if (found.size() == 1) {
          String id = found.get(0).id();
          callers.computeIfAbsent(id, key -> new TreeSet<>()).addAll(caller.jobs());
          if (!Job.labels(found.get(0).jobs()).contains(Address.withoutClusterDomain(name))) {
            hosts.computeIfAbsent(id, key -> new TreeSet<>()).add(name);
          }
        }
      }
    }
    return parts.stream()
        .map(one -> withHostNames(one, hosts.getOrDefault(one.id(), Set.of())))
        .map(one -> withCallers(one, callers.getOrDefault(one.id(), Set.of())))
        .toList();
  }

  private static Part withHostNames(Part part, Set<String> hosts) {
    Value value = Value.list(hosts).because("the names by which other services call it");
    return HOST_NAMES.stream()
        .filter(name -> !hosts.isEmpty())
        .filter(name -> part.packs().stream().anyMatch(pack -> pack.declares(name)))
        .findFirst()
        .map(name -> part.withParameter(name, value))
        .orElse(part);
  }

  /** The {@code where} of a service in a shared job would hide the series of its callers. */
  private Part withCallers(Part part, Set<Job> callers) {
    if (callers.isEmpty()
        || part.selection().where().isEmpty()
        || part.packs().stream().noneMatch(pack -> pack.checks().contains(CALLERS))) {
      return part;
    }
    List<Target> own = site.targets(part.jobs());
    List<Target> all = Stream.concat(own.stream(), site.targets(callers).stream()).toList();
    Map<String, List<String>> wider = new LinkedHashMap<>();
    for (String label : part.job().where().keySet()) {
      List<String> values = Target.values(all, one -> one.labels().value(label));
      if (Workload.limitsCallers(label)
          && !values.equals(Target.values(own, one -> one.labels().value(label)))) {
        wider.put(label, values);
      }
    }
    return wider.isEmpty()
        ? part
        : part.withCheckKey(
            CALLERS, "where", Value.labels(wider).because("this service and those that call it"));
  }
}
