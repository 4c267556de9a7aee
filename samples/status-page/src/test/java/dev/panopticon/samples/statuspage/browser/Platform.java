package dev.panopticon.samples.statuspage.browser;

import dev.panopticon.samples.statuspage.RunningPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A made-up cluster of 60 components on 200 nodes in five racks. Two nodes are gone. */
final class Platform {
  private static final int NODES = 200;
  private static final Set<Integer> GONE = Set.of(83, 84);
  private static final String GROUPS =
      """
      Shop, Checkout, Web shop, Mobile API, Partner API, Login, Images, Load balancer, DNS, \
      Certificates, Mail gateway
      Services, Order API, Invoices, Returns, Cart, Catalogue, Prices, Stock, Payments, Shipping, \
      Accounts
      Search and data, Search index, Analytics, Search, Recommendations, Reports, Events, Exports, \
      Feature flags, Sessions, Forecasts
      Stores, Orders DB, Catalogue DB, Customers DB, Payments DB, Redis cache, Redis sessions, \
      Elasticsearch, MinIO, Ceph, Backups
      Messaging and keys, Kafka, Kafka Connect, RabbitMQ, Schema registry, Vault, Consul, etcd, \
      ZooKeeper, Image registry, Build runners
      Infrastructure, Hosts, Kubernetes API, Kubernetes nodes, CoreDNS, Ingress, Storage network, \
      Prometheus, Alertmanager, Logs, Clocks
      """;
  private static final Map<String, String> NEEDS =
      Map.of(
          "checkout",
          "order-api: hard",
          "order-api",
          "orders-db: hard, redis-sessions: warn, vault: warn",
          "invoices",
          "orders-db: warn",
          "returns",
          "orders-db: warn",
          "search-index",
          "kafka: hard",
          "analytics",
          "kafka: hard");
  private static final String COMPONENT =
      """
        %1$s:
          title: %2$s
          group: %3$s
          runbook: "First: `systemctl status %1$s`."
          depends-on: { %4$s }
          voters: %5$d
          jobs: %1$s
          checks:
            primary:
              title: Primary
              fault: has no primary
              query: sees_primary{job="%1$s"}
              healthy: value == 1
      """;

  private Platform() {}

  /** Writes rules and samples in which some components are broken, and starts the page on them. */
  static RunningPage serve(Path temp, String... broken) throws IOException {
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: platform\ntitle: Platform\ncomponents:\n");
    StringBuilder samples = new StringBuilder();
    for (String line : GROUPS.lines().toList()) {
      List<String> names = List.of(line.split(", "));
      for (String title : names.subList(1, names.size())) {
        String id = title.toLowerCase(Locale.ROOT).replace(' ', '-');
        int first = id.equals("kafka") ? 81 : 1;
        int count = Map.of("hosts", NODES, "kafka", 5).getOrDefault(id, 3);
        rules.append(
            COMPONENT.formatted(id, title, names.get(0), NEEDS.getOrDefault(id, ""), count));
        for (int node = first; node < first + count; node++) {
          samples.append(samples(id, node, List.of(broken).contains(id)));
        }
      }
    }
    return LabPage.serve(
        temp,
        Files.writeString(temp.resolve("platform.yaml"), rules),
        "--interval=5s",
        "--samples",
        Files.writeString(temp.resolve("platform.prom"), samples));
  }

  private static String samples(String job, int node, boolean isBroken) {
    String labels =
        "{job=\"%s\",instance=\"node%03d:9100\",rack=\"%c\"}"
            .formatted(job, node, 'A' + (node - 1) / 40);
    return GONE.contains(node)
        ? "up" + labels + " 0\n"
        : "up%1$s 1\nsees_primary%1$s %2$d\n".formatted(labels, isBroken ? 0 : 1);
  }
}
