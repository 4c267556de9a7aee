package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.samples.statuspage.SimulatedShop;
import dev.panopticon.samples.statuspage.archive.Alerting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A shop with a day of history, in an outage. The pictures of the manual come from here. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MorningAfterIT {
  private static final String OUTAGE = "db 0.42";

  @TempDir Path temp;
  private Instant start;

  private RunningPage serve() throws IOException {
    Instant dayAgo = Instant.now().minus(Duration.ofDays(1));
    try (SimulatedShop shop = new SimulatedShop(temp, dayAgo, Duration.ofHours(1))) {
      for (int hour = 0; hour < 23; hour++) {
        String faults = hour >= 6 && hour < 9 ? "disk" : hour == 15 ? "0.03" : "";
        shop.play(faults, Duration.ofHours(1));
      }
      for (int minute = 0; minute < 48; minute++) {
        shop.play("0.00" + minute % 7);
      }
      start = shop.now;
      shop.release("db", "16.1", "16.2");
      shop.play("db 0.12");
      shop.alerting = new Alerting(Map.of("db", start.plusSeconds(1)), Map.of(), "");
      shop.play("db 0.31, db 0.44, db 0.47, db 0.41, db 0.45, db 0.4, db 0.43, db 0.46, db 0.41");
      shop.play("db 0.44, " + OUTAGE);
    }
    return LabPage.serve(
        temp,
        temp.resolve("shop.yaml"),
        "--interval=25s",
        "--samples",
        Files.writeString(temp.resolve("shop.prom"), SimulatedShop.samples(OUTAGE)));
  }

  @Test
  void outage_isShownReportedAndCounted(Chromium chromium) throws Exception {
    try (RunningPage served = serve();
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("critical");
      assertThat(visit.at("h1")).hasText("Shop is failing, and Orders DB has no primary");
      assertThat(visit.at("#symptom h2")).hasText("Web shop: Failed requests");
      assertThat(visit.at("#symptom path.line")).hasCount(1);
      assertThat(visit.at(".rows .strip")).hasCount(4);
      assertThat(visit.at(".rows [data-key=hosts] .fill.warning")).hasCount(1);
      visit.inspect("shop");

      copyTheReport(visit);

      assertThat(visit.open("/incidents").at("#availability")).containsText("failing for");
      visit.inspect("shop-incidents");

      assertThat(visit.open("/components/web/requests").at("#fired"))
          .containsText("It fired 2 times and was critical once.");
      assertThat(visit.at(".query")).isHidden();
      visit.at("#details summary").last().click();
      assertThat(visit.at(".query")).hasText("web_failed_ratio");
      assertThat(visit.at("#settings dd").first())
          .hasText(Pattern.compile("errors_allowed: 0.01 in .*shop.yaml:6"));
      visit.inspect("shop-check");

      acknowledgeTheSymptom(visit);

      visit.open("/?alert=&start=0").page().waitForURL(served.origin() + "/");
      visit.assertQuiet();
    }
  }

  private void acknowledgeTheSymptom(Visit visit) {
    visit.open("/?alert=web&start=" + start.toEpochMilli());
    assertThat(visit.at("#report")).containsText("At worst, 47 % of the requests to web fail.");
    assertThat(visit.at("h1")).hasText("Web shop fails requests");
    assertThat(visit.at(".say .why")).containsText("Orders DB has no primary");
    visit.at("[data-action=acknowledge][data-kind=component][data-id=web]").click();
    visit.at("dialog[open] input").fill("Ann");
    visit.page().keyboard().press("Enter");
    assertThat(visit.at(".say .care")).containsText("Acknowledged by Ann");

    visit.open("/?alert=db&start=" + start.toEpochMilli());
    assertThat(visit.at("#report")).isVisible();
    assertThat(visit.at(".say [data-action=acknowledge]")).hasAttribute("data-kind", "cause");
  }

  private void copyTheReport(Visit visit) throws IOException {
    visit.page().context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    visit.open("/?alert=db&start=" + start.toEpochMilli());
    assertThat(visit.at("#report")).containsText("At worst, 47 % of the requests to web fail.");
    assertThat(visit.at("#report dl")).containsText("db was updated from 16.1 to 16.2");
    assertThat(visit.at(".say .first pre")).hasText("patronictl list");
    visit.inspect("shop-incident");
    visit.at("#report button").click();
    assertThat(visit.at("#report button")).hasText("Copied");
    assertThat((String) visit.page().evaluate("navigator.clipboard.readText()"))
        .startsWith("## Incident ")
        .contains(
            "\n- **Cause:** Orders DB has no primary\n",
            "<" + visit.page().url().replace("?alert=db", ""));
  }
}
