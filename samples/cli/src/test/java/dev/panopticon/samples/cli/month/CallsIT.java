package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.LinkKind;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.testing.Sampled;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is known of the calls between workloads decides whom a failing service may blame. */
@Sampled
class CallsIT {
  @TempDir private Path folder;
  private final Site site = new Site();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "it has no Service, false, true, indexer search",
    "it has a Service, true, true, indexer",
    "its Service has lost its pods, true, false, indexer"
  })
  void crashingWorkload_isASuspectOnlyIfItCanBeCalled(
      String name, boolean hasService, boolean isSelected, String causes) throws Exception {
    Workload search = site.deploy("library", "search", Program.HTTP);
    Workload indexer = site.deploy("library", "indexer", Program.WITHOUT_METRICS);
    indexer.hasService = hasService;

    ClusterStatus status =
        after(() -> {
          indexer.isSelected = isSelected;
          indexer.isCrashing = true;
          search.errorShare = 0.5;
        });

    assertThat(status.causes())
        .filteredOn(one -> one.rating() == Rating.CRITICAL)
        .map(Cause::id)
        .containsExactlyInAnyOrder(causes.split(" ", -1));
  }

  @Test
  void failedCalls_thatTheCallerCounts_areAMeasuredLink() throws Exception {
    Workload stock = site.deploy("shop", "stock", Program.SPRING);
    site.deploy("shop", "basket", Program.SPRING).needs(stock);

    ClusterStatus status = after(() -> stock.errorShare = 1);

    assertThat(status.component("basket").orElseThrow().link()).contains(LinkKind.MEASURED);
    assertThat(status.causes())
        .singleElement()
        .extracting(Cause::effects)
        .isEqualTo("This explains the failed requests of basket.");
  }

  /** Nothing is known of the calls of the last services, so each may need the other chain. */
  @Test
  void twoChainsThatFailTogether_areBlamedOnTheirEnds() throws Exception {
    Workload stock = site.deploy("shop", "stock", Program.SPRING);
    Workload basket = site.deploy("shop", "basket", Program.SPRING);
    Workload ledger = site.deploy("shop", "ledger", Program.SPRING);
    Workload billing = site.deploy("shop", "billing", Program.SPRING);
    basket.needs(stock);
    billing.needs(ledger);
    site.deploy("shop", "orders", Program.SPRING).needs(basket);
    site.deploy("shop", "invoices", Program.SPRING).needs(billing);

    ClusterStatus status =
        after(() -> {
          stock.errorShare = 1;
          ledger.errorShare = 1;
        });

    assertThat(status.causes()).map(Cause::id).containsExactlyInAnyOrder("stock", "ledger");
    // A guess would let the failed calls of orders page again if they became critical later.
    assertThat(status.component("basket").orElseThrow().link()).contains(LinkKind.MEASURED);
    assertThat(causesOfCallsToBasket(status)).isNotEmpty().noneMatch(Fault.Cause::isGuess);
  }

  @Test
  void failedCalls_thatAreWorseThanTheRequestsThatArrive_areOnlyAGuess() throws Exception {
    Workload stock = site.deploy("shop", "stock", Program.SPRING);
    Workload basket = site.deploy("shop", "basket", Program.SPRING).needs(stock);
    site.deploy("shop", "orders", Program.SPRING).needs(basket);

    ClusterStatus status =
        after(() -> {
          stock.errorShare = 0.07;
          basket.isCutOff = true;
        });

    assertThat(causesOfCallsToBasket(status)).isNotEmpty().allMatch(Fault.Cause::isGuess);
  }

  private static List<Fault.Cause> causesOfCallsToBasket(ClusterStatus status) {
    return status.faults().stream()
        .filter(one -> one.component().equals("basket") && one.check().equals("callers"))
        .flatMap(one -> one.causes().stream())
        .toList();
  }

  @Test
  void failures_ofACallerWhoseCallsSucceed_areOnlyAGuess() throws Exception {
    Workload stock = site.deploy("shop", "stock", Program.SPRING);
    Workload basket = site.deploy("shop", "basket", Program.SPRING).needs(stock);

    ClusterStatus status =
        after(() -> {
          stock.latencySeconds = 30;
          basket.errorShare = 0.5;
        });

    assertThat(status.component("basket").orElseThrow().link()).contains(LinkKind.GUESSED);
  }

  private ClusterStatus after(Runnable fault) throws Exception {
    site.run(30);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    fault.run();
    site.run(7);
    try (SiteServer server = new SiteServer(site, folder)) {
      return server.lookBack(server.init(calm), site.scrapes.now().minus(Scrapes.INTERVAL));
    }
  }
}
