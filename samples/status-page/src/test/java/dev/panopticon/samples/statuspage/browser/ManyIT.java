package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.testing.Sampled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Sixty components on two hundred nodes: wall, overview and map. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Sampled
class ManyIT {
  @TempDir Path temp;

  @Test
  void screens_ofTwoFaults_showTroubleFirst(Chromium chromium) throws Exception {
    try (RunningPage served = Platform.serve(temp, "orders-db");
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/wall").at(".fault h2"))
          .hasText(new String[] {"Orders DB has no primary", "2 nodes are gone"});
      assertThat(visit.at("h1")).hasText("Platform is partly down.");
      assertThat(visit.at(".racks h2").nth(2)).hasText("Rack C: 2 of 40 gone");
      assertAllInSight(visit);
      visit.inspect("wall");

      assertThat(visit.press("Escape").at(".rows > li")).hasCount(9);
      assertThat(visit.at("#names li")).hasCount(60);
      assertThat(visit.at("#names li > .glyph")).hasCount(9);
      assertThat(visit.at(".lane")).hasCount(2);
      visit.inspect("many");

      assertThat(visit.open("/map").at(".box")).hasCount(9);
      assertThat(visit.at(".why"))
          .hasText("2 faults reach 9 of 60 components. Only these are drawn.");
      visit.link("Vault").press("Enter");
      assertThat(visit.at("#needed-by .name")).hasText("Order API");
      visit.inspect("many-map");

      acknowledgeTheWorst(visit);
      visit.assertQuiet();
    }
  }

  @Test
  void wall_ofEightFaults_listsAllButTheWorst(Chromium chromium) throws Exception {
    try (RunningPage served =
            Platform.serve(temp, "orders-db", "vault", "etcd", "ceph", "consul", "minio", "dns");
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/wall").at(".fault h2")).hasText("Orders DB has no primary");
      assertThat(visit.at(".fault-list li")).hasCount(5);
      assertThat(visit.at(".fault-list li").last()).hasText("and 3 more");
      assertAllInSight(visit);
      visit.inspect("wall-list");

      Path rules = temp.resolve("platform.yaml");
      Files.writeString(
          rules, Files.readString(rules).replaceAll("(title: C.*\\s+group:) .*", "$1 Shop"));
      assertThat(visit.at(".groups h2")).hasCount(0); // one group no longer fits its column
      assertAllInSight(visit);
      visit.assertQuiet();
    }
  }

  @Test
  void overview_ofThreeFaults_namesOneCause_andHasASentenceForEach(Chromium chromium)
      throws Exception {
    try (RunningPage served = Platform.serve(temp, "orders-db", "order-api", "vault");
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("h1"))
          .hasText("Platform is partly down: Orders DB has no primary, and 2 more faults");
      assertThat(visit.page().getByText("Orders DB explains the fault of Order API.")).isVisible();
      assertThat(visit.page().getByText("(rule:").first()).isHidden();
      visit.inspect("three-faults");
    }
  }

  /** Once the tap can no longer be undone, the open fault leads, although it is milder. */
  private static void acknowledgeTheWorst(Visit visit) {
    visit.resize(Visit.Size.PHONE).open("/").page().clock().install();
    visit.press("a").page().getByLabel("Your name").fill("Ann");
    assertThat(visit.press("Enter").at(".care")).containsText("Acknowledged by Ann");
    visit.page().clock().fastForward(10_000);

    assertThat(visit.at("h1"))
        .hasText("Platform is partly down. Not acknowledged: 2 nodes are gone");
    assertThat(visit.at(".say .key")).hasAttribute("data-id", "lost_nodes");
    assertThat(visit.at(".first pre")).hasText("ssh node083 uptime");
    visit.picture("open-first");
  }

  private static void assertAllInSight(Visit visit) {
    for (Visit.Size size : List.of(Visit.Size.SCREEN, Visit.Size.WALL)) {
      assertThat(visit.resize(size).overflow()).isEqualTo(List.of(0, 0));
      assertThat(visit.countInSight(".groups li")).isEqualTo(60);
      assertThat(visit.countInSight(".node")).isEqualTo(200);
    }
    assertThat(visit.at(".groups li").last()).hasCSS("font-size", "24px");
  }
}
