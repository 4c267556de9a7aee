package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.counter.Shapes;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The queries about workloads that one set of rules needs.
 *
 * @param where the labels that select the site
 * @param docker the queries about containers, if the rules are for Docker instead of Kubernetes
 * @param signs the series that decide between templates
 * @param decisive those of them that show a counter of requests or a store
 * @param backends the query for the backends of each proxy, by its id
 * @param addresses the query for the results of each probe, by its id
 * @param shapes the patterns of counters, if they are on the class path
 * @param isIgnored whether a target needs no rules
 * @param isTaken whether a written component rates a target with a pack
 * @param isRead whether a written component rates a target in any way
 */
public record Questions(
    List<LabelMatcher> where,
    Optional<DockerQuestions> docker,
    List<Sign> signs,
    Set<Sign> decisive,
    Map<String, Backend.Source> backends,
    Map<String, Query> addresses,
    Optional<Shapes> shapes,
    Predicate<Labels> isIgnored,
    Predicate<Labels> isTaken,
    Predicate<Labels> isRead) {

  private static final List<String> CALL_LABELS =
      Stream.concat(Scrape.LABELS.stream(), Call.LABELS.stream()).distinct().toList();

  /** Returns the queries for the numbers of pods that deployments and stateful sets want. */
  public List<Query> wanted() {
    return List.of(query("kube_deployment_spec_replicas"), query("kube_statefulset_replicas"));
  }

  /**
   * Returns the query for the pods that stateful sets have. Azure collects no other size of them.
   */
  public Query existing() {
    return query("kube_statefulset_status_replicas");
  }

  List<Query> created() {
    return List.of(query("kube_deployment_created"), query("kube_statefulset_created"));
  }

  /** Returns the query for all targets, except for the sidecars of the Prometheus operator. */
  public Query targets() {
    return TargetCensus.scraped(where);
  }

  /** Returns the single counters of the templates that know several. */
  List<Sign> alternatives() {
    return signs.stream()
        .filter(decisive::contains)
        .flatMap(one -> one.alternatives().stream())
        .toList();
  }

  Query controllers() {
    return query(Controllers.OWNERS);
  }

  Query routes() {
    return query(Route.QUERY);
  }

  Query replicaSets() {
    return query(Controllers.SIZES);
  }

  /** Returns the query for the scrapes that serve each protocol. */
  Map<Protocol, Query> serving() {
    Map<Protocol, Query> all = new EnumMap<>(Protocol.class);
    for (Protocol protocol : Protocol.values()) {
      shapes
          .map(protocol::served)
          .filter(series -> !series.isEmpty())
          .ifPresent(
              series -> all.put(protocol, new Sign(series).within(where).grouped(Scrape.LABELS)));
    }
    return all;
  }

  Query calls() {
    return new Sign(Call.METRICS).within(where).grouped(CALL_LABELS);
  }

  /** Returns the query for the pods behind each Service, from Endpoints or from EndpointSlices. */
  Query endpoints() {
    return query(
        """
        group by (namespace, endpoint, ip) (kube_endpoint_address) * on (namespace, ip) group_left (pod) topk by (namespace, ip) (1,
        group by (namespace, ip, pod) (label_replace(kube_pod_info{host_network!="true",created_by_kind!="Job"}, "ip", "$1", "pod_ip", "(.+)")))
        or label_replace(label_replace(group by (namespace, endpointslice, targetref_name) (kube_endpointslice_endpoints),
        "endpoint", "$1", "endpointslice", "(.+)-.+"), "pod", "$1", "targetref_name", "(.+)")\
        """);
  }

  /**
   * Returns the query for the pods that have an address of their own, but are behind no Service. It
   * is empty without the metrics on endpoints. It also leaves out each namespace with an empty
   * Service, which may have just lost these pods.
   */
  Query podsWithoutService() {
    return query(
        """
        group by (namespace, pod) (kube_pod_info{pod_ip!="",host_network!="true",created_by_kind!="Job"}
        unless on (namespace, pod) label_replace(kube_endpointslice_endpoints, "pod", "$1", "targetref_name", "(.+)")
        unless on (namespace, pod_ip) label_replace(kube_endpoint_address, "pod_ip", "$1", "ip", "(.+)"))
        unless on (namespace) (kube_endpointslice_info unless on (namespace, endpointslice) kube_endpointslice_endpoints)
        unless on (namespace) (kube_endpoint_info unless on (namespace, endpoint) kube_endpoint_address)
        and on () (kube_endpointslice_endpoints or kube_endpoint_address)\
        """);
  }

  /** Returns the queries of every round. */
  public Set<Query> frequent() {
    Set<Query> all = new LinkedHashSet<>();
    docker.ifPresentOrElse(
        containers -> {
          all.addAll(containers.frequent());
          all.addAll(addresses.values());
        },
        () -> {
          all.addAll(wanted());
          all.add(existing());
        });
    all.add(targets());
    backends.values().forEach(one -> all.add(one.query()));
    return all;
  }

  /** Returns the queries that are only sent after a change, and every few minutes. */
  Set<Query> occasional() {
    Set<Query> all = new LinkedHashSet<>(created());
    signs.forEach(sign -> all.add(sign.grouped(Scrape.LABELS)));
    all.addAll(serving().values());
    all.add(calls());
    all.add(endpoints());
    all.add(podsWithoutService());
    all.add(routes());
    all.addAll(addresses.values());
    all.add(controllers());
    return all;
  }

  /** Returns all queries that a replay must answer. */
  public Set<Query> all() {
    Set<Query> all = frequent();
    if (docker.isPresent()) {
      all.addAll(docker.get().past().values());
      all.add(docker.get().started());
      return all;
    }
    all.addAll(occasional());
    all.add(replicaSets());
    alternatives().forEach(sign -> all.add(sign.grouped(Scrape.LABELS)));
    return all;
  }

  Query query(String text) {
    return Query.of(ParsedQuery.addMatchers(where, text));
  }

  /** Returns the ways in which some targets scrape each workload. */
  Map<WorkloadName, Set<Scrape>> scrapes(List<Target> targets, Owners owners) {
    Map<WorkloadName, Set<Scrape>> found = new HashMap<>();
    owners
        .group(targets)
        .forEach((name, own) ->
            found.put(
                name,
                own.stream()
                    .filter(one -> !isIgnored.test(one.labels()))
                    .map(one -> Scrape.of(one, name, isTaken.test(one.labels())))
                    .collect(Collectors.toSet())));
    return found;
  }
}
