package dev.panopticon.prometheus;

import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import java.time.Clock;
import java.util.List;

/** Lets the simulation create a reconciler that needs no HTTP server. */
public final class Reconcilers {
  private Reconcilers() {}

  public static SilenceReconciler of(
      AlertmanagerApi api, String cluster, String marker, Clock clock) {
    return new SilenceReconciler(List.of(api), cluster, marker, clock);
  }
}
