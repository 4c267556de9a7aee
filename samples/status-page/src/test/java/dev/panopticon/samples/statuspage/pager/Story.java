package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays the outages of a site to one or two pages, which are restarted, lose Prometheus and get
 * acknowledgements at random. {@link StoryJudge} compares the notifications with the outages.
 */
final class Story {
  private final RecordedSite site;
  private final Function<Outage, Plan> planner;
  private Instant now;
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(
          Routing.DOCUMENTED, Duration.ofSeconds(StoryJudge.GROUP_SECONDS), clock);
  private final StoryJudge judge;
  private final List<Replica> replicas = new ArrayList<>();

  enum Mishap {
    NONE,
    STOPPED,
    BLIND,
    RATES_TIME_OUT
  }

  /** What happens to one page during one outage. A negative time stands for never. */
  record Plan(Mishap mishap, int from, int to, int acknowledgedAt) {}

  private final class Replica {
    final SimulatedPage page =
        new SimulatedPage(
            Story.this::answer, clock.withZone(ZoneOffset.UTC), "Page " + replicas.size() + ".");
    Plan plan = new Plan(Mishap.NONE, -1, -1, -1);
    int seesSince;
  }

  /** The planner is called once for each outage and page, in that order. */
  Story(RecordedSite site, int pages, Function<Outage, Plan> planner) {
    this.site = site;
    this.planner = planner;
    judge = new StoryJudge(pages > 1);
    now = site.snapshots.get(0).at();
    while (replicas.size() < pages) {
      replicas.add(new Replica());
    }
  }

  /** Returns a line for each thing that went wrong. */
  List<String> play() {
    List<String> mistakes = new ArrayList<>();
    int second = 0;
    for (Outage outage : site.outages.stream().filter(one -> !one.kind().isScripted()).toList()) {
      replicas.forEach(replica -> replica.plan = planner.apply(outage));
      for (; second < outage.next(); second += Outage.SCRAPE_SECONDS) {
        step(outage, second);
      }
      List<Plan> plans = replicas.stream().map(replica -> replica.plan).toList();
      judge
          .finish()
          .forEach(mistake -> mistakes.add("%s; %s, %s".formatted(mistake, outage, plans)));
    }
    return mistakes;
  }

  /** Mishaps lie near the start or the repair, where they do most harm. */
  static Plan draw(Outage outage, Random random) {
    int from =
        Outage.oneOf(random, outage.start() + 90, outage.end(), outage.end())
            + Outage.SCRAPE_SECONDS * random.nextInt(-6, 7);
    return new Plan(
        Mishap.values()[random.nextInt(Mishap.values().length)],
        from,
        from + Outage.oneOf(random, 15, 30, 120, 300),
        Outage.oneOf(random, -1, outage.start() + 150, outage.start() + 240));
  }

  private void step(Outage outage, int second) {
    Snapshot snapshot = site.snapshots.get(second / Outage.SCRAPE_SECONDS);
    now = snapshot.at();
    // A quick run has one round a minute in the middle of a long and steady outage.
    if (TestSize.isQuick()
        && !outage.kind().isFlaky()
        && second % 60 != 0
        && second > outage.start() + 1_200
        && second < outage.end() - 600) {
      return;
    }
    boolean isGap = site.outages.stream().anyMatch(one -> one.hasGapAt(second));
    for (Replica replica : replicas) {
      Plan plan = replica.plan;
      Mishap mishap = second >= plan.from() && second < plan.to() ? plan.mishap() : Mishap.NONE;
      replica.page.setRunning(mishap != Mishap.STOPPED);
      if (isGap || mishap != Mishap.NONE) {
        replica.seesSince = second + Outage.SCRAPE_SECONDS;
      }
      if (!replica.page.isRunning()) {
        continue;
      }
      ClusterStatus shown =
          replica.page.poll(site.rules, read(snapshot, isGap ? Mishap.BLIND : mishap));
      // An acknowledgement covers only what its page shows.
      if (second == plan.acknowledgedAt()
          && judge.isReported(outage)
          && shown.ratingOf(outage.kind().component).word().equals(outage.kind().severity)) {
        replica.page.acknowledge(outage.kind().component, now.plus(Duration.ofHours(8)));
      }
    }
    alertmanager.flush().forEach(notification -> judge.receive(notification, outage, second));
    int seenSince = replicas.stream().mapToInt(replica -> replica.seesSince).min().orElseThrow();
    judge.checkState(alertmanager.firing(), outage, seenSince, second);
  }

  private static Snapshot read(Snapshot snapshot, Mishap mishap) {
    if (mishap == Mishap.NONE) {
      return snapshot;
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) ->
        mishap == Mishap.BLIND || query.text().contains("_count{")
            ? Answer.failed("timed out")
            : answer);
    return snapshot.with(answers);
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
    if (method.equals("POST") && path.equals("alerts")) {
      JsonMapper.shared().readTree(body).forEach(judge::posted);
    }
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
