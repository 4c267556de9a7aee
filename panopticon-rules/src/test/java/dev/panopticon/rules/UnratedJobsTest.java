package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.probe.Selectors;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The components for the jobs that have no rules. */
class UnratedJobsTest {

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      voters: any
      warn-unrated-jobs: true
      components:
        services:
          each: { query: 'up{job!="new"}', label: job }
          jobs: ${name}
      """;

  @ParameterizedTest
  @CsvSource({
    "old, web, web old, true",
    "old, web, web, true",
    "'', old, web old, true",
    "'', web, web, false",
    "'', web, '', false",
    "'', web, web old, false"
  })
  void checkOfAJob_isSwitchedOffByTheRules_butNotByVanishing(
      String ignored, String rated, String scraped, boolean isOff) {
    String file =
        """
        panopticon: 1
        cluster: shop
        warn-unrated-jobs: paging
        ignored-jobs: [%s]
        components:
          app: { jobs: %s, voters: 1 }
        """
            .formatted(ignored, rated);
    List<Sample> targets =
        Stream.of(scraped.split(" ", -1))
            .map(job -> Sample.of(Labels.of("up", "job", job, "instance", job + ":80"), 0))
            .toList();

    Cluster cluster =
        RuleFiles.parse("shop", file, Map.of())
            .discover(RecordedSamples.of(targets, Instant.EPOCH));

    assertThat(cluster.component("unrated-jobs")).isPresent();
    assertThat(List.of("unrated-jobs/job-old-up", "unrated-job-old", "unrated-job-old/job-old-up"))
        .allMatch(path -> cluster.isDisabled(path) == isOff);
  }

  @Test
  void queries_ofALargeFamily_fitVictoriaMetrics_andFindOnlyTheUnratedJob() {
    List<Sample> targets =
        Stream.concat(
                IntStream.range(0, 400).mapToObj(i -> "shop-order-service-" + i), Stream.of("new"))
            .map(job -> Sample.of(Labels.of("up", "job", job), 1))
            .toList();
    Cluster cluster =
        RuleFiles.parse("shop", RULES, Map.of())
            .discover(RecordedSamples.of(targets, Instant.EPOCH));
    Check check = cluster.component("unrated-jobs").orElseThrow().checks().get(0);
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : check.queries()) {
      Selector selector = Selector.parse(Selectors.in(query.text()).get(0));
      answers.put(
          query,
          Answer.of(targets.stream().filter(one -> selector.matches(one.labels())).toList()));
    }

    assertThat(check.queries()).allMatch(query -> query.text().length() < 16_384);
    assertThat(check.rate(new Snapshot(Instant.EPOCH, answers), "instance").voters())
        .filteredOn(voter -> !voter.rating().isHealthy())
        .extracting(VoterStatus::voter)
        .containsExactly("new");
  }
}
