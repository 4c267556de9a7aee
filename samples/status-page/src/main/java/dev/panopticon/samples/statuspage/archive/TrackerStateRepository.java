package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.rules.json.TrackerStateJson;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The saved state of the status tracker. */
final class TrackerStateRepository {
  private static final Logger LOG = LoggerFactory.getLogger(TrackerStateRepository.class);

  /** A state in which only time has passed is written this often. */
  private static final Duration BETWEEN_REPEATS = Duration.ofMinutes(1);

  private final Database database;
  private TrackerState latest = TrackerState.empty();
  private Instant written = Instant.MIN;

  TrackerStateRepository(Database database) {
    this.database = database;
  }

  /** Saves a state, unless it repeats one that was just written; part of a transaction. */
  void save(TrackerState state) throws SQLException {
    Instant at = state.at().orElse(Instant.MIN);
    boolean isRepeated =
        at.isAfter(written)
            && at.isBefore(written.plus(BETWEEN_REPEATS))
            && isCalmRepeat(state, latest);
    latest = state;
    if (!isRepeated) {
      write();
    }
  }

  /** Writes the last state if it was skipped; part of a transaction. */
  void flush() throws SQLException {
    if (latest.at().filter(written::isBefore).isPresent()) {
      write();
    }
  }

  private void write() throws SQLException {
    database.update("merge into tracker values (1, ?)", TrackerStateJson.print(latest));
    written = latest.at().orElse(Instant.MIN);
  }

  /** Writes the next state in any case, as the last one was not saved. */
  void forgetLast() {
    latest = TrackerState.empty();
    written = Instant.MIN;
  }

  /** Returns whether nothing is wrong, and nothing but the time has changed. */
  private static boolean isCalmRepeat(TrackerState state, TrackerState before) {
    return Stream.of(state, before).allMatch(one -> one.faults().isEmpty())
        && state.incidents().equals(before.incidents())
        && state.maintenance().equals(before.maintenance())
        && state.subjects().equals(before.subjects())
        && state.checks().entrySet().stream()
            .allMatch(check -> isCalmRepeat(check.getValue(), before.checks().get(check.getKey())));
  }

  private static boolean isCalmRepeat(CheckMemory now, @Nullable CheckMemory before) {
    return before != null
        && now.measured().isHealthy()
        && now.known()
            .map(TrackerState.Known::rule)
            .equals(before.known().map(TrackerState.Known::rule))
        && (now.voters().equals(before.voters())
            || Set.copyOf(now.voters()).equals(Set.copyOf(before.voters())))
        && before.equals(
            new CheckMemory(
                now.measured(),
                now.evidence(),
                before.known(),
                now.standing(),
                now.changes(),
                before.voters(),
                now.votes(),
                now.failing(),
                now.interrupted(),
                now.streaks(),
                now.origins(),
                now.gapSince(),
                now.doubtedSince()));
  }

  /** Returns the saved state; empty if there is none. */
  TrackerState read() {
    return database.read("select state from tracker", row -> row.getString(1)).stream()
        .findFirst()
        .map(TrackerStateRepository::state)
        .orElse(TrackerState.empty());
  }

  /** Starts with an empty state if the saved one has another version. */
  private static TrackerState state(String text) {
    try {
      return TrackerStateJson.read(text);
    } catch (IllegalArgumentException unreadable) {
      LOG.warn("{}; starting with an empty state", unreadable.getMessage());
      return TrackerState.empty();
    }
  }
}
