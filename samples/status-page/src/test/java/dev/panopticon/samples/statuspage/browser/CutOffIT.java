package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A page that gets less than it asks for shows what it has, and never as more than it is. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Sampled
class CutOffIT {
  private static final int MORE_THAN_CONNECTIONS = 8;
  private static final int OVER_THE_PATIENCE_MILLIS = 26_000;

  private static RunningPage served;

  @BeforeAll
  static void start(@TempDir Path temp) throws IOException {
    served = serve(temp, "60s");
  }

  @AfterAll
  static void stop() {
    if (served != null) {
      served.close();
    }
  }

  @Test
  void pages_moreThanConnections_followAsSoonAsTheyAreSeen(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      List<Page> pages = new ArrayList<>();
      for (int each = 0; each < MORE_THAN_CONNECTIONS; each++) {
        Page page = each == 0 ? visit.page() : visit.page().context().newPage();
        page.navigate(served.origin().toString());
        awaitFreshness(page, "live");
        see(page, false);
        pages.add(page);
      }
      for (Page page : List.of(pages.get(MORE_THAN_CONNECTIONS - 1), pages.get(0))) {
        see(page, true);
        awaitFreshness(page, "live");
        page.locator("#cause-0 a").click();
        assertThat(page.locator(".checks")).containsText("Raft leader");
      }
      visit.assertQuiet();
    }
  }

  @Test
  void overview_withoutHistory_showsTheVerdict(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = visit.page();
      page.route("**/api/v1/history?*", Route::abort);
      visit.open("/").awaitRating("critical");
      assertThat(page.locator("h1")).containsText("still runs, but Consul");
      assertThat(page.locator("#past p")).hasText("Not available: The server cannot be reached");

      page.unroute("**/api/v1/history?*");
      page.route("**/api/v1/history?*", route -> {});
      visit.open("/").awaitRating("critical");
      assertThat(page.locator("h1")).containsText("still runs, but Consul");
      assertThat(page.locator("#past p"))
          .hasText("Not available: The server did not answer within 5 s");
    }
  }

  @Test
  void page_withoutServer_showsWhatItKnewAsThePast(Chromium chromium, @TempDir Path temp)
      throws Exception {
    try (RunningPage own = serve(temp, "60s");
        Visit visit = chromium.visit(own.origin())) {
      Page page = visit.open("/components/consul").page();
      stop(own);
      awaitFreshness(page, "lost");
      assertThat(page.locator(".say > .glyph")).hasCSS("filter", "grayscale(1)");

      page.locator(".top nav a[href='/map']").click();
      assertThat(page.locator("h1")).hasText("Page not available");
      assertThat(page.locator(".note")).containsText("No news of Docker Swarm cluster");
      assertThat(page.locator(".note")).containsText("Last known: Docker Swarm cluster still");

      page.locator(".top nav a[href='/']").click();
      assertThat(page.locator("h1")).containsText("the status page doesn’t answer");
      assertThat(page.locator(".say")).hasAttribute("data-rating", "unknown");
      assertThat(page.locator("#others [data-key=consul]")).containsText("Was critical.");
      assertThat(page.locator("#past p")).containsText("Not available: ");
    }
  }

  @Test
  void details_olderThanTheStatus_lookLikeIt(Chromium chromium, @TempDir Path temp)
      throws Exception {
    try (RunningPage own = serve(temp, "1s");
        Visit visit = chromium.visit(own.origin())) {
      Page page = visit.open("/components/consul").page();
      assertThat(page.locator("body")).hasAttribute("data-shown", "current");
      page.route("**/api/v1/components/*", route -> {});
      page.locator("body[data-shown=old][data-freshness=live]").waitFor();
      assertThat(page.locator(".say > .glyph")).hasCSS("filter", "grayscale(1)");
      assertThat(page.locator("main .note"))
          .hasText("Not up to date: The server did not answer within 5 s");
      page.unroute("**/api/v1/components/*");
      assertThat(page.locator("body")).hasAttribute("data-shown", "current");
      assertThat(page.locator("main .note")).hasCount(0);
    }
  }

  @Test
  void form_withoutAnswer_isSentOnceAndSaysThatItIsOpen(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = visit.open("/incidents").page();
      page.route("**/api/v1/acknowledgements", route -> {});
      Locator form = page.locator("form[data-action=acknowledge]");
      form.locator("input[name=by]").fill("Ann");
      form.locator("button").click();
      assertThat(form.locator("button")).isDisabled();
      assertThat(form.locator("[data-outcome]"))
          .hasText("The outcome is unknown: The server did not answer within 5 s");
      assertThat(form.locator("button")).isEnabled();

      visit.open("/").at(".say .key").click();
      assertThat(visit.at(".failure"))
          .hasText("The outcome is unknown: The server did not answer within 5 s");
      assertThat(visit.at(".care")).hasCount(0);
    }
  }

  @Test
  void page_ofAConnectionThatStandsStill_isLostAndAsksAnew(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = visit.page();
      page.clock().install();
      visit.open("/").awaitRating("critical");
      page.route("**/api/v1/events?*", route -> {});
      page.clock().fastForward(OVER_THE_PATIENCE_MILLIS);
      awaitFreshness(page, "lost");
      assertThat(page.locator("h1")).containsText("the status page doesn’t answer");

      page.unroute("**/api/v1/events?*");
      page.clock().fastForward(OVER_THE_PATIENCE_MILLIS);
      visit.awaitRating("critical");
      visit.assertQuiet();
    }
  }

  @Test
  void whatIf_ofACriticalCluster_namesNoSinglePoints(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      visit.open("/what-if").awaitRating("critical");
      assertThat(visit.page().locator("#points p"))
          .hasText("The cluster is already critical without the loss of a node.");
      assertThat(visit.page().locator("#points dl")).hasCount(0);
      visit.assertQuiet();
    }
  }

  @Test
  void whatIf_ofRatingsWithoutSamples_simulatesNothing(Chromium chromium) {
    String answer =
        """
        {"nodes": [], "hypothetical": {"rating": "unknown"},
         "changes": [{"what": "consul", "before": "critical", "after": "unknown"}]}
        """;
    try (Visit visit = chromium.visit(served.origin())) {
      visit
          .page()
          .route(
              "**/api/v1/what-if",
              route -> route.fulfill(new Route.FulfillOptions().setBody(answer)));
      assertThat(visit.open("/what-if").at(".why")).containsText("What-if needs the samples");
    }
  }

  private static RunningPage serve(Path temp, String interval) throws IOException {
    return LabPage.serve(
        temp, LabPage.RULES, "--samples", LabPage.samples("leader-lost"), "--interval", interval);
  }

  private static void stop(RunningPage served) {
    served.close();
  }

  private static void awaitFreshness(Page page, String freshness) {
    page.locator("body[data-freshness=" + freshness + "] main[data-path] h1").waitFor();
  }

  /** A browser without windows shows all its pages, so they are told what people see of them. */
  private static void see(Page page, boolean isSeen) {
    page.evaluate(
        "isSeen => { Object.defineProperty(document, 'hidden',"
            + " { configurable: true, get: () => !isSeen });"
            + " document.dispatchEvent(new Event('visibilitychange')); }",
        isSeen);
  }
}
