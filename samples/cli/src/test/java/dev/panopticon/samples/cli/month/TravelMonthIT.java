package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.AT_MOST_A_WARNING;
import static dev.panopticon.samples.cli.month.Expected.NO_PAGE;
import static dev.panopticon.samples.cli.month.Expected.QUIET;
import static dev.panopticon.samples.cli.month.Expected.USERS_UNAFFECTED;
import static dev.panopticon.samples.cli.month.Expected.after;
import static dev.panopticon.samples.cli.month.Expected.never;
import static dev.panopticon.samples.cli.month.Expected.outage;
import static dev.panopticon.samples.cli.month.Expected.pages;
import static dev.panopticon.samples.cli.month.Expected.reported;
import static dev.panopticon.samples.cli.month.Program.GRPC;
import static dev.panopticon.samples.cli.month.Program.HTTP;
import static dev.panopticon.samples.cli.month.Program.OPERATOR;
import static dev.panopticon.samples.cli.month.Program.POSTGRES;
import static dev.panopticon.samples.cli.month.Program.REDIS;
import static dev.panopticon.samples.cli.month.Program.SPRING;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_COUNTER;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_METRICS;
import static dev.panopticon.samples.cli.month.Program.counting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A month of a travel agency with PodMonitors, annotations, Traefik and several kinds of counters.
 * A person adds three lines to the file from {@code init}, and runs {@code init --update} once. The
 * events are model-labelled.
 */
class TravelMonthIT {
  private static final String ADDED_LINES =
      """

      test-namespaces: [pr-*]
      components:
        booking: { depends-on: { bookings-db: hard } }
        vouchers: { depends-on: { bookings-db: soft } }
      """;
  private static final String LONG_NAME = "partner-integration-availability-and-fares-synchronizer";

  private final Site site = new Site();
  private final Workload database = travel("bookings-db", POSTGRES).stateful();
  private final Workload sessions = travel("sessions", REDIS).stateful();
  private final Workload pricing = travel("pricing", GRPC);
  private final Workload booking = travel("booking", SPRING).needs(database);
  private final Workload bookingExport = travel("booking-export", SPRING);
  private final Workload reviews = travel("reviews", SPRING);
  private final Workload vouchers = travel("vouchers", SPRING);
  private final Workload web = travel("web", SPRING).needs(booking, reviews, sessions).rate(20);
  private final Workload tickets =
      travel(
          "tickets",
          counting("tickets_api_responses_total", "route=/issue,status_code=", "200", "500"));
  private final Workload notifier =
      travel(
          "notifier", counting("notifier_jobs_total", "queue=mail,result=", "success", "failed"));
  private final Workload blog = content("blog", WITHOUT_METRICS);
  private final Workload guides = content("guides-ghost", WITHOUT_METRICS).service("magazine");
  private final Workload help = content("help", WITHOUT_COUNTER);
  private final Workload maps = content("maps", HTTP).replicas(1);
  private final Workload legal = content("legal", WITHOUT_METRICS);
  private final Workload operator =
      site.deploy("platform", "backup-operator", OPERATOR).replicas(1).rate(0.2);
  private final Workload reloader =
      site.deploy("platform", "reloader", WITHOUT_METRICS).replicas(1);
  private final List<Workload> routes = new ArrayList<>(List.of(web, blog, guides, help, maps));
  private final Workload traefik = site.deploy("traefik", "traefik", Program.traefik(routes));
  private Workload careers;
  private Workload synchronizer;
  private Workload quotes;
  private Workload cache;
  private Workload visas;

  @TestFactory
  Stream<DynamicTest> month(@TempDir Path folder) throws Exception {
    site.monitors.put("travel", Site.Monitor.POD_MONITOR);
    site.monitors.put("traefik", Site.Monitor.POD_MONITOR);
    for (String namespace : List.of("content", "platform", "insurance", "pr-7")) {
      site.monitors.put(namespace, Site.Monitor.ANNOTATIONS);
    }
    site.probed.add(legal);
    Month month = new Month(site);
    counters(month);
    proxy(month);
    newWorkloads(month);
    removals(month);
    monitoring(month);
    withoutUsers(month);
    month.event(
        "a new service has an unknown counter",
        QUIET.and(
            after(20, "not listed as not measured", one -> one.unmeasured().contains("visas"))),
        () ->
            visas =
                travel(
                    "visas",
                    counting(
                        "visas_http_responses_total", "path=/apply,http_status=", "200", "500")));
    Instant update = month.now();
    month.event(
        "init --update adds it",
        QUIET.and(never("still not measured", one -> one.unmeasured().contains("visas"))),
        () -> {});
    month.event("that service fails", outage("visas"), () -> site.fail(visas, 0.4, 8));
    longOutages(month);

    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(month.start()).replace("\ncomponents:\n", ADDED_LINES);
      assertThat(rules).contains(ADDED_LINES);
      List<Seen> rounds = new ArrayList<>(server.replay(rules, month.start(), update));
      String updated = server.update(rules, update);
      rounds.addAll(server.replay(updated, update, month.now()));
      server.assertQuickReplayPagesAlike(updated, month.start(), month.now());
      month.countBlameRules("travel", server, rounds);
      // The added line 'test-namespaces' asks for warnings about previews.
      assertThat(server.unpaged()).allMatch(alert -> alert.contains("-pr-7 warning"));
      return month.judge("travel", updated, rounds);
    }
  }

  private void counters(Month month) {
    month.sampledEvent(
        "services that start slowly are updated, and the proxy too",
        QUIET,
        () -> {
          List<Workload> updated = List.of(web, booking, pricing, blog, traefik);
          updated.forEach(one -> one.startSeconds = 150);
          updated.forEach(one -> one.version++);
          site.run(8);
          updated.forEach(one -> one.startSeconds = 30);
        });
    month.sampledEvent("a gRPC service fails", outage("pricing"), () -> site.fail(pricing, 0.3, 8));
    month.sampledEvent(
        "a service with its own counter fails",
        outage("tickets"),
        () -> site.fail(tickets, 0.3, 8));
    month.sampledEvent(
        "a worker fails all jobs", outage("notifier"), () -> site.fail(notifier, 1, 8));
    month.sampledEvent(
        "a service whose name starts with that of another fails",
        outage("booking-export"),
        () -> site.fail(bookingExport, 1, 8));
    month.sampledEvent("a called service fails", outage("reviews"), () -> site.fail(reviews, 1, 8));
    month.sampledEvent(
        "a service is slow", reported("vouchers", 10), () -> site.slowDown(vouchers, 10));
    month.sampledEvent(
        "the database dies, two calls away from the proxy",
        outage("bookings-db"),
        () -> site.crash(database, 8));
  }

  private void proxy(Month month) {
    month.sampledEvent(
        "a backend without metrics fails 30% of requests",
        outage("blog"), () -> site.fail(blog, 0.3, 8));
    month.sampledEvent(
        "a backend without a counter fails", outage("help"), () -> site.fail(help, 1, 8));
    month.sampledEvent(
        "a backend whose Service has another name fails",
        outage("guides-ghost"),
        () -> site.fail(guides, 1, 8));
    month.sampledEvent(
        "a backend without metrics crashes", outage("blog"), () -> site.crash(blog, 8));
    month.sampledEvent(
        "an idle backend sleeps, and needs three minutes to wake",
        QUIET,
        () -> {
          site.scale(maps.rate(0), 0, 10);
          maps.startSeconds = 180;
          site.run(4);
          maps.rate(10).startSeconds = 30;
        });
    month.sampledEvent("the proxy crashes", outage("traefik"), () -> site.crash(traefik, 8));
  }

  private void newWorkloads(Month month) {
    month.event(
        "a backend, a service and a namespace with a store are new",
        QUIET,
        () -> {
          careers = content("careers", WITHOUT_METRICS);
          synchronizer = travel(LONG_NAME, GRPC);
          cache = site.deploy("insurance", "quote-cache", REDIS).stateful();
          quotes = site.deploy("insurance", "quotes", SPRING).needs(cache);
          site.run(2);
          routes.add(careers);
        });
    month.sampledEvent("the new backend fails", outage("careers"), () -> site.fail(careers, 1, 8));
    month.sampledEvent(
        "the new service, whose pods have shortened names, fails",
        outage(LONG_NAME),
        () -> site.fail(synchronizer, 1, 8));
    month.sampledEvent(
        "the new store is full", outage("quote-cache"), () -> site.fail(cache, 1, 8));
  }

  private void removals(Month month) {
    month.event("a service that the file mentions is retired", QUIET, () -> site.delete(vouchers));
    month.event(
        "a backend is retired with its route, and a namespace with its store",
        QUIET,
        () -> {
          routes.remove(careers);
          site.delete(careers, quotes, cache);
        });
    month.sampledEvent(
        "a service is deleted while it is called",
        outage("reviews", 20),
        () -> deleteByMistake(reviews, 20));
    month.sampledEvent(
        "a backend is deleted, but not its route", outage("blog"), () -> deleteByMistake(blog, 8));
    month.sampledEvent(
        "a probed service is deleted", outage("legal"), () -> deleteByMistake(legal, 8));
    month.sampledEvent(
        "a busy backend is scaled to zero", outage("help"), () -> site.scale(help, 0, 8));
    month.sampledEvent(
        "a store is scaled to zero while it is used",
        outage("sessions"),
        () -> site.scale(sessions, 0, 8));
  }

  private void monitoring(Month month) {
    month.sampledEvent(
        "kube-state-metrics is down",
        reported(".*(kube|workloads).*", 20).and(NO_PAGE).and(USERS_UNAFFECTED),
        () -> site.crash(site.stateMetrics, 20));
    month.sampledEvent(
        "a service fails after kube-state-metrics has been down for a while",
        pages("pricing", 18),
        () -> {
          site.stateMetrics.isCrashing = true;
          site.run(10);
          site.fail(pricing, 1, 8);
          site.stateMetrics.isCrashing = false;
          site.run(6);
        });
    month.sampledEvent(
        "the ready pods of a service cannot be scraped",
        reported("tickets", 14).and(NO_PAGE).and(USERS_UNAFFECTED),
        () -> blockScrapes(tickets));
    month.sampledEvent(
        "the ready pod of an operator cannot be scraped",
        reported("backup-operator", 14).and(NO_PAGE).and(USERS_UNAFFECTED),
        () -> blockScrapes(operator));
  }

  private void withoutUsers(Month month) {
    month.sampledEvent(
        "an operator crashes",
        reported("backup-operator", 8).and(USERS_UNAFFECTED),
        () -> site.crash(operator, 8));
    month.sampledEvent(
        "a workload of unknown use crashes",
        reported("reloader", 8).and(USERS_UNAFFECTED),
        () -> site.crash(reloader, 8));
    month.sampledEvent(
        "a preview behind the proxy fails, and then its store and itself crash",
        AT_MOST_A_WARNING
            .and(USERS_UNAFFECTED)
            .and(
                never(
                    "production is blamed",
                    one -> !one.causes().stream().allMatch(id -> id.endsWith("-pr-7")))),
        () -> {
          Workload store = site.deploy("pr-7", "sessions", REDIS).stateful();
          Workload preview = site.deploy("pr-7", "web", SPRING).replicas(1).rate(1);
          site.run(2);
          routes.add(preview);
          site.run(4);
          site.fail(preview, 1, 6);
          store.isCrashing = true;
          site.crash(preview, 8);
          routes.remove(preview);
          site.delete(preview, store);
          site.run(6);
        });
    month.event("its namesake in production fails", outage("web"), () -> site.fail(web, 0.5, 8));
  }

  /** These outlast the hold times of all checks, or the memory of a removal. */
  private void longOutages(Month month) {
    month.sampledEvent(
        "the database crashes for 25 minutes",
        outage("bookings-db", 25),
        () -> site.crash(database, 25));
    month.sampledEvent(
        "a workload without metrics crashes for 25 minutes",
        reported("reloader", 25),
        () -> site.crash(reloader, 25));
    month.sampledEvent(
        "a worker wakes from zero and crashes",
        reported("notifier", 20),
        () -> {
          site.scale(notifier, 0, 10);
          site.crash(notifier, 10);
        });
    if (!TestSize.isQuick()) {
      month.event(
          "a called service stays deleted for 90 minutes",
          outage("reviews", 90),
          () -> deleteByMistake(reviews, 90));
    }
  }

  private Workload travel(String name, Program program) {
    return site.deploy("travel", name, program);
  }

  private Workload content(String name, Program program) {
    return site.deploy("content", name, program);
  }

  private void deleteByMistake(Workload workload, int minutes) {
    site.delete(workload);
    site.run(minutes);
    workload.createdAt = site.now();
    site.workloads.add(workload);
    site.run(6);
  }

  private void blockScrapes(Workload workload) {
    workload.answersScrapes = false;
    site.run(14);
    workload.answersScrapes = true;
  }
}
