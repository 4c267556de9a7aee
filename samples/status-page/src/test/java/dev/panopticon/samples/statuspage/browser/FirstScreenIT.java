package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Route;
import dev.panopticon.samples.statuspage.DraftedShop;
import dev.panopticon.samples.statuspage.RunningPage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An outage with the unedited rules of {@code init}. The README's picture comes from here. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FirstScreenIT {
  @TempDir Path temp;

  @Test
  void outage_hasOneHeadlineAndLabelledLines(Chromium chromium) throws Exception {
    try (DraftedShop shop = new DraftedShop(temp, Instant.now().minusSeconds(420), 900, 900);
        RunningPage served = RunningPage.of(shop, temp.resolve("page"));
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("critical");

      assertThat(visit.at("h1")).containsText("shop is failing, and Redis is down");
      assertThat(visit.at(".facts dt")).hasText(new String[] {"Users", "Also failing", "Changed"});
      assertThat(visit.at(".facts dd").first()).containsText("of the requests to web fail.");
      assertThat(visit.at(".facts dd").nth(1)).hasText("No answer from Redis on cache1.");
      assertThat(visit.at(".facts dd").last()).containsText("from 7.0.15 to 7.2.4");
      assertThat(visit.at(".rows [data-key=redis]")).containsText("cache1 does not answer.");
      assertThat(visit.at(".rows [data-key=web]")).containsText("90 % of the requests fail.");
      assertThat(visit.at("#symptom .change")).hasCount(1);
      visit.inspect("first-screen");
      visit.assertQuiet();

      expireLogin(visit);
    }
  }

  private static void expireLogin(Visit visit) {
    Route.FulfillOptions toLogin =
        new Route.FulfillOptions().setStatus(302).setHeaders(Map.of("Location", "/sign-in"));
    visit.page().route("**/api/v1/**", route -> route.fulfill(toLogin));
    visit.at(".say .key").click();
    assertThat(visit.at("main")).containsText("Your login has expired");
  }
}
