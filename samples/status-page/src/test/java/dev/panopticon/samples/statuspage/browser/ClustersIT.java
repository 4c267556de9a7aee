package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Three clusters in one process, of which one has lost a node: list, frame, print, local time. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Sampled
class ClustersIT {
  private static final String NODE_GONE = "Warehouse is down: node3 is gone";

  private static HttpServer wiki;
  private static RunningPage served;

  @BeforeAll
  static void serve(@TempDir Path temp) throws IOException {
    wiki = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    wiki.createContext(
        "/",
        exchange -> {
          String html =
              "<img src='%1$s/badge.svg?cluster=warehouse'><iframe src='%1$s/?cluster=warehouse&frame'>";
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(html.formatted(served.origin()).getBytes(UTF_8));
          exchange.close();
        });
    wiki.start();
    served =
        LabPage.serve(
            temp,
            rules(temp, "Intranet"),
            rules(temp, "Archive"),
            rules(temp, "Warehouse"),
            "--source=intranet=" + LabPage.samples("healthy"),
            "--source=archive=" + LabPage.samples("leader-lost-on-one"),
            "--source=warehouse=" + LabPage.samples("node-crashed"),
            "--frame-ancestor=" + wikiOrigin());
  }

  @AfterAll
  static void stop() {
    if (served != null) {
      served.close();
    }
    if (wiki != null) {
      wiki.stop(0);
    }
  }

  @Test
  void list_byKeyboard_leadsToTheWorstClusterAndStaysThere(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("h1")).hasText("Intranet works");
      assertThat(visit.at("#clusters .name")).hasText(new String[] {"Warehouse", "Archive"});
      visit.inspect("other-clusters");
      visit.link("all clusters").press("Enter");
      assertThat(visit.at(".clusters .name"))
          .hasText(new String[] {"Warehouse", "Archive", "Intranet"});
      assertThat(visit.at("h1")).hasText(NODE_GONE);
      visit.inspect("clusters");

      visit.link("Warehouse").press("Enter");
      assertThat(visit.at(".cause h2"))
          .hasText(new String[] {"4 components lost an instance", "3 components depend on them"});
      assertThat(visit.at(".gone")).hasText("node3");
      assertThat(visit.at("[aria-label='node3: No answer']")).hasCount(4);
      visit.inspect("node-gone");

      visit.press("a").page().getByLabel("Your name").fill("on-call");
      assertThat(visit.press("Enter").at(".care")).containsText("Acknowledged by on-call");
      visit.link("Map").first().press("Enter");
      assertThat(visit.page()).hasURL(served.origin() + "/map?cluster=warehouse");
      assertThat(visit.open("/clusters").at(".bad"))
          .containsText(new String[] {"Not acknowledged", "Acknowledged by on-call"});
      visit.assertQuiet();
    }
  }

  @Test
  void list_withoutServer_ratesNoClusterAsHealthy(Chromium chromium) {
    try (Visit visit = chromium.visit(served.origin())) {
      visit.open("/clusters").page().route("**/api/v1/clusters", Route::abort);
      assertThat(visit.at("h1")).containsText("No news of any cluster");
      assertThat(visit.at(".clusters .glyph.unknown")).hasCount(3);
    }
  }

  @Test
  void page_ofAnUnknownCluster_saysSo(Chromium chromium) {
    try (Visit visit = chromium.visit(served.origin())) {
      visit.page().navigate(served.origin() + "/?cluster=warehous");
      assertThat(visit.at("h1")).hasText("Page not available");
      assertThat(visit.at(".why")).containsText("did you mean 'warehouse'?");
    }
  }

  @Test
  void frameAndBadge_inAWiki_showTheVerdictWithoutButtons(Chromium chromium) throws Exception {
    try (Visit visit = chromium.visit(served.origin())) {
      visit.open("/?cluster=warehouse&frame").inspect("frame");
      visit.assertQuiet();

      visit.page().navigate(wikiOrigin());
      assertThat(visit.at("img")).not().hasJSProperty("naturalWidth", 0);
      FrameLocator frame = visit.page().frameLocator("iframe");
      assertThat(frame.locator("h1")).hasText(NODE_GONE);
      assertThat(frame.locator("button:visible, nav:visible")).hasCount(0);
      Page tab =
          visit
              .page()
              .context()
              .waitForPage(() -> frame.locator(".rows [data-key=consul] a").press("Enter"));
      assertThat(tab).hasURL(served.origin() + "/components/consul?cluster=warehouse");
    }
  }

  @Test
  void print_inAnotherTimeZone_isLightAndInLocalTime(Chromium chromium) throws Exception {
    ZoneId zone = ZoneId.of("Australia/Darwin");
    try (Visit visit =
        chromium.visit(
            served.origin(), new Browser.NewContextOptions().setTimezoneId(zone.getId()))) {
      Page page = visit.open("/?cluster=warehouse").page();
      visit.awaitRating("critical");
      Object since =
          page.evaluate(
              "fetch('/api/v1/status?cluster=warehouse').then(r => r.json()).then(s => s.since)");
      assertThat(visit.at(".state"))
          .containsText(
              DateTimeFormatter.ofPattern("HH:mm")
                  .format(Instant.parse((String) since).atZone(zone)));

      page.emulateMedia(
          new Page.EmulateMediaOptions().setMedia(Media.PRINT).setColorScheme(ColorScheme.DARK));
      assertThat(visit.at("body")).hasCSS("color", "rgb(22, 24, 28)");
      assertThat(visit.at("button:visible, nav:visible")).hasCount(0);
      assertThat(visit.at(".printed:visible")).containsText(zone.getId());
      visit.picture("print");
    }
  }

  private static String wikiOrigin() {
    return "http://127.0.0.1:" + wiki.getAddress().getPort();
  }

  private static Path rules(Path temp, String title) throws IOException {
    String id = title.toLowerCase(Locale.ROOT);
    return Files.writeString(
        temp.resolve(id + ".yaml"),
        Files.readString(LabPage.RULES)
            .replace("cluster: docker-swarm", "cluster: " + id)
            .replace("Docker Swarm cluster", title)
            .replace("  - ", "  - classpath:"));
  }
}
