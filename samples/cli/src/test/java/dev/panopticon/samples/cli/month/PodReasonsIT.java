package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Workloads whose pods are down for different reasons, with the rules from {@code init}. */
class PodReasonsIT {
  private static final String WAITING = "pod_container_status_waiting_reason reason=%s 1";

  /** Their names begin alike, so that a reason of one must not be taken for that of another. */
  private static final List<Broken> FAULTS =
      List.of(
          new Broken("app", "is Running, but not Ready", "describe pod"),
          new Broken(
              "app-image",
              "cannot be pulled (ErrImagePull)",
              "describe pod",
              WAITING.formatted("ErrImagePull")),
          new Broken(
              "app-secret",
              "(CreateContainerConfigError)",
              "describe pod",
              WAITING.formatted("CreateContainerConfigError")),
          new Broken(
              "app-memory",
              "is OOMKilled at its limit of 64 MiB",
              "describe pod",
              WAITING.formatted("CrashLoopBackOff"),
              "pod_container_status_last_terminated_reason reason=OOMKilled 1",
              "pod_container_resource_limits resource=memory 67108864"),
          new Broken(
              "app-exit",
              "with the exit code 3",
              "-c app`",
              WAITING.formatted("CrashLoopBackOff"),
              "pod_container_status_last_terminated_exitcode container=app 3"),
          new Broken(
              "app-setup",
              "its init container migrate fails",
              "-c migrate",
              "pod_init_container_status_waiting_reason container=migrate,reason=CrashLoopBackOff 1"),
          new Broken(
              "app-large",
              "(Unschedulable)",
              "describe pod",
              "pod_status_unschedulable container=app 1"),
          new Broken(
              "app-volume",
              "PersistentVolumeClaim data is not bound",
              "describe pvc data",
              "pod_status_unschedulable container=app 1",
              "pod_status_phase phase=Pending 1",
              "pod_spec_volumes_persistentvolumeclaims_info persistentvolumeclaim=data 1",
              "persistentvolumeclaim_status_phase persistentvolumeclaim=data,phase=Pending,pod= 1"),
          new Broken(
              "app-claim",
              "PersistentVolumeClaim logs does not exist",
              "describe pod",
              "pod_status_unschedulable container=app 1",
              "pod_status_phase phase=Pending 1",
              "pod_spec_volumes_persistentvolumeclaims_info persistentvolumeclaim=logs 1"),
          new Broken(
              "app-evicted",
              "was Evicted",
              "describe pod",
              "pod_status_reason reason=Evicted 1",
              "pod_status_phase phase=Failed 1"),
          new Broken(
              "app-mount",
              "(PodInitializing)",
              "describe pod",
              WAITING.formatted("PodInitializing"),
              "pod_status_reason reason=Evicted 1"),
          new Broken(
              "app-hook",
              "(PostStartHookError)",
              "describe pod",
              WAITING.formatted("PostStartHookError"),
              "pod_container_status_last_terminated_reason reason=OOMKilled 1"),
          new Broken(
              "app-disk",
              "no metric shows whether its PersistentVolumeClaim logs exists",
              "describe pod",
              "pod_status_unschedulable container=app 1",
              "pod_status_phase phase=Pending 1",
              "pod_spec_volumes_persistentvolumeclaims_info persistentvolumeclaim=logs 1"),
          new Broken(
              "app-gated",
              "is waiting (Pending)",
              "describe pod",
              "pod_status_phase phase=Pending 1"),
          new Broken(
              "app-once",
              "is Running, but not Ready",
              "describe pod",
              "pod_container_status_last_terminated_reason reason=OOMKilled 1"));

  record Broken(String name, String reason, String command, List<String> series) {
    Broken(String name, String reason, String command, String... series) {
      this(name, reason, command, List.of(series));
    }
  }

  /** Reasons are looked up for at most ten causes at a time. Only the first batch has a claim. */
  static List<List<Broken>> batches() {
    return List.of(FAULTS.subList(0, 10), FAULTS.subList(10, FAULTS.size()));
  }

  @ParameterizedTest(name = "batch {index}")
  @MethodSource("batches")
  void eachCause_saysWhy_andItsFirstStepNamesAPodThatHasTheFault(
      List<Broken> faults, @TempDir Path folder) throws Exception {
    Site site = new Site();
    List<Workload> workloads =
        faults.stream()
            .map(one -> site.deploy("shop", one.name(), Program.WITHOUT_METRICS).replicas(1))
            .toList();
    site.run(20);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    for (int i = 0; i < faults.size(); i++) {
      workloads.get(i).startSeconds = Integer.MAX_VALUE;
      workloads.get(i).podSeries.addAll(faults.get(i).series());
    }
    // The nodes would be a cause of their own if most pods were down.
    site.deploy("other", "many", Program.WITHOUT_METRICS).replicas(50);
    site.run(3);

    try (SiteServer server = new SiteServer(site, folder)) {
      List<Cause> causes =
          server.causes(server.init(calm), site.scrapes.now().minus(Scrapes.INTERVAL));

      for (int i = 0; i < faults.size(); i++) {
        Broken fault = faults.get(i);
        Cause cause =
            causes.stream().filter(one -> one.id().equals(fault.name())).findFirst().orElseThrow();
        assertThat(cause.reason()).as(fault.name()).contains(fault.reason());
        assertThat(cause.sentence()).contains(cause.reason());
        assertThat(cause.firstStep()).contains("kubectl -n shop", fault.command());
        if (!fault.command().contains("pvc")) {
          assertThat(cause.firstStep()).contains(workloads.get(i).pods.get(0).name);
        }
      }
    }
  }
}
