package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class LargeClusterIT {
  @TempDir private Path temp;

  @Test
  void status_manyNodes_hasTheFaultToleranceInItsFirstAnswer() throws Exception {
    assertThat(answer(25, "status")).contains("\"survivedLosses\":12,\"survivedLossesKnown\":true");
  }

  @Test
  void tolerance_fourNodes_listsEachPair() throws Exception {
    assertThat(answer(4, "tolerance").replace("\"", ""))
        .contains("nodeSets:[[n0,n1],[n0,n2],[n0,n3],[n1,n2],[n1,n3],[n2,n3]]");
  }

  @Test
  void tolerance_setsOfTenThousandNodes_listsTheFirstFew() throws Exception {
    JsonNode tolerance = JsonMapper.shared().readTree(answer(20_000, "tolerance"));

    assertThat(tolerance.path("survivedLosses").asInt()).isEqualTo(9_999);
    assertThat(tolerance.path("nodeSets").size()).isEqualTo(20);
    assertThat(tolerance.path("nodeSets").get(19).size()).isEqualTo(10_000);
  }

  private String answer(int nodes, String route) throws Exception {
    Path rules =
        Files.writeString(
            temp.resolve("fleet.yaml"),
            "panopticon: 1\ncluster: fleet\ncomponents: { web: { jobs: web, voters: %d } }\n"
                .formatted(nodes));
    Path samples =
        Files.writeString(
            temp.resolve("fleet.prom"),
            IntStream.range(0, nodes)
                .mapToObj("up{job=\"web\",instance=\"n%d:80\"} 1\n"::formatted)
                .collect(Collectors.joining()));
    try (RunningPage page =
        RunningPage.command(temp.resolve("data"), rules, "--samples", samples)) {
      Polling.await().until(() -> page.get("/badge.svg").text().contains("healthy"));
      return page.get("/api/v1/" + route).text();
    }
  }
}
