package dev.panopticon.core.evidence;

import dev.panopticon.core.internal.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that changed in a component, such as its version. Immutable.
 *
 * <p>It is no record, because Javadoc 17 fails on a hidden method that has a type inside one.
 */
public final class RecentChange {
  /** A change may be seen this much later than its effect, as another target may show it. */
  public static final Duration MAX_DELAY = Duration.ofSeconds(30);

  /** A restart hurts at once or not at all. */
  private static final Duration MAX_RESTART_LEAD = Duration.ofMinutes(2);

  private static final int MAX_NAME = 40;

  private final Kind kind;
  private final String component;
  private final Instant at;
  private final List<String> hosts;
  private final String from;
  private final String to;
  private final Outcome outcome;

  private RecentChange(
      Kind kind,
      String component,
      Instant at,
      List<String> hosts,
      String from,
      String to,
      Outcome outcome) {
    this.kind = kind;
    this.component = component;
    this.at = at;
    this.hosts = hosts;
    this.from = from;
    this.to = to;
    this.outcome = outcome;
  }

  /** Creates a change of which it is not known that it was harmless. */
  public RecentChange(
      Kind kind, String component, Instant at, List<String> hosts, String from, String to) {
    this(kind, component, at, hosts, from, to, Outcome.SUSPECT);
  }

  /** Returns its kind. */
  public Kind kind() {
    return kind;
  }

  /** Returns the id of its component. */
  public String component() {
    return component;
  }

  /** Returns when it was seen. */
  public Instant at() {
    return at;
  }

  /** Returns the hosts on which it was seen, as far as the series name them. */
  public List<String> hosts() {
    return hosts;
  }

  /** Returns the old version, or an empty string for other kinds. */
  public String from() {
    return from;
  }

  /** Returns the new version, or an empty string for other kinds. */
  public String to() {
    return to;
  }

  /** Returns whether the component is known to have worked after it. */
  public Outcome outcome() {
    return outcome;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RecentChange change && values().equals(change.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }

  @Override
  public String toString() {
    return values().toString();
  }

  private List<Object> values() {
    return List.of(kind, component, at, hosts, from, to, outcome);
  }

  /** Returns a copy with another outcome. */
  public RecentChange with(Outcome found) {
    return new RecentChange(kind, component, at, hosts, from, to, found);
  }

  /** Returns whether it counts as harmless, which it does until the source has answered. */
  public boolean isHarmless() {
    return outcome != Outcome.SUSPECT;
  }

  /** The answers to the question whether a component worked for a while after its change. */
  public enum Outcome {
    WORKED,
    SUSPECT,
    UNANSWERED
  }

  /** The kinds of change, the most telling first. */
  public enum Kind {
    /** A label shows a new version. */
    VERSION,
    /** A deployment started other pods. */
    ROLLOUT,
    /** The time at which the configuration was last loaded moved. */
    RELOAD,
    /** The start time of a process moved. */
    RESTART;

    /** Returns its key in rule files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether somebody made this change. A restart may be an effect of the fault. */
  public boolean isDeliberate() {
    return kind != Kind.RESTART;
  }

  /** Returns whether it happened at the right time to have caused a fault with this start. */
  public boolean fits(Instant start, Duration together) {
    return !at.isBefore(start.minus(together))
        && (isDeliberate()
            ? !at.isAfter(start.plus(MAX_DELAY))
            : !at.isAfter(start) && !at.isBefore(start.minus(MAX_RESTART_LEAD)));
  }

  /** Returns a sentence that gives its time relative to the start of a fault. */
  public String sentence(Instant start) {
    return clause(start) + ".";
  }

  /** Returns the sentence for a change that is not the cause of a fault. */
  public String harmlessSentence(Instant start) {
    return clause(start) + (outcome == Outcome.WORKED ? ", and worked afterwards." : ".");
  }

  private String clause(Instant start) {
    String what =
        switch (kind) {
          case VERSION -> "was updated from %s to %s".formatted(brief(from), brief(to));
          case ROLLOUT -> "was redeployed";
          case RELOAD -> "reloaded its configuration";
          case RESTART ->
              hosts.isEmpty() || hosts.equals(List.of(component))
                  ? "was restarted"
                  : "was restarted on "
                      + Text.and(hosts.stream().map(RecentChange::brief).toList());
        };
    long seconds = Duration.between(at, start).toSeconds();
    String when =
        seconds < 5
            ? "at about the same time"
            : seconds < 120 ? seconds + " s earlier" : seconds / 60 + " min earlier";
    return "%s %s, %s".formatted(component, what, when);
  }

  private static String brief(String label) {
    return Text.visible(Text.abbreviate(label, MAX_NAME));
  }
}
