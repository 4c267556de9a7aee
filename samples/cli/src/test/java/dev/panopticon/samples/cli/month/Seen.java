package dev.panopticon.samples.cli.month;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.testing.PlainAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a user saw in one round, and the notifications that it sent.
 *
 * @param teams the team of each cause, by its id
 * @param pagedTeams the teams that have a critical alert; an empty string for the default route
 * @param plainAlerts the {@link PlainAlerts} whose conditions hold
 * @param earlierPlainAlerts those of the round before
 */
record Seen(
    Instant at,
    Rating rating,
    List<String> causes,
    int pages,
    int warnings,
    ServiceState service,
    String summary,
    String sentences,
    String unmeasured,
    List<String> faults,
    Map<String, String> teams,
    Set<String> pagedTeams,
    Set<String> plainAlerts,
    Set<String> earlierPlainAlerts) {

  static Seen of(Round round, int pages, int warnings, Map<Instant, Set<String>> plainAlerts) {
    ClusterStatus status = round.status();
    List<String> faults = new ArrayList<>();
    for (ComponentStatus one : status.components()) {
      for (CheckStatus check : one.troubled()) {
        faults.add(one.component().id() + "/" + check.check().id() + " " + check.rating().word());
      }
    }
    return new Seen(
        status.at(),
        status.rating(),
        status.causes().stream().map(Cause::id).toList(),
        pages,
        warnings,
        status.service(),
        status.summary(),
        status.causes().toString(),
        status.unmeasured(),
        faults,
        status.causes().stream()
            .flatMap(cause -> status.cluster().component(cause.id()).stream())
            .collect(
                Collectors.toMap(Component::id, one -> team(one.labels()), (one, same) -> one)),
        round.state().incidents().stream()
            .flatMap(incident -> incident.alerts().stream())
            .filter(alert -> alert.severity() == Rating.CRITICAL)
            .map(alert -> team(alert.labels()))
            .collect(Collectors.toSet()),
        plainAlerts.getOrDefault(status.at(), Set.of()),
        plainAlerts.getOrDefault(status.at().minus(Scrapes.INTERVAL), Set.of()));
  }

  private static String team(Map<String, String> labels) {
    return labels.getOrDefault("team", "");
  }

  /** Describes the rounds in which something changed. */
  static String story(List<Seen> rounds) {
    StringBuilder text = new StringBuilder();
    String before = "";
    for (Seen one : rounds) {
      String state = "%s, causes %s, checks %s".formatted(one.rating, one.causes, one.faults);
      if (!state.equals(before) || one.pages > 0) {
        long seconds = Duration.between(rounds.get(0).at, one.at).toSeconds();
        text.append(
            "%n%5d s: %s%s".formatted(seconds, state, one.pages > 0 ? " PAGE " + one.summary : ""));
      }
      before = state;
    }
    return text.toString();
  }
}
