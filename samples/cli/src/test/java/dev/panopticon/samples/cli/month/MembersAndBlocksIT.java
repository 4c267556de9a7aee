package dev.panopticon.samples.cli.month;

import static dev.panopticon.samples.cli.month.Expected.NO_PAGE;
import static dev.panopticon.samples.cli.month.Expected.after;
import static dev.panopticon.samples.cli.month.Expected.outage;
import static dev.panopticon.samples.cli.month.Expected.reported;
import static dev.panopticon.samples.cli.month.Program.GRPC;
import static dev.panopticon.samples.cli.month.Program.POSTGRES;
import static dev.panopticon.samples.cli.month.Program.REDIS;
import static dev.panopticon.samples.cli.month.Program.SPRING;
import static dev.panopticon.samples.cli.month.Program.WITHOUT_COUNTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rates the same samples with workloads that are found at run time, and with a written block for
 * each. Both must name the same cause in each event.
 */
class MembersAndBlocksIT {
  /**
   * What the released {@code init} of commit b684e5e6 writes for this site, with one marked edit.
   */
  private static final Path BLOCKS = Path.of("src/test/resources/month/blocks.yaml");

  @TestFactory
  Stream<DynamicTest> sameSamples_haveTheSameCauses(@TempDir Path folder) throws Exception {
    Site site = new Site();
    Workload postgres = site.deploy("shop", "postgres", POSTGRES).stateful();
    Workload redis = site.deploy("shop", "redis", REDIS).stateful();
    Workload orders = site.deploy("shop", "orders", SPRING).needs(postgres);
    Workload web = site.deploy("shop", "web", SPRING).needs(orders, redis);
    Workload stock = site.deploy("depot", "stock", GRPC);
    Workload wiki = site.deploy("tools", "wiki", WITHOUT_COUNTER);
    site.deploy(
            "ingress-nginx", "ingress-nginx-controller", Program.ingressNginx(List.of(web, wiki)))
        .service("ingress-nginx-controller-metrics");
    Month month = new Month(site);
    month.sampledEvent("requests fail", outage("web"), () -> site.fail(web, 0.3, 8));
    month.sampledEvent(
        "a few requests fail", reported("stock", 8).and(NO_PAGE), () -> site.fail(stock, 0.03, 8));
    month.sampledEvent("requests are slow", reported("web", 10), () -> site.slowDown(web, 10));
    month.sampledEvent("calls fail", outage("orders"), () -> site.fail(orders, 1, 8));
    month.sampledEvent("pods crash", outage("orders"), () -> site.crash(orders, 8));
    month.sampledEvent(
        "only the proxy counts failures", outage("wiki"), () -> site.fail(wiki, 0.3, 8));
    month.sampledEvent("a store is full", outage("redis"), () -> site.fail(redis, 1, 8));
    month.sampledEvent(
        "a dead store explains nothing in another stack",
        after(
            8, "other causes", one -> Set.copyOf(one.causes()).equals(Set.of("postgres", "stock"))),
        () -> {
          stock.errorShare = 1;
          site.crash(postgres, 8);
          stock.errorShare = 0;
        });

    try (SiteServer server = new SiteServer(site, folder)) {
      String members = server.init(month.start());
      String blocks = Files.readString(BLOCKS);
      assertThat(members).doesNotContain("\n  orders:", "\n  stock:", "\n  wiki:");
      return Stream.concat(
          month.judge("members", members, server.replay(members, month.start(), month.now())),
          month.judge("blocks", blocks, server.replay(blocks, month.start(), month.now())));
    }
  }
}
