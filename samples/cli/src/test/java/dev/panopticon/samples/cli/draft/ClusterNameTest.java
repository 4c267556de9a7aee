package dev.panopticon.samples.cli.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterNameTest {
  @ParameterizedTest
  @CsvSource({
    "eu-1,      '',   '',                      eu-1",
    "eu-1 us-1, '',   '',                      cluster",
    "eu-1 us-1, us-1, '',                      us-1",
    "42,        '',   '',                      cluster",
    "'',        '',   KUBERNETES_SERVICE_HOST, kubernetes",
    "eu-1,      '',   KUBERNETES_SERVICE_HOST, eu-1"
  })
  void name_isTheOnlyLabel(String labels, String selected, String variable, String expected) {
    List<Sample> samples =
        Stream.of(labels.split(" "))
            .filter(name -> !name.isEmpty())
            .map(name -> Sample.of(Labels.of("", "cluster", name), 1))
            .toList();
    SampleSource source =
        queries ->
            new Snapshot(Instant.EPOCH, Map.of(queries.iterator().next(), Answer.of(samples)));
    Map<String, String> where = selected.isEmpty() ? Map.of() : Map.of("cluster", selected);

    assertThat(ClusterName.of(source, where, Map.of(variable, "set"))).isEqualTo(expected);
  }
}
