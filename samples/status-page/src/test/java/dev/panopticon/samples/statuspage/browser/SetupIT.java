package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.samples.statuspage.RunningPage;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Trouble with the monitoring itself: broken rules, no data, and undelivered alerts. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SetupIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: small
      components:
        one:
          checks:
            up: { query: up, by: instance, voters: 1, healthy: value == 1 }
      """;

  @TempDir Path temp;

  @Test
  void overview_ofRefusedRules_showsTheLineAndKeepsTheOldRules(Chromium chromium) throws Exception {
    Path rules = Files.writeString(temp.resolve("small.yaml"), RULES);
    Path samples = Files.writeString(temp.resolve("small.prom"), "up{instance=\"a\"} 1\n");
    try (RunningPage served = LabPage.serve(temp, rules, "--samples", samples, "--interval", "1s");
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("healthy");
      Files.writeString(rules, RULES.replace("healthy: value == 1", "healthy: value == one"));
      assertThat(visit.at(".source .hit")).containsText("value == one");
      assertThat(visit.at("h1")).hasText("small works, but new rules can’t be read");
      assertThat(visit.at("#problem-0 h2")).containsText("small.yaml, line 6");
      assertThat(visit.at("#remarks")).containsText("the changed rule files are not in effect: ");
      visit.inspect("broken-rule");
      visit.assertQuiet();
    }
  }

  @Test
  void screens_whileAlertsAreRefused_sayItFirst(Chromium chromium) throws Exception {
    HttpServer alertmanager = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    alertmanager.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(503, -1);
          exchange.close();
        });
    alertmanager.start();
    try (RunningPage served =
            LabPage.serve(
                temp,
                LabPage.RULES,
                "--samples",
                LabPage.samples("leader-lost"),
                "--interval=2s",
                "--alertmanager=http://127.0.0.1:" + alertmanager.getAddress().getPort());
        Visit visit = chromium.visit(served.origin())) {
      for (String path : List.of("/", "/clusters", "/wall")) {
        assertThat(visit.open(path).at("main > :first-child"))
            .containsText("have not been delivered");
      }
      assertThat(visit.countInSight(".alarm, .groups li")).isEqualTo(8);
      visit.audit("undelivered");
      visit.assertQuiet();
    } finally {
      alertmanager.stop(0);
    }
  }

  @Test
  void overview_withoutData_isUnknownAndComparesTheJobs(Chromium chromium) throws Exception {
    Path samples =
        Files.writeString(temp.resolve("other.prom"), "up{job=\"blackbox\",instance=\"a\"} 1\n");
    try (RunningPage served = LabPage.serve(temp, LabPage.RULES, "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("h1")).containsText("Can’t tell whether");
      assertThat(visit.at(".jobs")).containsText(new String[] {"5 jobs are missing", "blackbox"});
      assertThat(visit.at("main .critical")).hasCount(0);
      visit.inspect("no-data");
      visit.assertQuiet();
    }
  }
}
