package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Five hundred components, of which 150 need a database that is down, and 30 are down too. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HundredsIT {
  @TempDir Path temp;

  private RunningPage serve() throws IOException {
    StringBuilder rules =
        new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n");
    StringBuilder samples = new StringBuilder();
    for (int i = 0; i < 500; i++) {
      String id = i == 0 ? "orders-db" : "service-%03d".formatted(i);
      String group = i < 10 ? "stores" : i < 100 ? "workers" : "services";
      rules.append(
          "  %s: { jobs: %1$s, group: %s, depends-on: { %s } }\n"
              .formatted(id, group, i >= 350 ? "orders-db: hard" : ""));
      samples.append(
          "up{job=\"%s\",instance=\"host%d\"} %d\n"
              .formatted(id, i % 3, i == 0 || i / 30 == 4 ? 0 : 1));
    }
    return LabPage.serve(
        temp,
        Files.writeString(temp.resolve("shop.yaml"), rules),
        "--interval=5s",
        "--samples",
        Files.writeString(temp.resolve("shop.prom"), samples));
  }

  @Test
  void screens_showFaultsFirst_andFoldTheRestByGroup(Chromium chromium) throws Exception {
    try (RunningPage served = serve();
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("#names summary"))
          .containsText(
              new String[] {
                "stores 1 not healthy, 9 healthy",
                "services 180 not healthy, 220 healthy",
                "workers 90 healthy"
              });
      assertThat(visit.at("#affected-0 summary")).hasText("138 more");
      assertThat(visit.at("#further-faults > details > summary"))
          .containsText("23 more faults: 23 critical");
      assertThat(visit.at("#names summary .failing").first()).containsText("orders-db");
      visit.at("#names summary").first().click();
      assertThat(visit.at("#names li:visible")).hasCount(10);
      assertThat(visit.at("#names li a").first()).hasText("orders-db");
      inspect(visit, "hundreds");

      assertThat(visit.open("/map").at(".lane")).hasCount(12);
      assertThat(visit.at("#picture")).containsText("and 19 more faults");
      inspect(visit, "hundreds-map");
      visit.assertQuiet();
    }
  }

  private static void inspect(Visit visit, String name) {
    for (Visit.Size size : new Visit.Size[] {Visit.Size.PHONE, Visit.Size.SCREEN}) {
      assertThat(visit.resize(size).overflow().get(0)).as("excess width").isZero();
      assertThat(visit.overflow().get(1)).as("excess height").isLessThan(5_000);
      visit.wholePicture(name + "-" + size.name().toLowerCase(Locale.ROOT));
    }
  }
}
