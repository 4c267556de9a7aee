package dev.panopticon.samples.cli;

import dev.panopticon.core.cause.Cause;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.text.Text;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the root causes of one cluster from round to round, and prints a line for each change.
 * Like an alert, a cause does not end while its queries fail, and maintenance mutes it. Not
 * thread-safe.
 */
final class CauseChanges {
  private Map<String, State> causes = Map.of();
  private @Nullable Rating rating;

  private record State(Rating rating, boolean isRecovering, List<String> nodes) {}

  /**
   * Returns a line for each root cause that is new, has changed or has ended. If there is none, the
   * first round and a new rating of the cluster still get a line.
   */
  List<String> next(Round round) {
    ClusterStatus status = round.status();

    Map<String, State> now = new LinkedHashMap<>(causes);
    now.keySet().removeIf(id -> !isUnanswered(status, id) && !isMuted(round, id));
    List<String> changes = new ArrayList<>();
    List<String> muted = new ArrayList<>();
    for (Cause cause : Cause.in(status)) {
      boolean isRecovering =
          status.component(cause.id()).filter(ComponentStatus::isRecovering).isPresent();
      State state = new State(cause.rating(), isRecovering, cause.nodes());
      if (!cause.isSource() && cause.components().stream().allMatch(id -> isMuted(round, id))) {
        muted.addAll(cause.components());
      } else {
        now.put(cause.id(), state);
        if (!state.equals(causes.get(cause.id()))) {
          changes.add(". " + began(cause, isRecovering));
        }
      }
    }
    causes.forEach(
        (id, last) -> {
          if (!now.containsKey(id)) {
            changes.add(". " + ended(status, id, last));
          }
        });
    Rating reported = reported(round, Subject.cluster()).orElse(status.rating());
    if (changes.isEmpty() && reported != rating) {
      changes.add(muted.isEmpty() ? "" : ". Maintenance mutes " + String.join(", ", muted) + ".");
    }
    causes = now;
    rating = reported;
    return changes.stream().map(change -> beginning(status) + change).toList();
  }

  private static boolean isUnanswered(ClusterStatus status, String id) {
    return id.equals(Cause.NODES)
        ? status.rootCauses().stream().anyMatch(cause -> cause.id().equals(RootCause.SOURCE))
        : !checks(status, id).allMatch(Signs::isOwn);
  }

  private static Stream<CheckStatus> checks(ClusterStatus status, String id) {
    return status.component(id).stream().flatMap(component -> component.checks().stream());
  }

  /** Returns whether a component is worse than was reported, which only maintenance allows. */
  private static boolean isMuted(Round round, String id) {
    return round
        .status()
        .component(id)
        .flatMap(one -> reported(round, Subject.component(id)).map(one.rating()::isWorseThan))
        .orElse(false);
  }

  private static Optional<Rating> reported(Round round, Subject subject) {
    return Optional.ofNullable(round.state().subjects().get(subject)).map(Tracked::told);
  }

  private static String beginning(ClusterStatus status) {
    return "%s %s: %s%s"
        .formatted(
            status.at().truncatedTo(ChronoUnit.SECONDS),
            VisibleText.of(status.cluster().id()),
            status.rating().word().toUpperCase(Locale.ROOT),
            StatusText.users(status, StatusSummary.of(status)));
  }

  private static String began(Cause cause, boolean isRecovering) {
    if (isRecovering || cause.isSource()) {
      return cause.sentence();
    }
    String what =
        cause.isNodes() ? "" : "Root cause %s is %s: ".formatted(cause.id(), cause.rating().word());
    String happened = (cause.sentence() + " " + cause.change()).stripTrailing();
    return (what + happened + " " + cause.firstStep()).stripTrailing();
  }

  private static String ended(ClusterStatus status, String id, State last) {
    if (id.equals(RootCause.SOURCE)) {
      return "The source of samples answers again.";
    }
    if (id.equals(Cause.NODES)) {
      return VisibleText.of(
          Text.and(last.nodes())
              + " no longer"
              + Text.plural(last.nodes().size(), " counts", " count")
              + " as gone.");
    }
    Optional<Rating> now = status.component(id).map(ComponentStatus::rating);
    if (now.isEmpty()) {
      return "%s is no longer in the rules. It was last rated %s."
          .formatted(id, last.rating().word());
    }
    if (!now.get().isHealthy()) {
      return "%s is %s, but no longer a root cause.".formatted(id, now.get().word());
    }
    List<String> excuses =
        checks(status, id).flatMap(check -> check.maintenance().stream()).distinct().toList();
    return excuses.isEmpty()
        ? id + " is healthy again."
        : VisibleText.of("%s counts as healthy: %s.".formatted(id, String.join("; ", excuses)));
  }
}
