package dev.panopticon.samples.cli.month;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What a user saw in one round, and the notifications that it sent. */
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
    List<String> faults) {

  static Seen of(ClusterStatus status, int pages, int warnings) {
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
        faults);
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
