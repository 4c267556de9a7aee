package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy that has lost its instance on n1, while requests fail at the two others. */
class LostProxyTest {
  private static final String RULES =
      """
      voters: 3
      components:
        hosts: { jobs: node, machines: true }
        lb:
          jobs: lb
          stack: a
          init: { kind: proxy }
          depends-on: { db: maybe }
          checks:
            errors: { query: errors, healthy: value == 0, combine: worst, symptom: true }
        db:
          checks:
            writable: { query: writable, voters: 1, healthy: value == 1 }
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "something behind it explains the failures, 0, db lost_nodes",
    "nothing does,                              1, lb lost_nodes"
  })
  void proxy_isACauseBesideTheNode_onlyIfItsFailuresAreItsOwn(
      String name, int writable, String causes, @TempDir Path folder) {
    Cluster cluster = new RuleFolder(folder).cluster(RULES).load();
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : cluster.queries()) {
      List<Sample> samples = new ArrayList<>();
      switch (query.text()) {
        case "errors" ->
            samples.addAll(
                List.of(sample("errors", "lb", "n2", 1), sample("errors", "lb", "n3", 1)));
        case "writable" -> samples.add(sample("writable", "db", "n2", writable));
        case "up{job=\"node\"}" -> samples.addAll(scrapes("node"));
        case "up{job=\"lb\"}" -> samples.addAll(scrapes("lb"));
        default -> {}
      }
      answers.put(query, Answer.of(samples));
    }

    assertThat(cluster.evaluate(new Snapshot(Instant.EPOCH, answers)).causes())
        .map(Cause::id)
        .containsExactlyInAnyOrder(causes.split(" ", -1));
  }

  private static List<Sample> scrapes(String job) {
    return List.of(
        sample("up", job, "n1", 0), sample("up", job, "n2", 1), sample("up", job, "n3", 1));
  }

  private static Sample sample(String metric, String job, String node, int value) {
    return Sample.of(Labels.of(metric, "job", job, "instance", node), value);
  }
}
