package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.samples.statuspage.pager.PagerRule.Violation;
import dev.panopticon.samples.statuspage.pager.Shop.Fault;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Plays a sequence of events against the status page, with a fake clock and a model of
 * Alertmanager, and checks the {@link PagerRule} after each step of 30 seconds.
 */
final class Simulation {
  private static final Duration STEP = Duration.ofSeconds(30);

  /** Short enough for some acknowledgements and windows to run out within a sequence. */
  private static final Duration VALIDITY = STEP.multipliedBy(12);

  private static final List<String> ENDING =
      List.of("prometheus up", "alertmanager up", "page up", "settle");

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final Shop.Rules files;
  private final OnCall onCall;
  private final AlertmanagerModel alertmanager;
  private final PagerRule rule;
  private final SimulatedPage page;
  private final List<Notification> notifications = new ArrayList<>();
  private Shop shop = Shop.HEALTHY;
  private final Set<String> slowQueries = new HashSet<>();

  /** The faults that the last poll measured, including those that wait for a hold time. */
  private Shop polled = Shop.HEALTHY;

  private Cluster rules;
  private boolean isPrometheusUp = true;
  private boolean isAlertmanagerReachable = true;
  private int calmSteps;

  /** The checks in the last poll, by the ids of their component and their own. */
  private final Map<List<String>, CheckStatus> checks = new HashMap<>();

  /** The state of the shop when a check last measured a rating, by its ids and that rating. */
  private final Map<List<Object>, Shop> measured = new HashMap<>();

  /**
   * Prepares a healthy cluster.
   *
   * @param mistake changes the page's requests, to show that the simulation notices
   */
  Simulation(Shop.Rules files, Routing routing, UnaryOperator<AlertmanagerApi> mistake) {
    this.files = files;
    rules = files.whole();
    onCall = new OnCall(files);
    alertmanager = new AlertmanagerModel(routing, STEP, clock);
    rule = new PagerRule(alertmanager, routing, files, onCall, clock);
    page = new SimulatedPage(mistake.apply(this::answer), clock.withZone(ZoneOffset.UTC));
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) throws IOException {
    if (!isAlertmanagerReachable) {
      throw new IOException("connection refused");
    }
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }

  /** Plays the events, then lets all servers run for a while. Returns the first violation. */
  Optional<Violation> play(List<String> events) {
    try {
      step();
      events.forEach(this::perform);
      ENDING.forEach(this::perform);
      return Optional.empty();
    } catch (Violation violation) {
      return Optional.of(violation);
    }
  }

  /**
   * Plays events on the site, and returns the notifications in a form that can be compared.
   *
   * @param events separated by a comma and a space
   */
  static List<String> received(String events) {
    Simulation simulation =
        new Simulation(Shop.Rules.SITE, Routing.DOCUMENTED, UnaryOperator.identity());
    simulation.play(Events.of(events));
    return simulation.notifications.stream().map(one -> one.group() + " " + one).sorted().toList();
  }

  List<Notification> notifications() {
    return notifications;
  }

  private void perform(String event) {
    if (event.equals("wait")) {
      step();
    } else if (event.equals("later")) {
      steps(14);
    } else if (event.startsWith("flap ")) {
      flap(event.substring("flap ".length()));
    } else if (event.equals("recur")) {
      recur();
    } else if (event.equals("restart web")) {
      restartWeb();
    } else if (event.equals("restart")) {
      boolean isRunning = page.isRunning();
      page.setRunning(false);
      page.setRunning(isRunning);
    } else if (event.equals("settle")) {
      Instant limit = now.plus(VALIDITY.multipliedBy(3));
      do {
        step();
        if (now.isAfter(limit)) {
          throw new Violation("hold time without an end", shop);
        }
      } while (calmSteps < PagerRule.MAX_DELAY_STEPS);
    } else {
      change(event.split(" ", -1));
      calmSteps = 0;
    }
  }

  /** Lets a target come and go for six minutes, and then stay away. */
  private void flap(String target) {
    for (int episode = 0; episode < 3; episode++) {
      perform("fail " + target);
      steps(3);
      perform("repair " + target);
      step();
    }
    perform("fail " + target);
    steps(6);
    Fault fault = new Fault(target.split(" ", 2)[0], target.split(" ", 2)[1]);
    if (page.isRunning() && isCurrent(fault)) {
      rule.hasStoppedFlapping(fault);
    }
    calmSteps = -PagerRule.MAX_DELAY_STEPS;
    steps(PagerRule.MAX_DELAY_STEPS);
  }

  /**
   * Lets an address fail every quarter of an hour, acknowledges its third outage, and lets the
   * sixth last.
   */
  private void recur() {
    Fault fault = new Fault("probe", "blog");
    for (int outage = 1; outage <= 5; outage++) {
      perform("fail probe blog");
      steps(6);
      if (outage == 3) {
        page.acknowledge("probe", now.plus(Duration.ofHours(8)));
        rule.acknowledgedReturns(fault);
      }
      perform("repair probe blog");
      steps(30);
    }
    perform("fail probe blog");
    steps(8);
    rule.hasStoppedFlapping(fault);
    calmSteps = -PagerRule.MAX_DELAY_STEPS;
  }

  private void restartWeb() {
    rule.setRestarting(true);
    Shop.NODES.forEach(node -> perform("fail web " + node));
    steps(4);
    Shop.NODES.forEach(node -> perform("repair web " + node));
    steps(4);
    rule.setRestarting(false);
  }

  private void steps(int count) {
    for (int i = 0; i < count; i++) {
      step();
    }
  }

  private void change(String[] words) {
    switch (words[0]) {
      case "fail" -> shop = shop.with(List.of(new Fault(words[1], words[2])));
      case "repair" -> shop = shop.without(List.of(new Fault(words[1], words[2])));
      case "lose" -> shop = shop.with(Shop.lost(words[1]));
      case "return" -> shop = shop.without(Shop.lost(words[1]));
      case "repair-all" -> shop = Shop.HEALTHY;
      case "disk" -> shop = shop.withDisk(words[1]);
      case "release" -> shop = shop.withRelease(words[1]);
      case "timeout" -> slowQueries.add(words[1]);
      case "answer" -> slowQueries.remove(words[1]);
      case "acknowledge" -> {
        for (String covered : page.acknowledge(words[1], now.plus(VALIDITY))) {
          // The first fault of a component that was only affected by a dependency is news.
          boolean coversWaiting = !covered.equals(words[1]) || hasFailingCheck(covered);
          rule.acknowledged(covered, coversWaiting ? polled : Shop.HEALTHY, now.plus(VALIDITY));
        }
      }
      case "take-back" -> {
        if (page.takeBackAcknowledgements()) {
          rule.acknowledgementsEnd(Instant.MAX);
          onCall.takeBackAcknowledgements();
        }
      }
      case "maintain" -> {
        if (page.maintain(words[1], Shop.NODES.contains(words[1]), now.plus(VALIDITY))) {
          onCall.announce(words[1], now.plus(VALIDITY));
        }
      }
      case "end-maintenance" -> {
        if (page.endMaintenance()) {
          onCall.endMaintenance();
        }
      }
      case "rules" -> rules = words[1].equals("whole") ? files.whole() : files.cutOff();
      case "prometheus" -> isPrometheusUp = words[1].equals("up");
      case "alertmanager" -> changeAlertmanager(words[1]);
      case "page" -> {
        page.setRunning(words[1].equals("up"));
      }
      case "writes" -> page.setWritable(words[1].equals("work"));
      default -> throw new IllegalArgumentException("unknown event " + words[0]);
    }
  }

  private void changeAlertmanager(String change) {
    isAlertmanagerReachable = change.equals("up");
    if (change.equals("stop") || change.equals("crash")) {
      alertmanager.restart(change.equals("crash"));
      rule.alertmanagerRestarted(change.equals("crash"));
    }
  }

  private void step() {
    now = now.plus(STEP);
    rule.acknowledgementsEnd(now);
    calmSteps = onCall.expire(now) ? 1 : calmSteps + 1;
    if (page.isRunning()) {
      poll();
    }
    List<Notification> sent = alertmanager.flush();
    notifications.addAll(sent);
    rule.checkStep(sent);
    if (!isAlertmanagerReachable) {
      rule.undelivered();
    }
    if (page.isRunning() && isAlertmanagerReachable) {
      rule.delivered();
      if (calmSteps >= PagerRule.MAX_DELAY_STEPS) {
        if (isPrometheusUp) {
          rule.checkSettled(this::isCurrent, !unanswered().isEmpty());
        }
        if (!isPrometheusUp || !unanswered().stream().allMatch(onCall::hasAnnounced)) {
          rule.checkSettledWithoutSource();
        }
      }
    }
  }

  private void poll() {
    Shop truth = shop.withEffects();
    Snapshot snapshot =
        isPrometheusUp
            ? truth.snapshot(rules.queries(), slowQueries, now)
            : Shop.noAnswers(rules.queries(), now);
    checks.clear();
    for (ComponentStatus component : page.poll(rules, snapshot).components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        checks.put(List.of(id, check.check().id()), check);
        if (check.measured().isAnswered()) {
          measured.put(List.of(id, check.check().id(), check.measured().rating()), truth);
        }
      }
    }
    if (checks.values().stream().anyMatch(Simulation::isWaiting)) {
      calmSteps = 0;
    }
    polled = truth.only(this::isAnswered);
    Shop shown = Shop.HEALTHY;
    for (Shop earlier : measured.values()) {
      shown = shown.with(earlier.only(fault -> earlier.equals(shownOf(fault))).faults());
    }
    if (isPrometheusUp) {
      rule.see(shown, polled, this::isRated, fault -> shownOf(fault) != null);
    } else {
      rule.seeGap(shown, this::isRated);
    }
  }

  /** Returns the state of the shop from which the check of a fault has the rating in effect. */
  private @Nullable Shop shownOf(Fault fault) {
    CheckStatus check = checks.get(List.of(fault.component(), fault.check()));
    return check == null
        ? null
        : measured.get(List.of(fault.component(), fault.check(), check.rating()));
  }

  private static boolean isWaiting(CheckStatus check) {
    return check.rating() != check.measured().rating();
  }

  /** Returns the components that have a check whose query has failed. */
  private List<String> unanswered() {
    return checks.entrySet().stream()
        .filter(check -> !check.getValue().measured().isAnswered())
        .map(check -> check.getKey().get(0))
        .toList();
  }

  private boolean isRated(Fault fault) {
    return checks.containsKey(List.of(fault.component(), fault.check()));
  }

  private boolean isAnswered(Fault fault) {
    CheckStatus check = checks.get(List.of(fault.component(), fault.check()));
    return check != null && check.measured().isAnswered();
  }

  private boolean hasFailingCheck(String component) {
    return checks.entrySet().stream()
        .anyMatch(
            one -> one.getKey().get(0).equals(component) && !one.getValue().rating().isHealthy());
  }

  private boolean isCurrent(Fault fault) {
    CheckStatus check = checks.get(List.of(fault.component(), fault.check()));
    return check != null && check.measured().isAnswered() && !isWaiting(check);
  }
}
