package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The history before the first round of an archive. It is collected in memory and added in one
 * transaction, so that a replay that is broken off leaves nothing behind. Not thread-safe.
 */
public final class ReplayedPast implements AutoCloseable {
  /** The time between two snapshots of a replay. */
  public static final Duration STEP = Duration.ofMinutes(1);

  private static final int MIN_STEPS_BETWEEN_VALUES = 5;

  /** All values stay in memory until the end, so the charts of many checks get fewer points. */
  private static final int MAX_VALUES = 50_000;

  private static final Alerting NOT_RUNNING =
      Alerting.impossible("The page was not running yet, and replayed this time later.");

  private final Database past = Database.inMemory();
  private final RatingRepository ratings = new RatingRepository(past, STEP);
  private final VoterValueRepository numbers = new VoterValueRepository(past);
  private final TransitionRepository transitions = new TransitionRepository(past);
  private final TroubleRepository troubles = new TroubleRepository(past);
  private final IncidentRepository incidents;
  private final Instant first;
  private Duration betweenValues = Duration.ZERO;

  ReplayedPast(Instant first) {
    this.first = first;
    incidents = new IncidentRepository(past);
  }

  /** Returns the time of the archive's first round, before which the replay must end. */
  public Instant end() {
    return first;
  }

  /** Adds the next round of the replay. */
  public void add(Summary summary) {
    ClusterStatus status = summary.status();
    boolean isCharted = status.at().isAfter(first.minus(Archive.NUMBERS_KEPT));
    if (isCharted && betweenValues.isZero()) {
      long values =
          summary.round().state().checks().size()
              * Duration.between(status.at(), first).dividedBy(STEP);
      betweenValues =
          STEP.multipliedBy(Math.max(MIN_STEPS_BETWEEN_VALUES, values / MAX_VALUES + 1));
    }
    past.write(() -> {
      ratings.save(status, status.at());
      transitions.save(status.at(), summary.round().transitions());
      troubles.save(summary, status.at(), Set.of());
      incidents.save(summary, NOT_RUNNING, status.at());
      if (isCharted) {
        numbers.save(status, status.at(), betweenValues);
      }
    });
  }

  /** Returns whether the replay reaches the first round without a gap. */
  public boolean isSeamless() {
    return !ratings.lastSeen().plus(STEP.multipliedBy(2)).isBefore(first);
  }

  /** Adds everything to a database; part of its transaction. */
  void copyTo(Database database, IncidentRepository itsIncidents) throws SQLException {
    past.write(() -> past.update("update transition set told = false"));
    if (isSeamless()) {
      past.write(() ->
          past.update("update seen set to_at = ? where to_at = ?", first, ratings.lastSeen()));
      past.write(() -> joinTroubles(database));
      dropRepetitions(database);
    }
    past.write(() -> past.update("update trouble set to_at = ? where to_at is null", first));
    database.copy(past, "seen", "from_at", "to_at");
    database.copy(past, "rated", "subject", "at", "rating", "number");
    database.copy(past, "numbers", "subject", "at", "voters");
    database.copy(past, "transition", "at", "subject", "was", "became", "reason", "told");
    database.copy(past, "trouble", "subject", "name", "from_at", "to_at", "word");
    database.copy(past, "news", "at", "rating", "sentence");
    database.copy(past, "news_cause", "at", "sentence", "cause");
    itsIncidents.prepend(incidents, first);
  }

  /** Trouble that the first round found began in the replay, and was no news then. */
  private void joinTroubles(Database database) throws SQLException {
    record Open(String subject, String name, String word, long from) {}
    for (Open open :
        past.read(
            "select subject, name, word, from_at from trouble where to_at is null",
            row ->
                new Open(row.getString(1), row.getString(2), row.getString(3), row.getLong(4)))) {
      int continued =
          database.update(
              "update trouble set from_at = ?"
                  + " where from_at = ? and subject = ? and name = ? and word = ?",
              open.from(),
              first,
              open.subject(),
              open.name(),
              open.word());
      if (continued > 0) {
        past.update(
            "delete from trouble where to_at is null and subject = ? and name = ?",
            open.subject(),
            open.name());
        Instant from = Instant.ofEpochMilli(open.from());
        for (TroubleRepository.News news : troubles.news(from, from)) {
          database.update(
              "delete from news where at = ? and rating = ? and sentence = ?",
              first,
              news.rating(),
              news.sentence());
        }
      }
    }
  }

  /** A rating of the first round that the replay ends with was no change. */
  private void dropRepetitions(Database database) throws SQLException {
    List<@Nullable Object[]> last =
        past.read(
            "select subject, rating from rated r"
                + " where at = (select max(at) from rated where subject = r.subject)",
            row -> new @Nullable Object[] {first, row.getString(1), row.getString(2)});
    database.updateAll("delete from rated where at = ? and subject = ? and rating = ?", last);
    database.updateAll("delete from transition where at = ? and subject = ? and became = ?", last);
  }

  @Override
  public void close() {
    past.close();
  }
}
