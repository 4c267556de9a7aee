package dev.panopticon.samples.statuspage.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class MapDocumentTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: []
      components:
        db: { checks: { c: { query: db, healthy: value == 1 } } }
        cache: { checks: { c: { query: cache, healthy: value == 1 } } }
        services:
          each: { query: ok, label: service }
          calls: { query: calls, from: client, to: server }
          depends-on: { cache: maybe }
          checks:
            c: { query: 'ok{service="${name}"}', symptom: true, healthy: value == 1 }
      """;
  private static final String SAMPLES =
      """
      db 0
      cache 1
      ok{service="a"} 0
      ok{service="b"} 0
      calls{client="a",server="b"} 1
      calls{client="b",server="db"} 1
      """;

  @Test
  void calls_areToldFromGuesses_andCarryAFaultAlongTheirChain(@TempDir Path folder)
      throws IOException {
    Cluster written = RuleFiles.load(Files.writeString(folder.resolve("c.yaml"), RULES), Map.of());
    RecordedSamples source = RecordedSamples.of(SampleText.parse(SAMPLES), Instant.EPOCH);
    Cluster cluster = written.discover(source);
    ClusterStatus status = cluster.evaluate(source.fetch(cluster.queries()));

    JsonNode map = JsonMapper.shared().readTree(MapDocument.of(status, written).print());

    assertThat(map.path("edges"))
        .map(edge ->
            "%s>%s %s %s"
                .formatted(
                    edge.path("from").asString(),
                    edge.path("to").asString(),
                    edge.path("measured").asBoolean() ? "call" : "guess",
                    edge.path("carries").asBoolean()))
        .containsExactlyInAnyOrder(
            "a>b call true", "b>db call true", "a>cache guess false", "b>cache guess false");
  }
}
