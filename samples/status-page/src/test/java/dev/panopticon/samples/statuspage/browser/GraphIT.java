package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.panopticon.samples.statuspage.RunningPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The graph of a check: no line leads through time that nobody saw. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GraphIT {
  /** Five points a minute apart with nobody looking before the last, then one two hours later. */
  private static final String HISTORY =
      """
      {"from": "2026-03-01T06:00:00Z", "to": "2026-03-01T12:00:00Z",
       "spans": [
         {"from": "2026-03-01T06:00:00Z", "to": "2026-03-01T09:03:10Z", "rating": "healthy"},
         {"from": "2026-03-01T09:03:10Z", "to": "2026-03-01T09:03:50Z", "rating": "unseen"},
         {"from": "2026-03-01T09:03:50Z", "to": "2026-03-01T12:00:00Z", "rating": "healthy"}],
       "lines": [{"voter": "node1", "name": "node1", "points": [
         ["2026-03-01T09:00:00Z", 1], ["2026-03-01T09:01:00Z", 1], ["2026-03-01T09:02:00Z", 1],
         ["2026-03-01T09:03:00Z", 1], ["2026-03-01T09:04:00Z", 1], ["2026-03-01T11:00:00Z", 1]]}]}
      """;

  private static final String SHORT =
      HISTORY.replace("\"2026-03-01T06:00:00Z\"", "\"2026-03-01T11:57:00Z\"");

  private static RunningPage served;

  @BeforeAll
  static void start(@TempDir Path temp) throws IOException {
    served = LabPage.serve(temp, LabPage.RULES, "--samples", LabPage.samples("healthy"));
  }

  @AfterAll
  static void stop() {
    if (served != null) {
      served.close();
    }
  }

  @Test
  void line_ofTimeThatNobodySaw_isBroken(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = open(visit, HISTORY);
      String path = page.locator(".lines path.line").getAttribute("d");
      assertThat(path.replaceAll("[^MLh]+", "")).isEqualTo("MLLLMhMh");
      assertThat(places(page, ".lines .axis")).isEqualTo(places(page, ".lines .strip"));
      visit.assertQuiet();
    }
  }

  @Test
  void ticks_ofAFewMinutes_areNotTheSame(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = open(visit, SHORT);
      List<String> ticks = page.locator(".lines .axis text").allTextContents();
      assertThat(ticks).hasSize(5).doesNotHaveDuplicates();
    }
  }

  @Test
  void chart_ofARatio_hasAScaleBothLimitsAndPeriods(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      Page page = visit.page();
      page.route(
          Pattern.compile(".*/api/v1/history\\?hours=48.*"),
          route ->
              route.fulfill(
                  new Route.FulfillOptions().setBody(HISTORY.replace(", 1]", ", 0.37]"))));
      visit.open("/components/host/memory").link("2 days").press("Enter");

      assertThat(visit.at(".periods [aria-current]")).hasText("2 days");
      assertThat(visit.at(".tick")).hasText(new String[] {"0 %", "10 %", "20 %", "30 %", "40 %"});
      assertThat(visit.at(".lines .legend li"))
          .hasText(new String[] {"Warning below 15 %", "Critical below 5 %"});
      visit.assertQuiet();
    }
  }

  private static Page open(Visit visit, String history) {
    Page page = visit.page();
    page.route(
        Pattern.compile(".*/api/v1/history\\?.*check=.*"),
        route ->
            route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(history)));
    visit.open("/components/consul/raft-leader");
    assertThat(page.locator(".lines")).hasCount(1);
    return page;
  }

  private static Object places(Page page, String selector) {
    return page.locator(selector)
        .evaluateAll(
            "all => all.map(one => one.getBoundingClientRect())"
                + ".map(box => [Math.round(box.left), Math.round(box.right)])");
  }
}
