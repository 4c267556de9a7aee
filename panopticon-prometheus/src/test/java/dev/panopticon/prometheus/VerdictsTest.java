package dev.panopticon.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.internal.series.CheckFingerprint;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers become statuses. The tests of the lab send the queries to real servers. */
class VerdictsTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Check LEADER =
      Check.builder(
              "leader",
              Question.of(Query.of("leader")),
              Voters.hosts(3),
              Bands.healthy(Condition.of("value == 1", row -> row.value() == 1)))
          .fault("has no leader")
          .build();
  private static final Cluster SHOP =
      Cluster.of(
          "shop",
          List.of(
              Component.builder("db").check(LEADER).build(),
              Component.builder("web").dependsOn("db", Impact.hard()).build()));

  private final List<Sample> ratings = new ArrayList<>();
  private final List<Sample> votes = new ArrayList<>();
  private final List<Sample> times = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | 0=3 unheard=0 | HEALTHY | '' | 3 of 3 healthy, one more loss is warning
          1 | 0=2 3=1 | WARNING | db | 2 of 3 healthy, 3 needed (1 critical, needs value == 1), one more loss is critical
          3 | 0=1 silent=1 unheard=1 | CRITICAL | db | 1 of 3 healthy, 2 needed (2 silent: no usable sample)
          3 | unheard=3 | CRITICAL | source db | 0 of 3 healthy, 2 needed (3 silent: no usable sample)
          0 | 3=3 | HEALTHY | '' | recorded as healthy while its votes are critical: 0 of 3 healthy, 2 needed (3 critical, needs value == 1)
          2 | 0=1 several=2 | UNKNOWN | db | 1 of 3 healthy, 2 needed (2 unknown, needs value == 1)
          2 | '' | UNKNOWN | source | not answered: no votes are recorded; the rule fails, was left out of the export, or reads a job that is stored twice or pushes
          0 | '' | UNKNOWN | source | recorded as healthy without votes: not answered: no votes are recorded; the rule fails, was left out of the export, or reads a job that is stored twice or pushes
          """)
  void read_ratingAndVotes_areCombinedAndExplained(
      int rating, String counts, Rating expected, String causes, String reason) {
    record("eu", "leader", "a", rating, counts);

    ClusterStatus status = read();

    assertThat(status.rating()).isEqualTo(expected);
    assertThat(status.at()).isEqualTo(NOON);
    assertThat(String.join(" ", status.rootCauses().stream().map(RootCause::id).toList()))
        .isEqualTo(causes);
    assertThat(leader(status).reason()).isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource({"1, 0=2 3=1, db has no leader on 1 of 3", "3, 3=3, db has no leader", "3, silent=3,"})
  void fault_votesWithoutNames_countsThem(int rating, String counts, String fault) {
    record("eu", "leader", "a", rating, counts);

    assertThat(leader(read()).fault("db")).isEqualTo(Optional.ofNullable(fault));
  }

  @ParameterizedTest
  @CsvSource({"NaN, 0=3", "-1, 0=3", "0.5, 0=3", "4, 0=3", "0, 0=-3", "0, 0=1e10", "0, 0=3 new=1"})
  void read_seriesThatNoExportRecords_isUnknown(double rating, String counts) {
    record("eu", "leader", "a", rating, counts);

    assertThat(read().rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(leader(read()).reason())
        .matches("not answered: cannot read panopticon:check_.*; export the rules again");
  }

  @ParameterizedTest
  @CsvSource({"0, 0=3, UNKNOWN", "1, 0=2 3=1, UNKNOWN", "3, 3=3, CRITICAL"})
  void read_fingerprintOfOtherRules_isUnknownOrWorse(int rating, String counts, Rating expected) {
    record("eu", "leader", "a", rating, counts);
    recordFingerprint("a", "0", 1);

    assertThat(read().rating()).isEqualTo(expected);
    assertThat(leader(read()).reason() + leader(read()).remarks())
        .contains("the ruler has other rules");
  }

  @ParameterizedTest
  @CsvSource({"b, 0, 0, HEALTHY", "b, 7f, 0, HEALTHY", "b, 0, 1, UNKNOWN", "a, 7f, 0, UNKNOWN"})
  void read_secondFingerprint_mustBeEqualAndOfAnotherRuler(
      String ruler, String match, int difference, Rating expected) {
    record("eu", "leader", "a", 0, "0=3");
    recordFingerprint("a", "0", 0);
    recordFingerprint(ruler, match, difference);

    assertThat(read().rating()).isEqualTo(expected);
  }

  private void recordFingerprint(String ruler, String match, int difference) {
    ratings.addAll(
        SampleText.parse(
            "panopticon:component_fingerprint{cluster=\"eu\",component=\"db\",replica=\"%s\",match=\"%s\"} %d\n"
                .formatted(
                    ruler,
                    match,
                    CheckFingerprint.of(List.of(LEADER), SHOP.hostLabel()) + difference)));
  }

  @Test
  void read_severalRulers_theWorstCountsWithItsOwnVotes() {
    record("eu", "leader", "a", 0, "0=3");
    record("eu", "leader", "b", 1, "0=2 3=1");
    record("eu", "leader", "c", 0, "0=3");
    record("us", "leader", "b", 3, "3=3");

    assertThat(read().rating()).isEqualTo(Rating.WARNING);
    assertThat(leader(read()).votes()).contains(new Votes(2, 0, 0, 1, 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
             | 0 | no verdicts with cluster="eu"; check that a ruler evaluates the rules of 'panopticon export'
          us | 0 | no verdicts with cluster="eu"; the server has verdicts for us
          eu | 121 | the last verdict is from 2026-01-01T11:57:59Z, older than 120 s; check the ruler
          eu | 120 | the server has no current panopticon:check_rating of this cluster; send it there, too
          """)
  void read_noRatings_isUnknownAndSaysWhy(String known, int ageSeconds, String cause) {
    if (known != null) {
      times.add(Sample.of(Labels.of(Map.of("cluster", known)), NOON.getEpochSecond() - ageSeconds));
    }

    assertThat(read().rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(read().rootCauses()).extracting(RootCause::id).containsExactly(RootCause.SOURCE);
    assertThat(leader(read()).failures()).containsExactly(cause);
  }

  @Test
  void read_otherRulesWereExported_saysWhatIsMissingOnEitherSide() {
    record("eu", "peers", "a", 3, "3=3");

    assertThat(leader(read()).failures())
        .containsExactly(
            "no current rating is recorded; check the ruler, or export the rules again");
    assertThat(read().remarks())
        .containsExactly(
            "recorded checks that are not in these rules are ignored: db/peers; use the files that were"
                + " exported");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void read_oneQueryFails_isUnknown(int failing) {
    record("eu", "leader", "a", 0, "0=3");
    SampleSource store =
        queries -> {
          Map<Query, Answer> answers = new HashMap<>(fetch(queries).answers());
          answers.put(List.copyOf(queries).get(failing), Answer.failed("HTTP 503"));
          return new Snapshot(NOON, answers);
        };

    ClusterStatus status = Verdicts.of(store).read(Map.of("eu", SHOP)).get("eu");

    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(leader(status).failures()).containsExactly("HTTP 503");
  }

  @Test
  void read_thousandClusters_keepsTheirOrder() {
    Map<String, Cluster> clusters = new LinkedHashMap<>();
    for (int i = 0; i < 1_000; i++) {
      clusters.put("c" + i, SHOP);
      record("c" + i, "leader", "a", i % 4, i % 4 + "=3");
    }

    assertThat(Verdicts.of(this::fetch).read(clusters).values())
        .extracting(ClusterStatus::rating)
        .isEqualTo(IntStream.range(0, 1_000).mapToObj(i -> Rating.values()[i % 4]).toList());
  }

  @Test
  void read_failingSymptom_isExplainedThroughAGuess() {
    Check errors =
        Check.builder("errors", "errors", Voters.hosts(3), Bands.healthy(Condition.below(1)))
            .symptom()
            .build();
    Cluster shop =
        Cluster.of(
            "shop",
            Component.builder("db").check(LEADER).build(),
            Component.builder("web").check(errors).dependsOn("db", Impact.maybe()).build());
    record("eu", "errors", "a", 3, "3=3");
    for (List<Sample> samples : List.of(ratings, votes)) {
      samples.replaceAll(one -> Sample.of(one.labels().with("component", "web"), one.value()));
    }
    record("eu", "leader", "a", 3, "3=3");

    ClusterStatus status = Verdicts.of(this::fetch).read(Map.of("eu", shop)).get("eu");

    assertThat(status.rootCauses()).extracting(RootCause::id).containsExactly("db");
    assertThat(status.service()).isEqualTo(ServiceState.FAILING);
  }

  @Test
  void withMaxAge_zero_isRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Verdicts.of(this::fetch).withMaxAge(Duration.ZERO))
        .withMessage("the maximum age must be between 1 ms and 1 day, was PT0S");
  }

  private void record(String cluster, String check, String ruler, double rating, String counts) {
    String[] labels = {"cluster", cluster, "component", "db", "check", check, "replica", ruler};
    ratings.add(Sample.of(Labels.of("panopticon:check_rating", labels), rating));
    for (String count : counts.isEmpty() ? new String[0] : counts.split(" ")) {
      String[] parts = count.split("=");
      votes.add(
          Sample.of(
              Labels.of("panopticon:check_votes", labels).with("vote", parts[0]),
              Double.parseDouble(parts[1])));
    }
  }

  private Snapshot fetch(Collection<Query> queries) {
    List<Query> asked = List.copyOf(queries);
    assertThat(asked).hasSize(3);
    return new Snapshot(
        NOON,
        Map.of(
            asked.get(0), Answer.of(ratings),
            asked.get(1), Answer.of(votes),
            asked.get(2), Answer.of(times)));
  }

  private ClusterStatus read() {
    return Verdicts.of(this::fetch).read(Map.of("eu", SHOP)).get("eu");
  }

  private static CheckStatus leader(ClusterStatus status) {
    return status.components().get(0).checks().get(0);
  }
}
