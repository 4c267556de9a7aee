package dev.panopticon.samples.cli.month;

import dev.panopticon.core.cluster.BlameCounts;
import dev.panopticon.core.cluster.BlameTrials;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.PlainAlertFloor;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.cli.past.BothWays;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A real Prometheus with the history of a site, and the commands that a user runs against it. */
final class SiteServer implements AutoCloseable {
  private final ServerProcess server;
  private final PrometheusSource source;
  private final Path file;
  private final List<String> unpaged = new ArrayList<>();
  private final Map<Enum<?>, Omission> omissions = new HashMap<>();

  /** The times at which a blame rule was used, and the rounds without it. */
  record Omission(List<Instant> uses, List<Seen> rounds) {}

  /** Notes what a user sees of each round. */
  private static final class Viewer {
    private final List<Seen> rounds = new ArrayList<>();
    private final NotificationCount pager = new NotificationCount();
    private final Map<Instant, Set<String>> plain;

    Viewer(Map<Instant, Set<String>> plain) {
      this.plain = plain;
    }

    Round add(Round round) {
      int pages = pages(pager);
      int warnings = warnings(pager);
      pager.accept(round);
      rounds.add(Seen.of(round, pages(pager) - pages, warnings(pager) - warnings, plain));
      return round;
    }

    List<Seen> addAll(List<Round> all) {
      all.forEach(this::add);
      return rounds;
    }
  }

  SiteServer(Site site, Path folder) throws IOException, InterruptedException {
    this(site.scrapes, folder);
  }

  SiteServer(Scrapes scrapes, Path folder) throws IOException, InterruptedException {
    file = Files.createDirectories(folder).resolve("cluster.yaml");
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver",
            "--storage.tsdb.min-block-duration=200h"); // accepts one whole series after the other
    source =
        PrometheusSource.at(server.uri())
            .withDeadline(Duration.ofMinutes(5))
            .withHistoryDeadline(Duration.ofMinutes(5));
    try {
      scrapes.sendTo(server.uri());
    } catch (Throwable failure) {
      close();
      throw failure;
    }
  }

  URI uri() {
    return server.uri();
  }

  /** Returns the file that {@code init} writes at a moment. */
  String init(Instant at) throws IOException, DraftException {
    return draft(at).text();
  }

  /** Returns a file after {@code init --update}. */
  String update(String rules, Instant at) throws IOException, DraftException {
    return draft(at).addedTo(Files.writeString(file, rules));
  }

  Cluster discover(String rules, Instant at) throws IOException {
    return load(rules).discover(sourceAt(at));
  }

  /** Returns the causes of a single status, with their reasons. */
  List<Cause> causes(String rules, Instant at) throws IOException {
    return discover(rules, at).evaluate(sourceAt(at)).withReasons(sourceAt(at)).causes();
  }

  /** Returns what a status says that it does not measure. */
  String unmeasured(String rules, Instant at) throws IOException {
    return status(rules, at).unmeasured();
  }

  ClusterStatus status(String rules, Instant at) throws IOException {
    Cluster found = discover(rules, at);
    return found.evaluate(sourceAt(at).fetch(found.plan()));
  }

  /** Returns the status at the last of some moments, after a discovery at each of them. */
  ClusterStatus watchedStatus(String rules, List<Instant> moments) throws IOException {
    Cluster loaded = load(rules);
    Cluster found = loaded;
    for (Instant at : moments) {
      found = loaded.discover(sourceAt(at), found);
    }
    return found.evaluate(sourceAt(moments.get(moments.size() - 1)).fetch(found.plan()));
  }

  /** Returns a single status with the history that the command {@code status} looks up. */
  ClusterStatus lookBack(String rules, Instant at) throws IOException {
    return source.lookBack(status(rules, at));
  }

  /** Rates each scrape as {@code replay} does. The end is exclusive. */
  List<Seen> replay(String rules, Instant from, Instant to) throws IOException {
    Replay replay = source.range(from, to.minus(Scrapes.INTERVAL), Scrapes.INTERVAL);
    PlainAlertFloor floor = new PlainAlertFloor(replay.snapshots(List.of(PlainAlertFloor.QUERY)));
    Map<Instant, Set<String>> plain = floor.active();
    BiConsumer<Cluster, UnaryOperator<Round>> watch =
        (cluster, reviser) ->
            Timeline.revising(
                cluster, replay::snapshots, replay::snapshot, Scrapes.INTERVAL, reviser);
    if (System.getProperty(BlameCounts.PROPERTY) != null) {
      return tryBlameRules(new BlameTrials(load(rules), source, watch), plain);
    }
    Viewer viewer = new Viewer(plain);
    StatusTracker changes = StatusTracker.create();
    watch.accept(
        load(rules),
        tracked -> {
          floor.accept(tracked);
          return viewer.add(changes.lookUpChanges(tracked, source, () -> false));
        });
    unpaged.addAll(floor.shortfalls());
    return viewer.rounds;
  }

  /** In a long run, compares a quick replay with one of every step. The end is exclusive. */
  void assertQuickReplayPagesAlike(String rules, Instant from, Instant to) throws IOException {
    if (TestSize.current() == TestSize.LONG) {
      BothWays.assertSamePages(
          load(rules), source, from, to.minus(Scrapes.INTERVAL), Scrapes.INTERVAL);
    }
  }

  private List<Seen> tryBlameRules(BlameTrials trials, Map<Instant, Set<String>> plain) {
    List<Seen> usual = new Viewer(plain).addAll(trials.usual());
    for (Enum<?> rule : BlameTrials.rules()) {
      List<Instant> uses = trials.uses(rule);
      Omission all =
          omissions.computeIfAbsent(
              rule, first -> new Omission(new ArrayList<>(), new ArrayList<>()));
      all.uses().addAll(uses);
      all.rounds().addAll(uses.isEmpty() ? usual : new Viewer(plain).addAll(trials.without(rule)));
    }
    return usual;
  }

  /** Describes each plain alert that has fired in a replay without a page for its subject. */
  List<String> unpaged() {
    return unpaged;
  }

  /** Returns the replays so far without each blame rule, if the counts were asked for. */
  Map<Enum<?>, Omission> omissions() {
    return omissions;
  }

  /** Passes a round for each minute to a listener. */
  void replay(String rules, Instant first, Instant last, Consumer<Round> listener)
      throws IOException {
    replay(rules, first, last, Duration.ofMinutes(1), listener);
  }

  /** Passes a round for each step to a listener. */
  void replay(String rules, Instant first, Instant last, Duration step, Consumer<Round> listener)
      throws IOException {
    Replay replay = source.range(first, last, step);
    Timeline.discovering(load(rules), replay::snapshots, replay::snapshot, step, listener);
  }

  private static int pages(NotificationCount pager) {
    return pager.rows().stream().mapToInt(NotificationCount.Row::pages).sum();
  }

  private static int warnings(NotificationCount pager) {
    return pager.rows().stream().mapToInt(NotificationCount.Row::warnings).sum();
  }

  ClusterDraft draft(Instant at) throws IOException, DraftException {
    SampleSource past = sourceAt(at);
    ClusterDraft draft = ClusterDraft.of("site", past, Map.of());
    Cluster first = load(draft.text());
    return draft.fittedTo(first, past.fetch(first.queries()));
  }

  SampleSource sourceAt(Instant at) {
    return queries ->
        source.range(at, at, Scrapes.INTERVAL).snapshots(queries).findFirst().orElseThrow();
  }

  private Cluster load(String rules) throws IOException {
    return RuleFiles.load(Files.writeString(file, rules));
  }

  @Override
  public void close() {
    source.close();
    server.close();
  }
}
