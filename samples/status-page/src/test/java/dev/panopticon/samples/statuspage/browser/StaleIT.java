package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.panopticon.samples.statuspage.RunningPage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A page whose samples are old must not look as if they were not. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StaleIT {
  private static final Pattern TIME_OF_SAMPLES = Pattern.compile("\"at\":\"[^\"]*\"");

  @TempDir Path temp;

  @Test
  void page_ofOldSamples_looksStale(Chromium chromium) throws Exception {
    try (RunningPage served =
            LabPage.serve(temp, LabPage.RULES, "--samples", LabPage.samples("healthy"));
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("healthy");
      String old = statusOfLongAgo(served.origin());
      String event = "retry: 500\nevent: status\ndata: " + old + "\n\n";
      Page page = visit.page();
      page.route(
          "**/api/v1/events?*",
          route ->
              route.fulfill(
                  new Route.FulfillOptions().setContentType("text/event-stream").setBody(event)));
      // The page polls each time that this stream ends.
      page.route(
          "**/api/v1/status?*",
          route ->
              route.fulfill(
                  new Route.FulfillOptions().setContentType("application/json").setBody(old)));
      page.navigate(served.origin().toString());

      page.locator("body[data-freshness=stale]").waitFor();
      assertThat(visit.at("h1")).containsText("days: no new samples arrive");
      assertThat(visit.at(".why")).hasText("Last known: Docker Swarm cluster works.");
      assertThat(visit.at(".say")).hasAttribute("data-rating", "unknown");
      assertThat(visit.at(".age")).containsText("days ago");
      assertThat(page).hasTitle("Out of date: Docker Swarm cluster");
      assertThat(visit.at("link[rel=icon]")).hasAttribute("href", "/favicon-stale.svg");
      assertThat(visit.at(".rows .text").first()).hasText("Was healthy.");
      assertThat(visit.at(".rows .glyph.unknown")).hasCount(7);
      visit.inspect("stale");

      visit.link("Wall").press("Enter");
      assertThat(visit.at(".fault.unknown")).containsText("No news of");
      assertThat(visit.at("main .healthy, rect.node")).hasCount(0);
      visit.assertQuiet();
      page.navigate("about:blank"); // no mocked request may be open when the page closes
    }
  }

  private static String statusOfLongAgo(URI page) throws Exception {
    HttpRequest status = HttpRequest.newBuilder(page.resolve("/api/v1/status")).build();
    String now = HttpClient.newHttpClient().send(status, BodyHandlers.ofString()).body();
    return TIME_OF_SAMPLES.matcher(now).replaceFirst("\"at\":\"2026-01-01T00:00:00Z\"");
  }
}
