package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The first commands of packs, for a component that runs on Kubernetes and for one that does not.
 */
class PodRunbooksTest {
  private static final Map<String, String> PLACES =
      Map.of(
          "runbook",
          "runbook: 'First: `kubectl -n shop logs deploy/door`.'",
          "pods",
          "stack: a, where: { namespace: shop, pod: door-* }",
          "where",
          "stack: a, where: { namespace: shop }",
          "odd name",
          "stack: a, where: { namespace: 'a; b' }",
          "machine",
          "stack: a",
          "own text",
          "stack: a, where: { namespace: shop }, checks: { reachable: { runbook: 'First: `call us`.' } }");

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          redis;           redis_servers: 1;                 where;    reachable;     `kubectl -n shop get pods -o wide`, and `kubectl -n shop exec POD -- redis-cli ping`
          redis;           redis_servers: 1;                 odd name; reachable;     `redis-cli ping`
          redis;           redis_servers: 1;                 machine;  reachable;     `redis-cli ping`
          redis;           redis_servers: 1;                 runbook;  reachable;     `redis-cli ping`
          redis;           redis_servers: 1;                 own text; reachable;     `call us`
          haproxy;         haproxy_servers: 1;               pods;     up;            `kubectl -n shop get pods -o wide | grep door`, and `kubectl -n shop logs POD`
          ingress-nginx;   ingress_controllers: 1;           pods;     configuration; `kubectl -n shop logs -l
          ingress-nginx;   ingress_controllers: 1;           pods;     certificates;  `kubectl get certificate -A`
          traefik-trends;  traefik_job: door;                pods;     entry-points;  `kubectl get endpointslices -A`
          traefik-trends;  traefik_job: door;                machine;  entry-points;  `docker ps -a`
          cloudnative-pg;  cnpg_instances: 1;                where;    up;            `kubectl cnpg status -n shop CNPG_CLUSTER`
          kubernetes-pods; deployment: a, deployment_job: a; pods;     progress;      `kubectl rollout status -n shop deployment/a`
          """)
  void runbook_startsWithACommandForItsPlace(
      String pack, String with, String place, String check, String start, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            "panopticon: 1\ncluster: c\ncomponents:\n  it: { extends: 'classpath:%s.yaml', with: { %s }, %s }\n"
                .formatted(pack, with, PLACES.get(place)));

    assertThat(RuleFiles.load(file).component("it").orElseThrow().checks())
        .filteredOn(one -> one.id().equals(check))
        .singleElement()
        .satisfies(one -> assertThat(one.about().runbook()).startsWith("First: " + start));
  }
}
