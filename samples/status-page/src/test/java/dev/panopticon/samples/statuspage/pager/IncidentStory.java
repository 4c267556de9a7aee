package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Plays one of the {@linkplain Outage.Kind#isScripted scripted outages} to a page. Each round must
 * have the right causes, and each fault must be one incident at the pager, with one resolution, and
 * no more pages than the promises demand.
 */
final class IncidentStory {
  /** The hold time of a minute, and the scrapes before it. */
  private static final int BLAMED_WITHIN = 90;

  /** Requests are counted over a minute, and a better rating has a hold time too. */
  private static final int CLEARED_WITHIN = 3 * 60;

  private static final int ACKNOWLEDGED_AFTER = 5 * 60;
  private static final int BETWEEN_RESTARTS = 14 * 60;

  private final RecordedSite site;
  private final Outage outage;
  private Instant now;
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(
          Routing.DOCUMENTED, Duration.ofSeconds(StoryJudge.GROUP_SECONDS), clock);
  private final List<String> mistakes = new ArrayList<>();
  private final List<String> opened = new ArrayList<>();
  private final List<String> repetitions = new ArrayList<>();
  private final Set<Set<String>> wrong = new HashSet<>();
  private final Set<String> open = new HashSet<>();

  IncidentStory(RecordedSite site, Outage outage) {
    this.site = site;
    this.outage = outage;
    now = snapshot(outage.start() - 60).at();
  }

  /** Returns a line for each thing that went wrong. */
  List<String> play() {
    SimulatedPage page = new SimulatedPage(this::answer, clock.withZone(ZoneOffset.UTC));
    if (outage.kind() == Outage.Kind.PLANNED_STOP) {
      page.maintain("redis", false, snapshot(outage.next()).at());
    }
    for (int second = outage.start() - 60;
        second < outage.next();
        second += Outage.SCRAPE_SECONDS) {
      now = snapshot(second).at();
      checkCauses(page.poll(site.rules, snapshot(second)), second);
      if (outage.kind() == Outage.Kind.SECOND_FAULT
          && second == outage.start() + ACKNOWLEDGED_AFTER) {
        page.acknowledge("redis", now.plus(Duration.ofHours(1)));
      }
      if (outage.kind() == Outage.Kind.RESTARTED_SERVICE
          && second == outage.start() + BETWEEN_RESTARTS) {
        page.acknowledge("web", now.plus(Duration.ofHours(1)));
      }
      for (Notification notification : alertmanager.flush()) {
        receive(notification, second);
      }
    }
    List<String> faults = new ArrayList<>(List.of("shop/" + outage.kind().component));
    if (outage.kind() == Outage.Kind.SECOND_FAULT) {
      faults.add("shop/web");
    } else if (outage.kind() == Outage.Kind.WORSENING_REQUESTS) {
      faults.add("shop/blackbox"); // only a guess ties it to the page of twelve minutes before
    }
    // The failure becomes total, the acknowledgement ends, or the probe fails after the first page.
    if (repetitions.size()
        != (Set.of(Outage.Kind.RETURNING_STORE, Outage.Kind.RESTARTED_SERVICE)
                .contains(outage.kind())
            ? 0
            : 1)) {
      mistakes.add("it notifies again: " + repetitions);
    }
    if (!opened.equals(faults) || !open.isEmpty()) {
      mistakes.add("the incidents are %s, and %s stay open".formatted(opened, open));
    }
    return mistakes.stream().map(mistake -> outage.kind() + ": " + mistake).toList();
  }

  private void checkCauses(ClusterStatus status, int second) {
    Set<String> causes = new TreeSet<>(status.causes().stream().map(Cause::id).toList());
    Set<String> required = new TreeSet<>();
    Set<String> allowed = new TreeSet<>(Set.of(outage.kind().component));
    if (outage.failsAt(second) && outage.failsAt(second - BLAMED_WITHIN)) {
      required.add(outage.kind().component);
    }
    if (outage.hasSecondFaultAt(second) && outage.hasSecondFaultAt(second - BLAMED_WITHIN)) {
      required.add("web");
    }
    if (outage.hasSecondFaultAt(second) || outage.hasSecondFaultAt(second - CLEARED_WITHIN)) {
      allowed.add("web");
    }
    if ((!causes.containsAll(required) || !allowed.containsAll(causes)) && wrong.add(causes)) {
      mistakes.add("the causes after %d s are %s".formatted(second - outage.start(), causes));
    }
  }

  private void receive(Notification notification, int second) {
    String group = notification.group().labels().get("service");
    if (notification.isResolved()) {
      open.remove(group);
    } else if (open.add(group)) {
      opened.add(group);
    } else {
      repetitions.add(
          "a repetition after %d s: %s".formatted(second - outage.start(), notification));
    }
    boolean isOfFirstFault = group.equals("shop/" + outage.kind().component);
    if (isOfFirstFault
        && outage.lastsAt(second)
        && (notification.isResolved() || outage.hasSecondFaultAt(second))) {
      mistakes.add("after %d s: %s".formatted(second - outage.start(), notification));
    }
  }

  private Snapshot snapshot(int second) {
    return site.snapshots.get(second / Outage.SCRAPE_SECONDS);
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) {
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
