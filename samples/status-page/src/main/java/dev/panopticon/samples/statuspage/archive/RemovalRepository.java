package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The components and unhealthy checks that were removed from the rules. A rule file that is cut off
 * can still be valid, and then looks like a recovery. Thread-safe.
 */
public final class RemovalRepository {
  private final Database database;
  private final TroubleRepository troubles;

  RemovalRepository(Database database, TroubleRepository troubles) {
    this.database = database;
    this.troubles = troubles;
  }

  /**
   * The removal of a component or check.
   *
   * @param at the time of the first round without it
   * @param subject the component or check
   * @param rating its last rating
   */
  public record Removal(Instant at, Subject subject, Rating rating) {
    /** Describes it, such as {@code db was removed from the rules while it was critical}. */
    public String sentence() {
      return "%s was removed from the rules while it was %s".formatted(subject, rating.word());
    }

    /** Returns whether these rules have the component or check. */
    public boolean isIn(Cluster rules) {
      return rules
          .component(subject.component())
          .filter(component ->
              subject.isComponent()
                  || component.checks().stream()
                      .anyMatch(check -> check.id().equals(subject.check())))
          .isPresent();
    }
  }

  /**
   * Saves and returns the removals of a round, and adds them to the news; part of a transaction.
   *
   * @param last the names of the previous ratings, by subject
   */
  List<Removal> save(Map<String, String> last, Round round, Instant at) throws SQLException {
    Cluster rules = round.status().cluster();
    Map<String, String> newIds = round.renamedComponents();
    List<Removal> removals = new ArrayList<>();
    for (Map.Entry<String, String> rated : last.entrySet()) {
      Removal removal =
          new Removal(
              at, Subject.parse(rated.getKey()), IncidentRepository.rating(rated.getValue()));
      if (rated.getValue().equals(RatingRepository.UNSEEN) || !isNews(removal, rules)) {
        continue;
      }
      String newId = newIds.get(removal.subject().component());
      if (newId != null) {
        troubles.addNews(at, Rating.UNKNOWN, removal.subject() + " was renamed to " + newId);
      } else {
        database.update(
            "insert into removal values (?, ?, ?)", at, rated.getKey(), rated.getValue());
        troubles.addNews(at, Rating.UNKNOWN, removal.sentence());
        removals.add(removal);
      }
    }
    return removals;
  }

  /** The checks of a removed component are not listed again. */
  private static boolean isNews(Removal removal, Cluster rules) {
    Subject subject = removal.subject();
    boolean isFaultOfKeptComponent =
        !removal.rating().isHealthy() && rules.component(subject.component()).isPresent();
    return (subject.isComponent() || isFaultOfKeptComponent) && !removal.isIn(rules);
  }

  /** Deletes older entries; part of a transaction. */
  void deleteBefore(Instant before) throws SQLException {
    database.update("delete from removal where at < ?", before);
  }

  /** Returns the removals of a period, including its start and end, the oldest first. */
  public List<Removal> between(Instant from, Instant to) {
    return database.read(
        "select at, subject, rating from removal where at between ? and ? order by at, subject",
        row ->
            new Removal(
                Instant.ofEpochMilli(row.getLong(1)),
                Subject.parse(row.getString(2)),
                IncidentRepository.rating(row.getString(3))),
        from,
        to);
  }

  /** Returns what was removed during an incident while it was not healthy. */
  public List<Removal> unrecovered(Incident incident) {
    Instant to = incident.to().orElse(Instant.ofEpochMilli(Long.MAX_VALUE));
    return between(incident.from().plusMillis(1), to).stream()
        .filter(removal -> !removal.rating().isHealthy())
        .filter(removal -> incident.involves(removal.subject().component()))
        .toList();
  }
}
