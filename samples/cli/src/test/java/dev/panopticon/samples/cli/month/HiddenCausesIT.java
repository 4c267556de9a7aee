package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults whose cause is not the component that fails most visibly, with the rules from {@code
 * init}.
 */
class HiddenCausesIT {
  /** Has the metrics of Spring Boot, but none of its calls. */
  private static final Program WITHOUT_CALLS =
      (out, target, self) -> {
        Workload alone = new Workload(self.namespace, self.name, Program.SPRING);
        alone.pods.addAll(self.pods);
        alone.errorShare = self.failingShare();
        alone.latencySeconds = self.latencySeconds;
        Program.SPRING.expose(out, target, alone);
      };

  private static void whileTimingOut(Workload caller, double meanSeconds, Runnable fault) {
    double usual = caller.latencySeconds;
    caller.latencySeconds = meanSeconds;
    caller.errorShare = 0.6;
    fault.run();
    caller.errorShare = 0;
    caller.latencySeconds = usual;
  }

  @TestFactory
  Stream<DynamicTest> events(@TempDir Path folder) throws Exception {
    Site site = new Site();
    Workload prices = site.deploy("prices", "prices", Program.HTTP);
    Workload stock = site.deploy("shop", "stock", WITHOUT_CALLS);
    Workload basket = site.deploy("shop", "basket", WITHOUT_CALLS);
    Workload web = site.deploy("shop", "web", WITHOUT_CALLS).needs(stock, basket, prices);
    Workload admin = site.deploy("office", "admin", Program.HTTP).replicas(1).rate(0.05);
    Workload wiki = site.deploy("office", "wiki", Program.HTTP);
    Workload docs = site.deploy("blog", "docs", Program.WITHOUT_METRICS).rate(0.5);
    Workload outside = new Workload("elsewhere", "billing", Program.HTTP);
    site.deploy("traefik", "traefik", Program.traefik(List.of(web, wiki, docs, outside)))
        .replicas(1);
    outside.pods.add(new Workload.Pod());
    outside.pods.get(0).isReady = true;
    Workload tool = site.deploy("releases", "repo-server", Program.WITHOUT_COUNTER).replicas(1);

    Month month = new Month(site);
    month.sampledEvent(
        "a service in a namespace without an entrance fails",
        causesAfter(6, "prices"),
        () -> site.fail(prices, 1, 6));
    month.sampledEvent(
        "two teams with an entrance each fail together",
        causesAfter(6, "web", "wiki"),
        () -> {
          wiki.errorShare = 1;
          site.fail(web, 1, 6);
          wiki.errorShare = 0;
        });
    month.sampledEvent(
        "a slow service makes its caller time out",
        causesAfter(6, "stock"),
        () -> {
          web.errorShare = 0.7;
          site.slowDown(stock, 6);
          web.errorShare = 0;
        });
    month.sampledEvent(
        "its caller is a service like itself, and gives up within its limit",
        causesAfter(4, "stock"),
        () -> whileTimingOut(basket, 0.8, () -> site.slowDown(stock, 4)));
    month.sampledEvent(
        "it has been slow for long, and the timeouts begin when it gets slower",
        causesAfter(16, "stock"),
        () -> {
          double usual = stock.latencySeconds;
          stock.latencySeconds = 1.5;
          site.run(12);
          whileTimingOut(basket, 2, () -> site.slowDown(stock, 4));
          stock.latencySeconds = usual;
        });
    month.sampledEvent(
        "a service that fails at once has not waited for a slow one",
        causesAfter(4, "basket", "stock"),
        () -> whileTimingOut(basket, basket.latencySeconds, () -> site.slowDown(stock, 4)));
    month.sampledEvent(
        "a backend outside the cluster fails during another outage",
        after(
            6,
            "no cause names the backend",
            one ->
                one.causes().contains("wiki")
                    && one.causes().size() == 2
                    && one.sentences().contains("billing")),
        () -> {
          wiki.errorShare = 1;
          site.run(2);
          site.fail(outside, 1, 4);
          wiki.errorShare = 0;
        });
    month.sampledEvent(
        "a backend without metrics loses its pods during another outage",
        causesAfter(7, "docs", "wiki"),
        () -> {
          wiki.errorShare = 1;
          site.run(4);
          docs.isAnsweredByProxy = true;
          site.crash(docs, 3);
          docs.isAnsweredByProxy = false;
          wiki.errorShare = 0;
        });
    month.sampledEvent(
        "a Service no longer selects its pods",
        causesAfter(6, "stock")
            .and(
                after(
                    6,
                    "no reason",
                    one -> one.sentences().contains("its Service stock has no endpoints"))),
        () -> {
          stock.isSelected = false;
          site.run(6);
          stock.isSelected = true;
        });
    month.sampledEvent(
        "a tool without users crashes",
        after(1, "an early page", one -> one.rating() != Rating.CRITICAL)
            .and(after(3, "a late page", one -> one.rating() == Rating.CRITICAL))
            .and(causesAfter(7, "repo-server")),
        () -> site.crash(tool, 7));
    month.sampledEvent(
        "a service fails some requests for a long time, and then all",
        Expected.growingOutage("wiki", 18),
        () -> {
          site.fail(wiki, 0.2, 14);
          site.fail(wiki, 1, 4);
        });
    month.sampledEvent(
        "a quiet service fails for a while, and is repaired",
        causesAfter(10, "admin").and(after(18, "no recovery", one -> one.rating().isHealthy())),
        () -> site.fail(admin, 1, 10));

    try (SiteServer server = new SiteServer(site, folder)) {
      String rules = server.init(month.start());
      List<Seen> rounds = server.replay(rules, month.start(), month.now());
      server.assertQuickReplayPagesAlike(rules, month.start(), month.now());
      month.countBlameRules("hidden-causes", server, rounds);
      assertThat(server.unpaged()).isEmpty();
      return month.judge("hidden-causes", rules, rounds);
    }
  }

  private static Expected causesAfter(int minutes, String... causes) {
    return after(
        minutes,
        "not critical with the causes " + List.of(causes),
        one ->
            one.rating() == Rating.CRITICAL
                && one.causes().stream().sorted().toList().equals(List.of(causes)));
  }
}
