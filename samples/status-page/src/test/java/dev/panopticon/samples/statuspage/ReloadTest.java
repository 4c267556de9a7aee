package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.web.WebServerConfig;
import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ReloadTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: small
      components:
        consul:
          voters: 3
          checks:
            leader:
              query: consul_raft_leader
              healthy: value == %s
      """;

  @TempDir Path folder;

  @Test
  void rules_thatChange_takeEffect_andBadOnesAreARemark() throws Exception {
    Path rules = Files.writeString(folder.resolve("rules.yaml"), RULES.formatted("1"));
    RunningPage.SwitchedLab lab = new RunningPage.SwitchedLab(Clock.systemUTC(), "healthy");
    try (RunningPage page =
        RunningPage.start(rules, lab, folder.resolve("data"), WebServerConfig.ofThisMachine(0))) {
      page.awaitRating("healthy");
      assertThat(page.get("/metrics").text()).contains("rules_last_reload_successful 1");
      Files.writeString(rules, RULES.formatted("2"));
      page.awaitRating("critical");
      Files.writeString(rules, RULES.formatted("two"));
      Polling.await().until(() -> !remarks(page).isEmpty());

      assertThat(remarks(page).get(0))
          .startsWith("the changed rule files are not in effect: ")
          .contains("rules.yaml:9:");
      assertThat(page.get("/metrics").text()).contains("rules_last_reload_successful 0");
      assertThat(page.get("/api/v1/status").json().path("rating").asString()).isEqualTo("critical");
    }
  }

  @Test
  void file_thatIsCutOffBeforeAFailingCheck_isNoRecovery() throws Exception {
    String kept = RULES.formatted("1");
    String failing = "      other: { query: consul_raft_leader, healthy: value == 2 }\n";
    Path rules = Files.writeString(folder.resolve("rules.yaml"), kept + failing);
    RunningPage.SwitchedLab lab = new RunningPage.SwitchedLab(Clock.systemUTC(), "healthy");
    try (RunningPage page =
        RunningPage.start(rules, lab, folder.resolve("data"), WebServerConfig.ofThisMachine(0))) {
      page.awaitJson("changes", "/changes/0/rating", "critical");
      Files.writeString(rules, kept);

      String removal = "consul/other was removed from the rules while it was critical";
      page.awaitJson("status", "/notices/0", removal);
      assertThat(RunningPage.each(page.get("/api/v1/changes").json().path("changes"), "sentence"))
          .startsWith(removal)
          .hasSize(2);

      Files.writeString(rules, kept + failing);
      page.awaitJson("status", status -> status.path("notices").isEmpty());
    }
  }

  private static List<String> remarks(RunningPage page) throws Exception {
    JsonNode remarks = page.get("/api/v1/status").json().path("remarks");
    return StreamSupport.stream(remarks.spliterator(), false).map(JsonNode::asString).toList();
  }
}
