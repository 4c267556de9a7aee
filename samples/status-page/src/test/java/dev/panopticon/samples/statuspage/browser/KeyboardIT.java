package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.panopticon.samples.statuspage.RunningPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The page without a mouse: the order of Tab, the shortcuts, details and what-if. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KeyboardIT {
  @TempDir Path temp;

  @Test
  void whatIf_byKeyboard_showsTheVerdictWithoutANode(Chromium chromium) throws Exception {
    try (RunningPage served =
            LabPage.serve(temp, LabPage.RULES, "--samples", LabPage.samples("healthy"));
        Visit visit = chromium.visit(served.origin())) {
      suppose(visit);
      visit.assertQuiet();
    }
  }

  @Test
  void overview_byKeyboard_leadsDownToTheNumbers(Chromium chromium) throws Exception {
    try (RunningPage served =
            LabPage.serve(temp, LabPage.RULES, "--samples", LabPage.samples("leader-lost"));
        Visit visit = chromium.visit(served.origin())) {
      lookDown(visit);
      visit.assertQuiet();
    }
  }

  private static void suppose(Visit visit) throws IOException {
    Page page = visit.open("/what-if").page();
    visit.awaitRating("healthy");
    page.getByLabel("node3").press("Space");
    // The strict reading of the shipped rules: routers that lose a peer are critical.
    assertThat(visit.at("h1")).hasText("Without node3, Docker Swarm cluster would be critical");
    assertThat(visit.at(".why")).containsText("Healthy now.");
    assertThat(visit.at("#changes [data-key=weave-net] .word"))
        .hasText(new String[] {"Healthy", "Critical"});
    visit.inspect("what-if");
    visit.press("Space");
    assertThat(visit.at("h1")).hasText("What if something fails?");
    page.getByLabel("Hosts").press("Space");
    assertThat(visit.at("#changes [data-key=docker]")).containsText("Warning");
    assertThat(visit.at("#points dl")).containsText("node1, node2, node3");
    visit.link("Reset").press("Enter");
    assertThat(visit.at(".say")).hasAttribute("data-rating", "healthy");
  }

  private static void lookDown(Visit visit) throws IOException {
    visit.open("/").link("Open incident").waitFor();
    for (String stop : List.of("Skip to the content", "Docker Swarm cluster", "Overview")) {
      assertThat(visit.press("Tab").at(":focus")).hasText(stop);
    }
    visit.at(".skip").press("Enter");
    for (String stop : List.of("Acknowledge", "Open incident", "Copy")) {
      assertThat(visit.press("Tab").at(":focus")).hasText(stop);
    }
    visit.page().context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
    assertThat(visit.press("c").at("#announcement")).hasText("Copied");
    assertThat((String) visit.page().evaluate("navigator.clipboard.readText()"))
        .isEqualTo("consul operator raft list-peers -stale");

    visit.press("/", "c", "o", "n").audit("find");
    assertThat(visit.press("Enter").at(".checks .name").first()).containsText("Raft leader");
    visit.inspect("component");
    visit.link("Raft leader").press("Enter");
    assertThat(visit.at(".number.critical")).hasCount(3);
    assertThat(visit.at(".query")).containsText("consul_raft_leader");
    assertThat(visit.at(".bands .zone")).hasText("healthy");
    visit.inspect("check");

    visit.open("/components/consul/raft-peers");
    assertThat(visit.at(".bands .zone")).hasText(new String[] {"warning", "healthy"});
    assertThat(visit.at(".bands > svg > text")).hasText(new String[] {"2", "3"});
    assertThat(visit.open("/components/host").at(".chart")).hasCount(2);
    assertThat(visit.at("[data-key=memory]"))
        .containsText("Healthy from 15 %, else a warning from 5 %.");
    assertThat(visit.at("[data-key=memory]")).containsText("limits 15 % and 5 %");
    assertThat(visit.at("#availability li").first()).containsText("so far");
    visit.audit("charts");
    visit.picture("charts");
  }
}
