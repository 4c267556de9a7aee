package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.evidence.UnratedKubernetes;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Members;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.WorkloadFacts;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Asks for the workloads and services that Kubernetes, a mesh or a service graph lists. */
final class WorkloadSurvey {

  private static final String NODES = "count by (node) (kube_node_info)";

  private static final String WORKLOADS =
      "count by (namespace, deployment) (kube_deployment_spec_replicas)"
          + " or count by (namespace, statefulset) (kube_statefulset_replicas)";

  /** Azure collects only this metric of the size of stateful sets. */
  private static final String EXISTING_SETS =
      "count by (namespace, statefulset) (kube_statefulset_status_replicas)";

  private static final String IMAGES =
      "count by (namespace, pod, image) (kube_pod_container_info{pod=~\".+-0\"})";

  private static final String SERVERS =
      "count by (job, instance, server) (last_over_time(pg_settings_max_connections[1h]))";

  private WorkloadSurvey() {}

  static Owners owners(ServerQueries server) throws RefusalException {
    return new Owners(
        server.askAll(List.of(WORKLOADS, EXISTING_SETS)).values().stream()
            .flatMap(List::stream)
            .flatMap(one -> Workload.describedBy(one.labels()).stream())
            .distinct()
            .toList());
  }

  static WorkloadFacts facts(ServerQueries server, Owners owners) throws RefusalException {
    Map<Workload, String> images = new HashMap<>();
    Map<List<String>, String> servers = new HashMap<>();
    Map<String, List<Sample>> answers = server.askAll(List.of(IMAGES, SERVERS));
    answers
        .getOrDefault(SERVERS, List.of())
        .forEach(one -> servers.put(Target.key(one.labels()), one.labels().value("server")));

    for (Sample sample : answers.getOrDefault(IMAGES, List.of())) {
      String image =
          sample.labels().value("image").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
      owners
          .of(sample.labels())
          .ifPresent(one -> images.merge(one, image, (all, next) -> all + "-" + next));
    }

    boolean hasNodes = !server.inAllNamespaces().ask(NODES).isEmpty();
    return new WorkloadFacts(hasNodes, Map.copyOf(images), Map.copyOf(servers));
  }

  /** Returns a line for the user if the site has a Kubernetes that no pack can rate. */
  static List<String> unratedKubernetes(ServerQueries server) {
    return server.inAllNamespaces().tryToAsk(UnratedKubernetes.QUERY).orElse(List.of()).isEmpty()
        ? List.of()
        : List.of("Not measured: " + UnratedKubernetes.CLAUSE + ".");
  }

  /** Returns the members that each family would have, the largest family first. */
  static List<Members> families(ServerQueries server, Catalogue catalogue) throws RefusalException {
    List<Pack> sources =
        catalogue.packs().stream()
            .filter(pack -> !pack.memberLabel().isEmpty() && !pack.hints().members().isEmpty())
            .toList();
    Map<String, List<Sample>> answers =
        server.askAll(sources.stream().map(WorkloadSurvey::query).toList());
    return sources.stream()
        .map(pack -> members(pack, answers.getOrDefault(query(pack), List.of())))
        .filter(members -> !members.names().isEmpty())
        .sorted(Comparator.comparingInt(members -> -members.names().size()))
        .toList();
  }

  private static Members members(Pack pack, List<Sample> samples) {
    Set<String> namespaces = ServerQueries.values(samples, Members.namespaceLabel(pack));
    namespaces.remove("");
    return new Members(
        pack,
        ServerQueries.values(samples, pack.memberLabel()),
        namespaces,
        ServerQueries.values(samples, "job"));
  }

  private static String query(Pack source) {
    Set<String> labels =
        new TreeSet<>(List.of("job", source.memberLabel(), Members.namespaceLabel(source)));
    return "count by (%s) (%s)".formatted(String.join(", ", labels), source.hints().members());
  }
}
