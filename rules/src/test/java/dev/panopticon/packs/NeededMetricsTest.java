package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A status says so if {@code absent} stands in for a metric that is not collected at all. */
class NeededMetricsTest {
  private static final String REDIS =
      "panopticon: 1\ncluster: shop\ninclude: classpath:redis.yaml\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          none                         | ''
          redis_db_keys_expiring       | ''
          redis_memory_used_bytes.*d2: | ''
          redis_memory_used_bytes      | redis/full can miss faults until you collect redis_memory_used_bytes.
          redis_loading_dump_file      | redis/loading can miss faults until you collect redis_loading_dump_file.
          redis_                       | ''
          """)
  void status_namesOnlyWhatARunningSystemAlwaysHas(String dropped, String expected)
      throws IOException {
    String samples =
        Files.readAllLines(Path.of("tests/redis.yaml")).stream()
            .dropWhile(line -> !line.startsWith("samples:"))
            .skip(1)
            .takeWhile(line -> line.startsWith(" "))
            .map(String::strip)
            .filter(line -> !line.matches(dropped + ".*"))
            .collect(Collectors.joining("\n"));

    String status =
        RuleFiles.parse("shop", REDIS, Map.of("redis_servers", 3))
            .evaluate(RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH))
            .explain();

    assertThat(status).contains(expected);
    assertThat(status.contains("can miss faults")).as(status).isEqualTo(!expected.isEmpty());
  }

  @Test
  void eachNeededMetric_isReadByACheckWithAbsent() {
    for (Pack pack : Pack.all()) {
      if (pack.map("needs").get("metrics") instanceof List<?> metrics) {
        String checks =
            pack.map("checks").values().stream()
                .filter(one -> one instanceof Map<?, ?> keys && keys.containsKey("absent"))
                .toList()
                .toString();

        assertThat(metrics).as(pack.file()).allMatch(name -> checks.contains(name + "{"));
      }
    }
  }
}
