package dev.panopticon.samples.statuspage.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.SimulatedShop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundLogTest {

  @Test
  void slowPoll_isOneLine_andAFaultKeepsItsOwn(@TempDir Path folder) throws IOException {
    RoundLog log = new RoundLog();
    try (SimulatedShop shop = new SimulatedShop(folder, Instant.EPOCH, Duration.ofMinutes(5))) {
      List<List<String>> lines =
          Stream.of("", "blind", "blind", "", "blind", "backup", "")
              .map(faults -> log.lines(shop.play(faults).round()))
              .map(all -> all.stream().map(RoundLog.Line::text).toList())
              .toList();

      assertThat(lines).map(List::size).containsExactly(0, 1, 0, 1, 1, 2, 4);
      assertThat(lines.get(1).get(0))
          .startsWith("the source fails: ")
          .endsWith("timed out; 10 ratings changed, and the cluster is unknown");
      assertThat(lines.get(3))
          .containsExactly(
              "the source answers again; 10 ratings changed, and the cluster is healthy");
      assertThat(lines.get(5).get(1)).startsWith("backup/last is critical");
    }
  }
}
