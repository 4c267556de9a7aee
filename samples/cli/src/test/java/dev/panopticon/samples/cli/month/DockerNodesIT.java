package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.Sampled;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three Docker machines with one service each, and the rules from {@code init}. */
@Sampled
class DockerNodesIT {
  private static final List<String> MACHINES = List.of("ash", "birch", "cedar");
  private static final String LABEL = ",container_label_com_docker_";

  @TempDir private Path folder;
  private final Scrapes scrapes = new Scrapes();

  /** How Prometheus finds the node exporter and cAdvisor. */
  enum Targets {
    /** Compose, with fixed addresses and a job for each cAdvisor. */
    STATIC,
    /** Swarm, with the addresses of the nodes. Those of a lost node are dropped. */
    NODE_ADDRESSES,
    /** Swarm, with an overlay address for each task. Those of a lost node are dropped. */
    OVERLAY
  }

  @ParameterizedTest
  @EnumSource(Targets.class)
  void lostMachine_isNamed_andItsServiceIsCritical(Targets targets) throws Exception {
    run(targets, 1, Set.of());
    run(targets, 2, Set.of());
    Instant calm = last();
    run(targets, 2, Set.of("node"));
    Instant withoutExporter = last();
    run(targets, 2, Set.of("node", "cadvisor"));

    try (SiteServer server = new SiteServer(scrapes, folder)) {
      String rules = server.init(calm);
      ClusterStatus lost = server.status(rules, last());

      assertThat(rules).doesNotContain("classpath:containers.yaml");
      assertThat(server.update(rules, calm)).isEqualTo(rules);
      assertThat(server.status(rules, calm).causes()).as(rules).isEmpty();
      assertThat(server.status(rules, withoutExporter).causes())
          .map(Cause::id)
          .containsExactly("linux-host");
      assertThat(lost.component("on-cedar").orElseThrow().rating())
          .as(lost.explain())
          .isEqualTo(Rating.CRITICAL);
      assertThat(lost.causes())
          .as(lost.explain())
          .map(Cause::nodes)
          .containsExactly(List.of("cedar"));
      assertThat(lost.causes().get(0).sentence()).contains("or Docker has stopped there");
      assertThat(lost.causes().get(0).firstStep()).contains("`ssh cedar docker ps`");
      assertThat(lost.causes().get(0).otherFaults())
          .singleElement()
          .asString()
          .contains("on-cedar has no running container");
    }
  }

  private Instant last() {
    return scrapes.now().minus(Scrapes.INTERVAL);
  }

  /** Scrapes for twelve minutes. Each deployment of the agents has new overlay addresses. */
  private void run(Targets targets, int deployment, Set<String> deadOnCedar) {
    for (int scrape = 0; scrape < 24; scrape++, scrapes.next()) {
      for (String machine : MACHINES) {
        int number = MACHINES.indexOf(machine) + 1;
        Set<String> dead = machine.equals("cedar") ? deadOnCedar : Set.of();
        boolean isOverlay = targets == Targets.OVERLAY;
        String host = (isOverlay ? "10.0." + deployment + "." : "192.0.2.") + number;
        String exporter = "job=node,instance=%s:9100".formatted(host);
        String agent =
            "job=%s,instance=%s:8080"
                .formatted(
                    targets == Targets.STATIC ? "cadvisor-" + machine : "cadvisor",
                    isOverlay ? host + "0" : host);
        if (scrape(targets, exporter, !dead.contains("node"))) {
          scrapes.gauge("node_uname_info", exporter + ",nodename=" + machine, 1);
          scrapes.gauge("node_memory_MemAvailable_bytes", exporter, 4e9);
          scrapes.gauge("node_memory_MemTotal_bytes", exporter, 8e9);
          scrapes.gauge("node_filefd_allocated", exporter, 100);
          scrapes.gauge("node_filefd_maximum", exporter, 1e6);
        }
        if (scrape(targets, agent, !dead.contains("cadvisor"))) {
          exposeContainer(agent + identity(targets, machine));
        }
      }
    }
  }

  private boolean scrape(Targets targets, String target, boolean isUp) {
    if (isUp || targets == Targets.STATIC) {
      scrapes.gauge("up", target, isUp ? 1 : 0);
    }
    return isUp;
  }

  private void exposeContainer(String labels) {
    scrapes.gauge("container_last_seen", labels, scrapes.now().getEpochSecond());
    scrapes.gauge("container_start_time_seconds", labels, 1.7e9);
    scrapes.gauge("container_spec_memory_limit_bytes", labels, 0);
    scrapes.gauge("container_memory_working_set_bytes", labels, 1e8);
  }

  private static String identity(Targets targets, String machine) {
    String labels =
        targets == Targets.STATIC
            ? ",name=shop-on-%2$s-1%1$scompose_project=shop%1$scompose_service=on-%2$s"
            : ",name=on-%2$s.1.x%1$sswarm_service_name=on-%2$s%1$sswarm_node_id=id-of-%2$s";
    return ",id=/docker/1,image=app:1" + labels.formatted(LABEL, machine);
  }
}
