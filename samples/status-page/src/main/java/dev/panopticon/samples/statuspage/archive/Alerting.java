package dev.panopticon.samples.statuspage.archive;

import java.time.Instant;
import java.util.Map;

/**
 * What became of the alerts of a cluster, at the time of a round.
 *
 * @param accepted when an Alertmanager first accepted the latest alert of each component
 * @param silencers who has muted the alerts of a component in Alertmanager, by its id
 * @param obstacle a sentence on why no alert can be sent; empty if alerts can be sent
 */
public record Alerting(
    Map<String, Instant> accepted, Map<String, String> silencers, String obstacle) {

  /** The state of a page without an Alertmanager. */
  public static final Alerting NONE = impossible("The page had no Alertmanager.");

  /** Copies the maps. */
  public Alerting {
    accepted = Map.copyOf(accepted);
    silencers = Map.copyOf(silencers);
  }

  /** Returns the state of a page that sends no alerts, for a reason. */
  public static Alerting impossible(String obstacle) {
    return new Alerting(Map.of(), Map.of(), obstacle);
  }
}
