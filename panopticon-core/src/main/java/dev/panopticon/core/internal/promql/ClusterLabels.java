package dev.panopticon.core.internal.promql;

import java.util.List;

/** The labels by which a store usually tells its clusters apart. */
public final class ClusterLabels {
  /** The usual names of such a label. */
  public static final List<String> NAMES =
      List.of("cluster", "cluster_name", "k8s_cluster", "k8s_cluster_name", "kubernetes_cluster");

  private ClusterLabels() {}
}
