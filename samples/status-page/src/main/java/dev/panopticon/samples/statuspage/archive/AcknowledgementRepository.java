package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.incident.EndedAcknowledgements;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.statuspage.archive.AcknowledgementTable.Entry;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The acknowledgements that are in effect. Thread-safe.
 *
 * <p>They are held in memory, so that alerts and silences never wait for the database. What an
 * operator changes takes effect only once it is saved. An acknowledgement that ends by itself ends
 * at once, and the database follows when it can be written.
 */
public final class AcknowledgementRepository {
  /** For this long after an acknowledgement, rounds from before it may still be in a queue. */
  private static final Duration QUEUED = Duration.ofMinutes(1);

  /** Limits how long an ended acknowledgement is kept if its components never recover. */
  private static final Duration KEEPS_ENDED = Duration.ofDays(7);

  private final Database database;
  private final AcknowledgementTable table;

  /** Includes those whose end is not saved yet. Its lock is never held for the database. */
  private final Map<Long, Entry> entries = new LinkedHashMap<>();

  /**
   * The acknowledgements that have ended, for as long as a delivery remembers them too. The page
   * may stop before Alertmanager hears of their end, and must then page after the next start. One
   * that goes on for its other components has its negated id here.
   */
  private final Map<Long, AcknowledgedFaults> remembered = new LinkedHashMap<>();

  /** The ids of those that the delivery may not know, because they ended between two rounds. */
  private final Set<Long> inherited = new HashSet<>();

  /** The result of the last review. */
  private List<AcknowledgedFaults> reviewed = List.of();

  private volatile boolean isLoaded;

  AcknowledgementRepository(Database database, ActionRepository actions) {
    this.database = database;
    table = new AcknowledgementTable(database, actions);
  }

  /**
   * A record that an operator is working on a fault.
   *
   * @param id the number; ignored when it is added
   * @param components the ids of the faulty components, or {@code source}; at least one
   * @param by the name of the person
   * @param comment a comment; may be empty
   * @param at the start
   * @param until the end at the latest; only older pages stored some without it
   * @param isSilenced whether an Alertmanager has a silence for it
   */
  public record Acknowledgement(
      long id,
      List<String> components,
      String by,
      String comment,
      Instant at,
      Optional<Instant> until,
      boolean isSilenced) {
    /** Copies the ids. */
    public Acknowledgement {
      components = List.copyOf(components);
    }

    /** Returns whether its time is over. */
    public boolean isExpired(Instant now) {
      return until.filter(end -> !now.isBefore(end)).isPresent();
    }

    Acknowledgement with(long number, boolean hasSilence) {
      return new Acknowledgement(number, components, by, comment, at, until, hasSilence);
    }
  }

  /** Reads the stored acknowledgements, unless that was done before. */
  void load() {
    if (!isLoaded) {
      put(table.read());
      inherit(table.readRemembered());
      isLoaded = true;
    }
  }

  /**
   * Adds an acknowledgement, and replaces those that it covers.
   *
   * @param faults what the person saw
   * @param actor the name for the record of actions
   * @throws ArchiveException if it cannot be saved; it then has no effect
   */
  public Acknowledgement add(Acknowledgement added, AcknowledgedFaults faults, String actor) {
    List<Entry> changed = new ArrayList<>();
    database.write(
        () -> {
          load();
          for (Entry old : inEffect()) {
            if (added.components().containsAll(old.given().components())) {
              changed.add(old.ended(added.at(), ""));
            }
          }
          long last = snapshot().stream().mapToLong(Entry::id).max().orElse(0);
          changed.add(Entry.of(added.with(table.nextId(last), false), Optional.of(faults), actor));
          for (Entry entry : changed) {
            table.write(entry);
          }
        },
        () -> put(changed));
    return changed.get(changed.size() - 1).given();
  }

  /**
   * Takes an acknowledgement back, and returns whether it existed.
   *
   * @throws ArchiveException if that cannot be saved; it then stays in effect
   */
  public boolean end(long id, Instant now, String actor) {
    List<Entry> ended = new ArrayList<>();
    database.write(
        () -> {
          load();
          for (Entry entry : inEffect()) {
            if (entry.id() == id) {
              ended.add(entry.ended(now, actor));
              table.write(ended.get(0));
              if (entry.faults().isPresent()) {
                table.write(id, entry.faults().get());
              }
            }
          }
        },
        () -> takeBack(ended));
    return !ended.isEmpty();
  }

  /**
   * Ends the acknowledgements whose time is over, or whose incident is over. A component with a
   * fault that is worse or new leaves its acknowledgement.
   *
   * @return what was acknowledged before this round. After a start, it includes once each
   *     acknowledgement that has ended and is still remembered
   */
  public synchronized List<AcknowledgedFaults> review(Round round, Instant now) {
    List<AcknowledgedFaults> before = new ArrayList<>();
    Set<String> unsettled =
        EndedAcknowledgements.componentsToRemember(round.state().incidents(), round.status());
    forgetSettled(unsettled, round);
    remembered.forEach((id, one) -> {
      // A delivery that knows it would otherwise hear of its end one round after Alertmanager.
      if (inherited.remove(id) && !reviewed.contains(one)) {
        before.add(coveringNothing(one.at(), one.components()));
      }
    });
    change(entry -> {
      Acknowledgement given = entry.given();
      // Older versions did not store the faults. Those that began before it are covered.
      AcknowledgedFaults faults =
          entry
              .faults()
              .orElseGet(() -> AcknowledgedFaults.of(round, given.components(), given.at()));
      boolean isEarlierRound =
          entry.faults().isPresent()
              && round.status().at().isBefore(faults.at())
              && now.isBefore(given.at().plus(QUEUED));
      if (isEarlierRound) {
        return entry;
      }
      if (!given.isExpired(now)) {
        before.add(faults);
      } else if (!reviewed.contains(faults) && !isRenewed(given, now)) {
        // The delivery must hear of an expired one once, so that it pages after a restart too.
        before.add(coveringNothing(faults.at(), faults.components()));
      }
      Entry known = entry.with(faults);
      boolean isExceeded = !faults.exceededIn(round).isEmpty();
      if (!isExceeded && !given.isExpired(now) && !faults.isOverIn(round)) {
        return known;
      }
      Optional<AcknowledgedFaults> rest =
          unexceeded(faults, round).filter(any -> isExceeded && !given.isExpired(now));
      rest.ifPresent(before::add);
      remembered.put(rest.isPresent() ? -entry.id() : entry.id(), faults);
      return rest.map(known::with).orElseGet(() -> known.ended(now, ""));
    });
    forgetSettled(unsettled, round); // also those that have just ended
    remembered.replaceAll((id, one) -> limitedTo(unsettled, one));
    reviewed = List.copyOf(before);
    return before;
  }

  private void forgetSettled(Set<String> unsettled, Round round) {
    Instant oldest = round.status().at().minus(KEEPS_ENDED);
    remembered.values().removeIf(one -> Collections.disjoint(unsettled, one.components()));
    remembered.values().removeIf(one -> one.at().isBefore(oldest));
  }

  /** Forgets each component on its own, as a delivery does, while the others may still fail. */
  private static AcknowledgedFaults limitedTo(Set<String> unsettled, AcknowledgedFaults ended) {
    List<String> rest = new ArrayList<>(ended.components());
    return rest.retainAll(unsettled) ? coveringNothing(ended.at(), rest) : ended;
  }

  /**
   * Returns an ended acknowledgement. It covers no fault, so whatever still fails pages at once.
   */
  private static AcknowledgedFaults coveringNothing(Instant at, List<String> components) {
    return AcknowledgedFaults.parse(
        components.stream()
            .map(id -> id + ",healthy,0")
            .collect(Collectors.joining(" ", at + " ", "")));
  }

  private boolean isRenewed(Acknowledgement old, Instant now) {
    return inEffect().stream()
        .map(Entry::given)
        .anyMatch(one ->
            !one.isExpired(now) && !Collections.disjoint(one.components(), old.components()));
  }

  /**
   * Returns the part of an acknowledgement that new faults leave alone. That is neither their
   * components, nor the symptoms of those.
   */
  private static Optional<AcknowledgedFaults> unexceeded(AcknowledgedFaults faults, Round round) {
    ClusterStatus status = round.status();
    List<String> exceeded = faults.exceededIn(round);
    List<String> rest =
        faults.components().stream()
            .filter(id -> !exceeded.contains(id))
            .flatMap(id -> status.component(id).stream())
            .filter(one -> !one.own().isHealthy() || one.isRecovering())
            .filter(one -> Collections.disjoint(one.explainedBy(), exceeded))
            .map(one -> one.component().id())
            .toList();
    return Optional.of(rest)
        .filter(ids -> !ids.isEmpty())
        .map(faults::only)
        .filter(part -> !part.isExceededBy(status) && !part.isOver(status));
  }

  /** Notes which acknowledgements have an active silence in Alertmanager. */
  public void markSilenced(Set<Long> ids, Instant now) {
    change(entry -> entry.silenced(ids.contains(entry.id()), now));
  }

  /** Returns whether Alertmanager may still have a silence of an earlier run. */
  public synchronized boolean mayHaveSilences() {
    return !isLoaded || !entries.isEmpty() || !remembered.isEmpty();
  }

  /** Returns all acknowledgements, the oldest first. */
  public List<Acknowledgement> all() {
    return inEffect().stream().map(Entry::given).toList();
  }

  /** Returns those that still apply to a round, which may not have been reviewed yet. */
  public List<Acknowledgement> covering(Round round, Instant now) {
    return inEffect().stream().filter(entry -> entry.covers(round, now)).map(Entry::given).toList();
  }

  /** Returns the faults that each acknowledgement covers, the oldest first. */
  public Map<Acknowledgement, AcknowledgedFaults> faults() {
    Map<Acknowledgement, AcknowledgedFaults> all = new LinkedHashMap<>();
    inEffect().forEach(entry -> entry.faults().ifPresent(faults -> all.put(entry.given(), faults)));
    return all;
  }

  /**
   * Brings the database up to date; part of a transaction.
   *
   * @return what to run once the transaction has succeeded
   */
  Runnable save(Instant now) throws SQLException {
    load();
    List<Entry> saved = snapshot();
    table.replaceAll(saved, now);
    table.replaceRemembered(remembered());
    return () -> forgetEnded(saved);
  }

  private synchronized void takeBack(List<Entry> ended) {
    put(ended);
    ended.forEach(entry -> inherited.add(entry.id()));
    ended.forEach(entry -> entry.faults().ifPresent(faults -> remembered.put(entry.id(), faults)));
  }

  private synchronized void forgetEnded(List<Entry> saved) {
    saved.stream().filter(Entry::hasEnded).forEach(entry -> entries.remove(entry.id()));
  }

  private synchronized void inherit(Map<Long, AcknowledgedFaults> stored) {
    remembered.putAll(stored);
    inherited.addAll(stored.keySet());
  }

  private synchronized Map<Long, AcknowledgedFaults> remembered() {
    return Map.copyOf(remembered);
  }

  private synchronized void put(List<Entry> changed) {
    changed.forEach(entry -> entries.put(entry.id(), entry));
  }

  private synchronized void change(UnaryOperator<Entry> change) {
    entries.replaceAll((id, entry) -> entry.hasEnded() ? entry : change.apply(entry));
  }

  private synchronized List<Entry> snapshot() {
    return List.copyOf(entries.values());
  }

  private List<Entry> inEffect() {
    return snapshot().stream().filter(entry -> !entry.hasEnded()).toList();
  }
}
