package dev.panopticon.rules.internal.words;

import dev.panopticon.core.internal.text.Conventions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names and labels that the heuristics know. Those of request counters are in the {@code
 * service.shapes}.
 */
public final class Words {
  /** The jobs of the Prometheus Helm chart, which are meant for any application. */
  public static final String SHARED_JOBS = "kubernetes-(pods|service-endpoints)(-slow)?";

  /** Programs that run beside many workloads. */
  public static final Pattern SIDECARS =
      Pattern.compile("(istio|linkerd|sql|queue)-proxy|envoy|daprd|sidecar");

  /** A host with any port but those of SSH and the web. */
  public static final Pattern INNER_PORT =
      Pattern.compile("[^/]+:(?!(22|80|443|8080|8443)$)[0-9]+");

  /** Labels that tell apart several scrapes of one target. */
  public static final Pattern SCRAPE_LABELS =
      Pattern.compile(
          "(?i)__name__|.*replica.*|prometheus|metrics_path|endpoint|module|container|service");

  /** Labels that name a machine. */
  public static final Pattern MACHINE_LABELS =
      Pattern.compile("(?i)(.*[._])?(host|node|machine|server|agent|vm|pod)([._]?(name|id))?");

  /** Addresses that every machine has. */
  public static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|\\[::1])?(:[0-9]+)?");

  /** Metrics that a process has for as long as it runs. */
  public static final String STEADY_METRICS = ".*(_info|start_time.*|uptime.*)";

  /** Metrics that the server computes itself. */
  public static final String COMPUTED_METRICS = ".*:.*|ALERTS.*";

  /** The first words of the metrics of common exporters, for servers that cannot be searched. */
  public static final List<String> EXPORTER_PREFIXES =
      List.of("redis", "pg", "mysql", "mongodb", "consul", "haproxy", "apache", "phpfpm", "mssql");

  /** The label for the namespace of a member, by the label for its name. */
  public static final Map<String, String> MEMBER_NAMESPACES =
      Map.of(
          "dst_deployment",
          "dst_namespace",
          "destination_workload",
          "destination_workload_namespace",
          "server",
          "server_k8s_namespace_name");

  /** The usual name of a system, by the name that its exporter may have. */
  public static final Map<String, String> SYSTEM_NAMES =
      Map.of("pg", "postgres", "postgresql", "postgres", "mysqld", "mysql", "mongodb", "mongo");

  /** Words in the name of an exporter that do not say what it measures. */
  public static final Set<String> EXPORTER_WORDS = Set.of("prometheus", "metrics", "exporter");

  /** Words in the name of a store that do not say who owns it. */
  public static final Set<String> STORE_WORDS =
      Set.of("db", "database", "cache", "server", "main", "master", "primary");

  /** The usual labels of stacks, the best first. */
  public static final List<String> STACK_LABELS =
      Stream.concat(
              Stream.of("stack", "namespace", "kubernetes_namespace", "k8s_namespace_name"),
              Conventions.TEAM_LABELS.stream())
          .distinct()
          .toList();

  /** Labels that say where or what a target is, and not what it belongs to. */
  public static final Pattern PLACE_LABELS =
      Pattern.compile(
          "(.*_)?(job|instance|pod|container|endpoint|node|nodename|host|hostname|machine|rack|zone|az|region|dc|datacenter|os|arch|version|tier|layer|role|type|kind|lang|language|runtime|severity|priority|criticality|replica|managed_by|port|path)");

  /** Tools for the operators of stores. Their requests do not show that a store is theirs alone. */
  public static final Pattern CONSOLES =
      Pattern.compile(
          "pgadmin|pgweb|phpmyadmin|adminer|mongo-express|redis-?(insight|commander)|kibana|akhq|kafka-ui|operator");

  /** The names of deployments that only export the metrics of something else. */
  public static final String EXPORTER_DEPLOYMENTS = ".*exporter.*|.+-metrics";

  /** Finds the name of a web server or a proxy in that of a container or an image. */
  public static final Pattern PROXY_NAMES =
      Pattern.compile("\\b(nginx|caddy|traefik|haproxy|envoy|httpd|proxy)\\b");

  /** Matches the names that many sites give to their main service. */
  public static final String COMMON_SERVICES = "api|app|web|www";

  /** Finds the name of a store in that of a workload which has no telling metrics. */
  public static final Pattern STORE_NAMES =
      Pattern.compile(
          "\\b(db|pg|nats|cache)\\b|database|postgres|mysql|mariadb|mongo|redis|valkey|memcached|kafka|rabbit|elastic|opensearch|cassandra|clickhouse|minio");

  private Words() {}
}
