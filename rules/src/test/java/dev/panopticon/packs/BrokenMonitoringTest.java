package dev.panopticon.packs;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Failed scrapes alone are not critical while something shows that the system works. */
class BrokenMonitoringTest {
  private static final Instant NOW = Instant.ofEpochSecond(1000);

  private static final String CLUSTER =
      """
      panopticon: 1
      cluster: shop
      components:
        it: { extends: 'classpath:%s', depends-on: ~, stack: main }
        workloads: { extends: classpath:kubernetes-workloads.yaml, depends-on: ~, stack: main }
        web:
          jobs: web
          voters: 1
          depends-on: { it: %s }
          checks:
            requests: { symptom: true, query: web_requests, idle: value == 0, healthy: value > 0 }
      """;

  private static final String WEB =
      "up{job='web',instance='box:80'} 1\nweb_requests{instance='box:80'} %d\n";

  /** The packs of all systems that have targets of their own. */
  static Stream<Pack> systems() {
    return Pack.all().stream()
        .filter(pack -> pack.keys().containsKey("jobs") && !pack.keys().containsKey("each"))
        .filter(pack ->
            !pack.file().endsWith("-trends.yaml")
                && !Pack.map(pack.keys(), "init").containsKey("adds-to"));
  }

  @ParameterizedTest
  @MethodSource("systems")
  void readyPodsThatAreNotScraped_areCriticalOnlyForProxies(Pack pack) {
    Cluster cluster = cluster(pack, "hard");
    String down =
        cluster.component("it").orElseThrow().checks().stream()
            .filter(Check::isUp)
            .map(check -> check.queries().get(0).text())
            .map(up ->
                up.replace("=~", "=").replace("}", ",instance='a:1',namespace='n',pod='p'} 0\n"))
            .distinct()
            .collect(Collectors.joining());
    Rating unproved = rating(cluster, down + WEB.formatted(0), /* isReady= */ false);
    boolean isCritical =
        Pack.text(Pack.map(pack.keys(), "init"), "kind").equals("proxy")
            && unproved == CRITICAL
            && cluster.component("it").orElseThrow().checks().stream()
                .allMatch(one -> one.exporter().isEmpty());

    assertThat(unproved).isNotEqualTo(HEALTHY);
    assertThat(rating(cluster, down + WEB.formatted(1), /* isReady= */ true))
        .isEqualTo(isCritical ? CRITICAL : Rating.best(unproved, UNKNOWN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          containers | cadvisor | box   | 0 | 1 | UNKNOWN
          containers | cadvisor | box   | 1 | 1 | CRITICAL
          containers | cadvisor | box   | 0 | 0 | CRITICAL
          containers | cadvisor | other | 0 | 1 | CRITICAL
          linux-host | node     | box   | 0 | 1 | UNKNOWN
          linux-host | node     | box   | 0 | 0 | UNKNOWN
          linux-host | node     | other | 0 | 1 | CRITICAL
          etcd       | etcd     | box   | 0 | 1 | CRITICAL
          """)
  void serviceOnTheSameMachine_vouchesOnlyForThatMachineAndItsContainers(
      String name, String job, String host, int up, int requests, Rating expected) {
    Pack pack =
        systems().filter(one -> one.file().equals(name + ".yaml")).findFirst().orElseThrow();
    String samples =
        "up{%1$s} %2$d\ncontainer_last_seen{%1$s,name='web'} 800\n"
            .formatted("job='%s',instance='%s:1'".formatted(job, host), up);

    assertThat(
            rating(cluster(pack, "none"), samples + WEB.formatted(requests), /* isReady= */ false))
        .isEqualTo(expected);
  }

  private static Cluster cluster(Pack pack, String impact) {
    Map<String, Object> values = new HashMap<>();
    Pack.map(pack.keys(), "parameters")
        .forEach((name, value) -> {
          if (value instanceof Map<?, ?> keys
              && !keys.containsKey("default")
              && !Pack.map(pack.keys(), "with").containsKey(name)) {
            values.put(name.toString(), "text".equals(keys.get("type")) ? "a" : 1);
          }
        });
    return RuleFiles.parse("shop.yaml", CLUSTER.formatted(pack.file(), impact), values);
  }

  /** Computed queries have no result, like those on the series of a target that is down. */
  private static Rating rating(Cluster cluster, String samples, boolean isReady) {
    Map<Query, Answer> answers =
        new HashMap<>(
            RecordedSamples.of(SampleText.parse(samples.replace('\'', '"')), NOW)
                .fetch(cluster.queries())
                .answers());
    answers.replaceAll(
        (query, answer) -> answer instanceof Answer.Samples ? answer : Answer.of(List.of()));
    if (isReady) {
      answers.put(
          Query.of(UnreadyPods.QUERY),
          Answer.of(List.of(Sample.of(Labels.of(Map.of("namespace", "n", "pod", "p")), 4))));
    }
    return cluster.evaluate(new Snapshot(NOW, answers)).component("it").orElseThrow().own();
  }
}
