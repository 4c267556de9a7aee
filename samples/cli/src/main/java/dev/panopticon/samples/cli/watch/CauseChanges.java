package dev.panopticon.samples.cli.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.CauseTracker;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState.Tracked;
import dev.panopticon.samples.cli.status.StatusText;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints a line for each cause of one cluster that begins, changes or ends. Not thread-safe. */
final class CauseChanges {
  private final CauseTracker causes = CauseTracker.create();
  private @Nullable Rating rating;
  private String unmeasured = "";

  /**
   * Returns a line for each root cause that is new, has changed or has ended. If there is none, the
   * first round and a new rating of the cluster still get a line.
   */
  List<String> next(Round round) {
    ClusterStatus status = round.status();

    List<String> changes = new ArrayList<>();
    for (CauseEvent event : causes.track(round)) {
      boolean hasEnded = event.kind() == CauseEvent.Kind.ENDED;
      changes.add(". " + (hasEnded ? ended(status, event.cause()) : began(event.cause())));
    }
    List<String> muted =
        status.causes().stream()
            .filter(round::isMuted)
            .flatMap(cause -> cause.components().stream())
            .toList();
    String gaps = status.unmeasured();
    if (!gaps.isEmpty() && !gaps.equals(unmeasured)) {
      changes.add(". " + gaps);
    }
    unmeasured = gaps;
    Rating reported = reported(round, Subject.cluster()).orElse(status.rating());
    if (changes.isEmpty() && reported != rating) {
      changes.add(muted.isEmpty() ? "" : ". Maintenance mutes " + String.join(", ", muted) + ".");
    }
    rating = reported;
    return changes.stream().map(change -> beginning(status) + change).toList();
  }

  private static Stream<CheckStatus> checks(ClusterStatus status, String id) {
    return status.component(id).stream().flatMap(component -> component.checks().stream());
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

  private static String began(Cause cause) {
    if (cause.isRecovering() || cause.isSource()) {
      return cause.sentence();
    }
    String what =
        cause.isNodes() ? "" : "Root cause %s is %s: ".formatted(cause.id(), cause.rating().word());
    String happened = (cause.sentence() + " " + cause.change()).stripTrailing();
    return (what + happened + " " + cause.firstStep()).stripTrailing();
  }

  private static String ended(ClusterStatus status, Cause last) {
    String id = last.id();
    if (last.isSource()) {
      return "The source of samples answers again.";
    }
    if (last.isNodes()) {
      return VisibleText.of(
          Text.and(last.nodes())
              + " no longer"
              + Text.plural(last.nodes().size(), " counts", " count")
              + " as lost.");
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
