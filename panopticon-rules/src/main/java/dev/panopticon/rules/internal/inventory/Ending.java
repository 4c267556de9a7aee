package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.text.PodNames;
import java.util.regex.Pattern;

/** The endings by which related names differ. */
public enum Ending {
  /** Of workloads that replace each other in a release. */
  VARIANT(String.join("|", PodNames.VARIANTS)),
  /** Of a workload, as in the examples of Kubernetes. Its Service lacks it. */
  KIND("-deployment|-deploy|-statefulset|-sts|-rollout"),
  /** Of the workloads or Services that get a new version first. */
  TRIAL("-canary|-preview"),
  /**
   * Of a Service, after the name of its workload. Argo Rollouts has an active and a preview one.
   */
  SERVICE("-headless|-hl|-svc|-service|-metrics|-active|-preview"),
  /** Of a route or an ingress, after the name of its Service. */
  ROUTE("(-(https?|grpc|tls|tcp|public|internal|external|ingress|(http|grpc|ingress)?route))+"),
  /** Of the workloads that are one store together. */
  ROLE("-master|-leader|-replicas?|-read|-secondary|-slave|-follower|-arbiter"),
  /** Of a copy of a store, which may be a cluster of its own. */
  STANDBY("-standby");

  private final Pattern pattern;

  Ending(String alternatives) {
    this.pattern = Pattern.compile("(?:" + alternatives + ")$");
  }

  /** Returns a name without this ending. */
  public String strip(String name) {
    return pattern.matcher(name).replaceFirst("");
  }

  /** Returns whether a name has this ending. */
  public boolean ends(String name) {
    return pattern.matcher(name).find();
  }
}
