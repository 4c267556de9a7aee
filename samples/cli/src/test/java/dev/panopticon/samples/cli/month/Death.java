package dev.panopticon.samples.cli.month;

import dev.panopticon.samples.cli.month.Workload.Pod;

/** The ways in which all pods of a workload die, as kube-state-metrics shows them. */
enum Death {
  /** The program ends two seconds after each start. */
  CRASH,
  /** The pod is ready at once, and its liveness probe kills it after 20 seconds. */
  LIVENESS,
  /** The liveness probe kills it after 50 seconds, before it is ready. */
  KILLED_STARTING,
  /** It is ready after 10 seconds, and out of memory after 35. */
  MEMORY,
  INIT_CRASH,
  CONFIGURATION,
  IMAGE,
  UNSCHEDULABLE,
  QUOTA,
  /** It runs, and its readiness probe fails. */
  UNREADY,
  /** Its volume cannot be mounted. */
  MOUNT;

  private static final String WAITING = "pod_container_status_waiting_reason reason=%s 1";
  private static final String PENDING = "pod_status_phase phase=Pending 1";

  /** A container that ends again and again, with the pauses of the kubelet between its lives. */
  private record Loop(int restarts, boolean isRunning, long age) {
    static Loop after(long seconds, int life) {
      long age = seconds;
      int restarts = 0;
      for (int pause = 0; age >= life + pause; pause = Math.min(300, Math.max(10, 2 * pause))) {
        age -= life + pause;
        restarts++;
      }
      return new Loop(restarts, age < life, age);
    }
  }

  /** Returns whether it only happens to a pod that has yet to start. */
  boolean needsNewPod() {
    return this == INIT_CRASH || this == UNSCHEDULABLE || this == QUOTA || this == MOUNT;
  }

  boolean comesAndGoes() {
    return this == LIVENESS || this == MEMORY;
  }

  /** Lets the init container of a pod run. */
  static void initialize(Pod pod) {
    waitFor("PodInitializing", pod);
  }

  /** Gives a pod the state that it has some seconds after the fault began. */
  void apply(Pod pod, long seconds, long now) {
    pod.isReady = false;
    switch (this) {
      case CRASH -> loop(pod, Loop.after(seconds, 2), 2, "Error", now);
      case LIVENESS -> loop(pod, Loop.after(seconds, 20), 0, "Completed", now);
      case KILLED_STARTING -> loop(pod, Loop.after(seconds, 50), 50, "Error", now);
      case MEMORY -> loop(pod, Loop.after(seconds, 35), 10, "OOMKilled", now);
      case INIT_CRASH -> {
        Loop loop = Loop.after(seconds, 5);
        initialize(pod);
        pod.series.add("pod_init_container_status_restarts_total container=init " + loop.restarts);
        if (!loop.isRunning) {
          pod.series.add(
              "pod_init_container_status_waiting_reason container=init,reason=CrashLoopBackOff 1");
        }
      }
      case CONFIGURATION -> waitFor("CreateContainerConfigError", pod);
      case IMAGE -> waitFor(seconds % 90 < 30 ? "ErrImagePull" : "ImagePullBackOff", pod);
      case UNSCHEDULABLE -> {
        pod.isScheduled = false;
        pod.series.add(PENDING);
        pod.series.add("pod_status_unschedulable container=app 1");
      }
      case MOUNT -> waitFor("ContainerCreating", pod);
      case QUOTA, UNREADY -> {}
    }
  }

  private static void waitFor(String reason, Pod pod) {
    pod.isReady = false;
    pod.series.add(PENDING);
    pod.series.add(WAITING.formatted(reason));
  }

  private static void loop(Pod pod, Loop loop, int startSeconds, String reason, long now) {
    pod.restarts += loop.restarts;
    pod.startedAt = now - loop.age;
    pod.isReady = loop.isRunning && loop.age >= startSeconds;
    if (loop.restarts > 0) {
      pod.series.add("pod_container_status_last_terminated_reason reason=%s 1".formatted(reason));
    }
    if (!loop.isRunning) {
      pod.series.add(WAITING.formatted("CrashLoopBackOff"));
    }
  }
}
