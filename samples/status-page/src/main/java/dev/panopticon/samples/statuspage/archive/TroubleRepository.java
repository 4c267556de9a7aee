package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.RatingRepository.Span;
import dev.panopticon.samples.statuspage.summary.Downtime;
import dev.panopticon.samples.statuspage.summary.Nodes;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Titles;
import dev.panopticon.samples.statuspage.summary.Words;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The periods in which voters were not healthy, nodes were lost, causes stood, and a bad rating was
 * no outage or a planned one. The start and the end of a cause are also kept as news. Thread-safe.
 */
public final class TroubleRepository {
  private static final String NODES = "(nodes)";
  private static final String CAUSES = "(causes)";
  private static final String USERS = "(users)";

  /** The word for a period in which users were served despite a bad rating. */
  public static final String SERVED = "served";

  /** The word for a period in which only maintenance made a rating critical. */
  public static final String PLANNED = "planned";

  /** The word for a period in which the source gave no samples to go by. */
  public static final String AWAY = "away";

  /** The name that stands for all voters of a check that was not answered. */
  private static final String EVERYBODY = "(all)";

  private static final int MAX_NEWS = 500;

  private final Database database;

  TroubleRepository(Database database) {
    this.database = database;
  }

  /** A voter of a check, a node or a cause. */
  private record Key(String subject, String name) {}

  /**
   * The start, the end or a new rating of a cause.
   *
   * @param at the time of its snapshot
   * @param rating the name of the new rating
   * @param sentence the change in words
   */
  public record News(Instant at, String rating, String sentence) {}

  /**
   * Saves the differences from the last round; part of a transaction.
   *
   * @param removed the ids of the components whose faults were just removed from the rules
   */
  void save(Summary summary, Instant at, Set<String> removed) throws SQLException {
    Map<Key, String> before = open();
    Map<Key, String> now = votes(summary.round());
    trackNodes(summary, at, before, now);
    trackCauses(summary, at, removed, before, now);
    Downtime.planned(summary).forEach(one -> now.put(new Key(USERS, one.toString()), PLANNED));
    Downtime.served(summary.status())
        .forEach(one -> now.put(new Key(USERS, one.toString()), SERVED));
    Downtime.withoutSamples(summary.status())
        .forEach(one -> now.put(new Key(USERS, one.toString()), AWAY));
    for (Map.Entry<Key, String> old : before.entrySet()) {
      if (!old.getValue().equals(now.get(old.getKey()))) {
        end(old.getKey(), at);
      }
    }
    for (Map.Entry<Key, String> one : now.entrySet()) {
      if (!one.getValue().equals(before.get(one.getKey()))) {
        database.update(
            "insert into trouble values (?, ?, ?, null, ?)",
            one.getKey().subject(),
            one.getKey().name(),
            at,
            one.getValue());
      }
    }
  }

  private Map<Key, String> open() {
    Map<Key, String> open = new LinkedHashMap<>();
    database
        .read(
            "select subject, name, word from trouble where to_at is null",
            row -> Map.entry(new Key(row.getString(1), row.getString(2)), row.getString(3)))
        .forEach(entry -> open.put(entry.getKey(), entry.getValue()));
    return open;
  }

  private void end(Key key, Instant at) throws SQLException {
    database.update(
        "update trouble set to_at = ? where to_at is null and subject = ? and name = ?",
        at,
        key.subject(),
        key.name());
  }

  private static Map<Key, String> votes(Round round) {
    Map<Key, String> votes = new LinkedHashMap<>();
    for (ComponentStatus component : round.status().components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        String subject = Subject.check(id, check.check().id()).toString();
        if (check.votes().isEmpty()) {
          votes.put(new Key(subject, EVERYBODY), RatingRepository.UNSEEN);
          continue;
        }
        Nodes.missingVoters(round, id, check)
            .forEach(name -> votes.put(new Key(subject, VisibleText.of(name)), Vote.SILENT.word()));
        check.voters().stream()
            .filter(voter -> voter.vote() != Vote.HEALTHY)
            .forEach(voter ->
                votes.put(new Key(subject, VisibleText.of(voter.voter())), voter.vote().word()));
      }
    }
    return votes;
  }

  /** A node is only back when it answers; one that was removed is forgotten once all is healthy. */
  private void trackNodes(
      Summary summary, Instant at, Map<Key, String> before, Map<Key, String> now)
      throws SQLException {
    List<String> lost = summary.lostNames();
    List<String> back = new ArrayList<>();
    lost.forEach(node -> now.put(new Key(NODES, node), Vote.SILENT.word()));
    List<Key> others =
        before.keySet().stream()
            .filter(key -> key.subject().equals(NODES) && !now.containsKey(key))
            .toList();
    Set<String> answering = others.isEmpty() ? Set.of() : Nodes.answering(summary.status());
    for (Key key : others) {
      if (answering.contains(key.name())) {
        back.add(key.name());
      } else if (!summary.status().rating().isHealthy()) {
        now.put(key, Vote.SILENT.word());
      }
    }
    if (!back.isEmpty()) {
      addNews(Cause.NODES, at, Rating.HEALTHY, Words.nodesAre(back, "back"));
    }
    List<String> gone =
        lost.stream().filter(node -> !before.containsKey(new Key(NODES, node))).toList();
    for (Cause cause : summary.causes()) {
      if (cause.isNodes() && !gone.isEmpty()) {
        addNews(Cause.NODES, at, cause.rating(), summary.state(gone));
      }
    }
  }

  /** A cause stands until it is healthy, even if another one masks it. */
  private void trackCauses(
      Summary summary,
      Instant at,
      Set<String> removed,
      Map<Key, String> before,
      Map<Key, String> now)
      throws SQLException {
    ClusterStatus status = summary.status();
    for (Key key : before.keySet().stream().filter(one -> one.subject().equals(CAUSES)).toList()) {
      if (summary.isTroubled(key.name())) {
        now.put(key, before.getOrDefault(key, ""));
      } else if (key.name().equals(RootCause.SOURCE)) {
        addNews(key.name(), at, Rating.HEALTHY, "Samples arrive again");
      } else if (status.component(key.name()).isPresent() && !removed.contains(key.name())) {
        addNews(
            key.name(),
            at,
            Rating.HEALTHY,
            Titles.of(status.cluster(), key.name()) + " is healthy again");
      }
    }
    for (Cause cause : summary.causes()) {
      String rating = cause.rating().word();
      if (!cause.isNodes() && !rating.equals(now.put(new Key(CAUSES, cause.id()), rating))) {
        addNews(cause.id(), at, cause.rating(), summary.headline(cause));
      }
    }
  }

  private void addNews(String cause, Instant at, Rating rating, String sentence)
      throws SQLException {
    addNews(at, rating, sentence);
    database.update("insert into news_cause values (?, ?, ?)", at, sentence, cause);
  }

  /** Adds news whose cause is not known; part of a transaction. */
  void addNews(Instant at, Rating rating, String sentence) throws SQLException {
    database.update(
        "insert into news (at, rating, sentence) values (?, ?, ?)", at, rating.word(), sentence);
  }

  /** Deletes entries that ended before an instant; part of a transaction. */
  void deleteBefore(Instant before) throws SQLException {
    database.update("delete from trouble where to_at < ?", before);
    database.update("delete from news where at < ?", before);
    database.update("delete from news_cause where at < ?", before);
  }

  /** Returns the news of a period, the newest first. */
  public List<News> news(Instant from, Instant to) {
    return database.read(
        "select at, rating, sentence from news where at between ? and ?"
            + " order by at desc, id desc limit "
            + MAX_NEWS,
        row -> new News(Instant.ofEpochMilli(row.getLong(1)), row.getString(2), row.getString(3)),
        from,
        to);
  }

  /**
   * Returns the news of an incident until an instant, and any that an older version stored then.
   */
  public List<News> news(IncidentRepository.Incident incident, Instant to) {
    Map<Map.Entry<Instant, String>, Boolean> isOwn = new HashMap<>();
    database
        .read(
            "select at, sentence, cause from news_cause where at between ? and ?",
            row ->
                Map.entry(
                    Map.entry(Instant.ofEpochMilli(row.getLong(1)), row.getString(2)),
                    row.getString(3)),
            incident.from(),
            to)
        .forEach(
            one -> isOwn.merge(one.getKey(), incident.isDueTo(one.getValue()), Boolean::logicalOr));
    return news(incident.from(), to).stream()
        .filter(one -> isOwn.getOrDefault(Map.entry(one.at(), one.sentence()), true))
        .toList();
  }

  /** Returns since when each lost node is gone. */
  public Map<String, Instant> lostSince() {
    return database
        .read(
            "select name, min(from_at) from trouble where to_at is null and subject = ? group by name",
            row -> Map.entry(row.getString(1), Instant.ofEpochMilli(row.getLong(2))),
            NODES)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Returns the periods in which the cluster or a component was {@link #SERVED}, its source was
   * {@link #AWAY} or its outage was {@link #PLANNED}, the oldest first.
   */
  public List<Span> service(Subject subject, Instant from, Instant to) {
    return periods(USERS, subject.toString(), new Span(from, to, ""));
  }

  /**
   * Returns the votes of a voter as periods without gaps, the oldest first.
   *
   * @param ofCheck the ratings of the check, which tell the time that was seen
   */
  public List<Span> spans(Subject check, String voter, List<Span> ofCheck) {
    List<Span> spans = new ArrayList<>();
    for (Span rated : ofCheck) {
      boolean isSeen = !rated.rating().equals(RatingRepository.UNSEEN);
      String otherwise = isSeen ? Vote.HEALTHY.word() : RatingRepository.UNSEEN;
      Instant known = rated.from();
      for (Span trouble : isSeen ? periods(check.toString(), voter, rated) : List.<Span>of()) {
        RatingRepository.add(spans, known, trouble.from(), otherwise);
        RatingRepository.add(spans, trouble.from(), trouble.to(), trouble.rating());
        known = trouble.to();
      }
      RatingRepository.add(spans, known, rated.to(), otherwise);
    }
    return spans;
  }

  private List<Span> periods(String subject, String name, Span within) {
    return database.read(
        "select from_at, to_at, word from trouble where subject = ? and name in (?, ?)"
            + " and from_at < ? and (to_at is null or to_at > ?) order by from_at",
        row ->
            new Span(
                RatingRepository.max(within.from(), Instant.ofEpochMilli(row.getLong(1))),
                RatingRepository.min(within.to(), Database.instant(row, 2).orElse(within.to())),
                row.getString(3)),
        subject,
        name,
        EVERYBODY,
        within.to(),
        within.from());
  }
}
