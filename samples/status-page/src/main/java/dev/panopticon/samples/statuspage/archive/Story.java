package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Symptom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a report needs to know of an incident, besides its ratings. Each round adds to it.
 *
 * @param harm orders the sentences on users: the greatest is kept
 * @param users a sentence on what users got at the worst moment
 * @param changed a sentence on what changed before the incident; may be empty
 * @param alerted when an Alertmanager accepted its first alert
 * @param obstacle a sentence on what kept the alert from people; may be empty
 */
public record Story(
    double harm, String users, String changed, Optional<Instant> alerted, String obstacle) {

  static final Story EMPTY = new Story(-1, "", "", Optional.empty(), "");

  private static final int SERVED = 0;
  private static final int NOT_MEASURED = 1;
  private static final int HARMED_BY_OTHERS = 2;

  /** The share of failed requests is added to these two. */
  private static final int DEGRADED = 3;

  private static final int FAILING = 5;

  /** An alert can be accepted shortly before the first round of its incident is saved. */
  private static final Duration ALERT_LEAD = Duration.ofSeconds(2);

  /** Returns what one round says about the incident of these components. */
  static Story of(Summary summary, Set<String> involved, Optional<Cause> cause) {
    ClusterStatus status = summary.status();
    String obstacle =
        cause.filter(summary::isInMaintenance).isPresent() ? "The cause was in maintenance." : "";
    String changed = cause.map(Cause::change).orElse("");
    Optional<Symptom> worst = Symptom.worst(status, id -> true);
    Optional<Symptom> own = Symptom.worst(status, involved::contains);
    String users = summary.sentences().users();
    double harm;
    if (own.isPresent()) {
      Symptom symptom = own.get();
      harm =
          (symptom.check().rating() == Rating.CRITICAL ? FAILING : DEGRADED)
              + symptom.failedShare();
      users =
          own.equals(worst) && !users.isEmpty()
              ? "At worst, " + users.replaceFirst("^users are affected: ", "")
              : "At worst, " + symptom.clause();
    } else if (worst.isPresent()) {
      harm = HARMED_BY_OTHERS;
      users = "Users were affected at the same time, by another cause";
    } else if (users.isEmpty()) {
      harm = NOT_MEASURED;
      users = "Not measured, for all or part of the time";
    } else {
      harm = SERVED;
      users = "Served in every poll";
    }
    return new Story(harm, users + ".", changed, Optional.empty(), obstacle);
  }

  /** Returns a copy with what became of the alerts of these components since an instant. */
  Story with(Alerting alerting, Collection<String> components, Instant from) {
    Optional<Map.Entry<String, Instant>> first =
        alerting.accepted().entrySet().stream()
            .filter(alert -> components.contains(alert.getKey()))
            .filter(alert -> !alert.getValue().isBefore(from.minus(ALERT_LEAD)))
            .min(Map.Entry.comparingByValue());
    String why =
        first
            .map(alert ->
                Optional.ofNullable(alerting.silencers().get(alert.getKey()))
                    .map(by -> "A silence by " + by + " muted it.")
                    .orElse(""))
            .orElse(obstacle.isEmpty() ? alerting.obstacle() : obstacle);
    return new Story(
        harm,
        users,
        changed,
        first.map(alert -> alert.getValue().truncatedTo(ChronoUnit.MILLIS)),
        why);
  }

  /** Returns the worst harm, the first change and the first alert of both stories. */
  Story and(Story later) {
    Story worst = later.harm > harm ? later : this;
    boolean isLaterFirst =
        later.alerted.isPresent()
            ? alerted.filter(at -> !at.isAfter(later.alerted.get())).isEmpty()
            : alerted.isEmpty() && !later.obstacle.isEmpty();
    Story alert = isLaterFirst ? later : this;
    return new Story(
        worst.harm,
        worst.users,
        changed.isEmpty() ? later.changed : changed,
        alert.alerted,
        alert.obstacle);
  }
}
