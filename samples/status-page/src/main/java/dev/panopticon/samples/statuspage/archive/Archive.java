package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history of a cluster, its acknowledgements and maintenance, in an embedded database.
 * Thread-safe.
 *
 * <p>It listens to rounds. Old entries are deleted after {@link #KEPT}, and values of voters after
 * {@link #NUMBERS_KEPT}.
 */
public final class Archive implements Consumer<Summary>, AutoCloseable {
  /** The retention of ratings, transitions and incidents. */
  public static final Duration KEPT = Duration.ofDays(90);

  /** The retention of the values of voters. */
  public static final Duration NUMBERS_KEPT = Duration.ofDays(2);

  private static final Logger LOG = LoggerFactory.getLogger(Archive.class);
  private static final int ROUNDS_BETWEEN_CLEANING = 500;
  private static final int ROUNDS_BETWEEN_COMPACTING = 10;
  private static final int FAILURES_UNTIL_DEAD = 3;
  private static final Duration BETWEEN_VALUES = Duration.ofSeconds(10);

  /** A larger cluster saves its values and its tracker less often, unless a rating changes. */
  private static final int CHECKS_PER_ROUND = 500;

  /** A fault that was removed from the rules is mentioned for this long. */
  private static final Duration REMOVAL_SHOWN = Duration.ofDays(1);

  /** A damaged file is replaced after two failures, so the third attempt reads the new one. */
  private static final int LOAD_ATTEMPTS = 3;

  private final Database database;
  private final Optional<DatabaseFile> file;
  private final Clock clock;
  private final RoundTimes times;
  private final RemovalRepository removals;
  private final RatingRepository ratings;
  private final VoterValueRepository numbers;
  private final TransitionRepository transitions;
  private final IncidentRepository incidents;
  private final AcknowledgementRepository acknowledgements;
  private final MaintenanceRepository maintenance;
  private final ActionRepository actions;
  private final TroubleRepository troubles;
  private final TrackerStateRepository tracker;
  private TrackerState remembered = TrackerState.empty();
  private boolean isMigrated;
  private int rounds;
  private volatile int failures;
  private volatile String problem = "";
  private volatile Optional<Present> present = Optional.empty();

  /**
   * What the history adds to a status.
   *
   * @param incidents the open incidents
   * @param lostSince since when each lost node is gone
   * @param removals what was recently removed from the rules
   */
  public record Present(
      List<IncidentRepository.Incident> incidents,
      Map<String, Instant> lostSince,
      List<RemovalRepository.Removal> removals) {}

  private Archive(Database database, Optional<DatabaseFile> file, Duration validity, Clock clock) {
    this.database = database;
    this.file = file;
    this.clock = clock;
    ratings = new RatingRepository(database, validity);
    numbers = new VoterValueRepository(database);
    transitions = new TransitionRepository(database);
    incidents = new IncidentRepository(database);
    troubles = new TroubleRepository(database);
    tracker = new TrackerStateRepository(database);
    actions = new ActionRepository(database);
    acknowledgements = new AcknowledgementRepository(database, actions);
    maintenance = new MaintenanceRepository(database, actions);
    times = new RoundTimes(database, ratings);
    removals = new RemovalRepository(database, troubles);
    for (int attempt = 0; attempt < LOAD_ATTEMPTS && !isMigrated; attempt++) {
      load();
    }
  }

  /** If loading fails, for example on a full disk, it is retried in each round. */
  private void load() {
    try {
      remembered = tracker.read();
      maintenance.load();
      acknowledgements.load();

      database.write(this::migrate);
      isMigrated = true;
      problem = "";
    } catch (ArchiveException bad) {
      problem = bad.getMessage();
    }
  }

  private void migrate() throws SQLException {
    actions.migrate();
    incidents.migrate(troubles);
  }

  /**
   * Opens or creates the archive of a cluster. A damaged file is kept aside and replaced. On a full
   * disk the archive opens too, and begins to save when there is space.
   *
   * @param folder the folder of its file; created if missing
   * @param cluster the id of the cluster, which is also the name of the file
   * @param validity how long a snapshot is valid; time without a valid snapshot is unseen
   * @param clock the clock of this machine
   * @throws ArchiveException if the file is locked, read-only, or from a newer version
   */
  public static Archive open(Path folder, String cluster, Duration validity, Clock clock) {
    try {
      Files.createDirectories(folder);
    } catch (IOException bad) {
      throw new ArchiveException("the folder %s cannot be created".formatted(folder), bad);
    }
    DatabaseFile file = new DatabaseFile(folder.resolve(cluster), clock);
    return new Archive(Database.open(file), Optional.of(file), validity, clock);
  }

  /** Returns an archive in a database that has no file, such as one in memory. */
  static Archive of(Database database, Duration validity, Clock clock) {
    return new Archive(database, Optional.empty(), validity, clock);
  }

  /**
   * Returns the tracker state of the last process. A state from the future is set back, or the
   * tracker would ignore the first rounds.
   */
  public TrackerState remembered() {
    Instant now = clock.instant();
    return remembered.at().filter(now.plus(RoundTimes.TOLERANCE)::isBefore).isPresent()
        ? remembered.rewound(now.minus(RoundTimes.TOLERANCE))
        : remembered;
  }

  /** Says that a damaged file was kept aside, for as long as that file exists. */
  public Optional<String> damage() {
    return file.flatMap(DatabaseFile::keptAside)
        .map(name ->
            "the history file was damaged, so a new one was started; to dismiss this, move %s out of the --data folder"
                .formatted(name));
  }

  /** Saves a round of a page without an Alertmanager. */
  @Override
  public void accept(Summary summary) {
    accept(summary, Alerting.NONE, summary.round().state());
  }

  /** Saves a round and the state for the next process in one transaction. */
  public synchronized void accept(Summary summary, Alerting alerting, TrackerState state) {
    try {
      List<Runnable> committed = new ArrayList<>();
      database.write(
          () -> committed.add(save(summary, alerting, state)),
          () -> {
            committed.forEach(Runnable::run);
            present = Optional.of(readPresent());
          });
      isMigrated = true;
      if (rounds % ROUNDS_BETWEEN_COMPACTING == 1) {
        database.compact();
      }
      failures = 0;
      problem = "";
    } catch (RuntimeException bad) {
      ratings.rereadLast();
      numbers.forgetLast();
      tracker.forgetLast();
      present = Optional.empty();
      failures++;
      problem = String.valueOf(bad.getMessage());
      throw bad;
    }
  }

  /**
   * Returns what the history adds to a status. It was read when the last round was saved, so that a
   * status does not wait while the next one is written.
   */
  public Present present() {
    return present.orElseGet(this::readPresent);
  }

  private Present readPresent() {
    Instant now = clock.instant();
    return new Present(
        incidents.open(), troubles.lostSince(), removals.between(now.minus(REMOVAL_SHOWN), now));
  }

  /** Returns whether rounds are saved; false after several failures in a row. */
  public boolean isAlive() {
    return failures < FAILURES_UNTIL_DEAD;
  }

  /** Returns why the last round was not saved; empty if it was. */
  public String problem() {
    return problem;
  }

  /** Saves a round, and returns what to run once the transaction has succeeded. */
  private Runnable save(Summary summary, Alerting alerting, TrackerState state)
      throws SQLException {
    if (!isMigrated) {
      migrate();
    }
    Round round = summary.round();
    Instant now = clock.instant();
    Instant at = times.timeOf(round.status().at(), now);
    if (rounds == 0 && ratings.lastSeen().equals(Instant.EPOCH)) {
      database.update("insert into replay_due values (?)", at);
    }
    Set<String> removed =
        removals.save(ratings.last(), round, at).stream()
            .map(removal -> removal.subject().component())
            .collect(Collectors.toSet());
    ratings.save(round.status(), at);
    int stride = 1 + round.state().checks().size() / CHECKS_PER_ROUND;
    numbers.save(round.status(), at, BETWEEN_VALUES.multipliedBy(stride));
    transitions.save(at, round.transitions());
    troubles.save(summary, at, removed);
    incidents.save(summary, alerting, at);
    if (rounds % stride == 0
        || failures > 0
        || !round.transitions().isEmpty()
        || !round.incidentEvents().isEmpty()) {
      tracker.save(state);
    }
    maintenance.save(now);
    Runnable committed = acknowledgements.save(now);
    if (rounds++ % ROUNDS_BETWEEN_CLEANING == 0) {
      deleteOld(RatingRepository.min(now, at));
    }
    return committed;
  }

  /** The caller passes the earlier of both clocks, so that one wrong clock deletes nothing. */
  private void deleteOld(Instant now) throws SQLException {
    Instant before = now.minus(KEPT);
    ratings.deleteBefore(before);
    transitions.deleteBefore(before);
    incidents.deleteBefore(before);
    numbers.deleteBefore(now.minus(NUMBERS_KEPT));
    maintenance.deleteBefore(before);
    troubles.deleteBefore(before);
    removals.deleteBefore(before);
    actions.deleteBefore(before);
  }

  /** Returns what was removed from the rules. */
  public RemovalRepository removals() {
    return removals;
  }

  /** Returns the past ratings. */
  public RatingRepository ratings() {
    return ratings;
  }

  /** Returns the queries about gaps in the samples. */
  public Timeline timeline() {
    return new Timeline(database);
  }

  /** Returns the past values of voters. */
  public VoterValueRepository numbers() {
    return numbers;
  }

  /**
   * Returns the transitions since an instant, newest first.
   *
   * @param component the id of one component; empty for all
   */
  public List<TransitionRepository.Entry> transitions(Instant since, String component) {
    return transitions.since(since, component);
  }

  /** Returns the incidents. */
  public IncidentRepository incidents() {
    return incidents;
  }

  /** Returns the past votes, lost nodes and causes. */
  public TroubleRepository troubles() {
    return troubles;
  }

  /** Returns the past actions of operators. */
  public ActionRepository actions() {
    return actions;
  }

  /**
   * Returns an empty past to fill, if the time before the first round was not replayed yet. The
   * caller closes it.
   */
  public Optional<ReplayedPast> missingPast() {
    return database
        .read("select before_at from replay_due", row -> Instant.ofEpochMilli(row.getLong(1)))
        .stream()
        .findFirst()
        .map(first -> new ReplayedPast(first));
  }

  /** Saves the time before the first round. */
  public synchronized void prepend(ReplayedPast past) {
    database.write(
        () -> {
          past.copyTo(database, incidents);
          database.update("delete from replay_due");
        },
        () -> present = Optional.empty());
  }

  /** Returns the acknowledgements. */
  public AcknowledgementRepository acknowledgements() {
    return acknowledgements;
  }

  /** Returns the maintenance windows. */
  public MaintenanceRepository maintenance() {
    return maintenance;
  }

  /** Saves the latest acknowledgements and state of the tracker, and closes the database. */
  @Override
  public void close() {
    try {
      database.write(() -> {
        acknowledgements.save(clock.instant());
        tracker.flush();
      });
    } catch (ArchiveException unsaved) {
      LOG.warn("the latest changes to acknowledgements are lost: {}", unsaved.getMessage());
    }
    database.close();
  }

  /**
   * Frees the buffers of the database, at some cost in speed. They grow again with the next write.
   */
  public void saveMemory() {
    database.saveMemory();
  }
}
