package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.prometheus.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.SimulatedPage;
import dev.panopticon.samples.statuspage.pager.PagerRule.Violation;
import dev.panopticon.samples.statuspage.pager.Shop.Fault;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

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
  private final OnCall onCall = new OnCall();
  private final AlertmanagerModel alertmanager;
  private final PagerRule rule;
  private final SimulatedPage page;
  private final List<Notification> notifications = new ArrayList<>();
  private Shop shop = Shop.HEALTHY;
  private Cluster rules = Shop.RULES;
  private boolean isPrometheusUp = true;
  private boolean isAlertmanagerReachable = true;
  private int calmSteps;

  /**
   * Prepares a healthy cluster.
   *
   * @param mistake changes the page's requests, to show that the simulation notices
   */
  Simulation(Routing routing, UnaryOperator<AlertmanagerApi> mistake) {
    alertmanager = new AlertmanagerModel(routing, STEP, clock);
    rule = new PagerRule(alertmanager, routing, onCall);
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

  List<Notification> notifications() {
    return notifications;
  }

  private void perform(String event) {
    if (event.equals("wait")) {
      step();
    } else if (event.equals("settle")) {
      do {
        step();
      } while (calmSteps < PagerRule.MAX_DELAY_STEPS);
    } else {
      change(event.split(" ", -1));
      calmSteps = 0;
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
      case "acknowledge" -> {
        if (page.acknowledge(words[1], now.plus(VALIDITY))) {
          rule.acknowledged(words[1], now.plus(VALIDITY));
        }
      }
      case "take-back" -> {
        if (page.takeBackAcknowledgements()) {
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
      case "rules" -> rules = words[1].equals("whole") ? Shop.RULES : Shop.CUT_OFF_RULES;
      case "prometheus" -> isPrometheusUp = words[1].equals("up");
      case "alertmanager" -> changeAlertmanager(words[1]);
      case "page" -> {
        page.setRunning(words[1].equals("up"));
        if (!page.isRunning()) {
          rule.pageStopped();
        }
      }
      case "writes" -> page.setWritable(words[1].equals("work"));
      default -> throw new IllegalArgumentException("unknown event " + words[0]);
    }
  }

  private void changeAlertmanager(String change) {
    isAlertmanagerReachable = change.equals("up");
    if (change.equals("stop") || change.equals("crash")) {
      alertmanager.restart(change.equals("crash"));
      rule.alertmanagerRestarted();
    }
  }

  private void step() {
    now = now.plus(STEP);
    calmSteps = onCall.expire(now) ? 1 : calmSteps + 1;
    if (page.isRunning()) {
      poll();
    }
    List<Notification> sent = alertmanager.flush();
    notifications.addAll(sent);
    rule.checkStep(sent);
    if (page.isRunning() && isAlertmanagerReachable) {
      rule.delivered();
      if (calmSteps >= PagerRule.MAX_DELAY_STEPS) {
        if (isPrometheusUp) {
          rule.checkSettled(this::isRated);
        } else {
          rule.checkSettledWithoutSource();
        }
      }
    }
  }

  private void poll() {
    if (isPrometheusUp) {
      page.poll(rules, shop.snapshot(rules.queries(), now));
      rule.see(shop, this::isRated);
    } else {
      page.poll(rules, Shop.noAnswers(rules.queries(), now));
      rule.seeGap(this::isRated);
    }
  }

  private boolean isRated(Fault fault) {
    return rules.component("cache").isPresent() || fault.isInCutOffRules();
  }
}
