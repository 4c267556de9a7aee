package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryFactsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          # query; its ranges, longest range or offset, and least offset, in seconds
          a;                                          [];         0;    0
          rate(a{b="[1h]"}[5m]) # was [1d] offset 1w; [300];      300;  0
          rate(a[300]) / rate(a[5m * 2]);             [300, 600]; 600;  0
          rate(a[1m + 2m * 2 ^ 2]);                   [540];      540;  0
          rate(a[step()]);                            [];         0;    0
          a offset 1h - a offset 10m;                 [];         3600; 600
          a offset 1h - a;                            [];         3600; 0
          max_over_time((a offset 1m)[5m:] offset 1m); [300];     300;  120
          rollup(a[5m] offset 1h) default 0 # [1d];   [300];      3600; 0
          """)
  void times_comeFromRangesAndOffsets(String query, String ranges, int longest, int leastOffset) {
    QueryFacts facts = QueryFacts.of(query);

    assertThat(facts.ranges().stream().map(Duration::toSeconds).toList()).hasToString(ranges);
    assertThat(facts.longest()).hasSeconds(longest);
    assertThat(facts.endsBefore(Duration.ofSeconds(leastOffset))).isFalse();
    assertThat(facts.endsBefore(Duration.ofSeconds(leastOffset - 1))).isTrue();
  }

  @Test
  void invalidEscape_standsForItselfAsInVictoriaMetrics() {
    assertThat(QueryFacts.of("up{job=\"a\\.b\"}").jobs()).containsExactly("a\\.b");
  }

  @Test
  void longSum_needsNoDeepStack() {
    assertThat(QueryFacts.of("a" + " + a".repeat(20_000)).metrics()).containsExactly("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          # query; reads up; begins with it; its matchers on another metric; jobs
          up;                              true;  true;  m;               ``
          up{job="a"};                     true;  true;  m{job="a"};      a
          ` up { job = 'a' } # all`;       true;  true;  m { job = 'a' }; a
          {__name__="up",job="a"};         true;  true;  m{job="a"};      a
          {"up","job"="a"};                true;  true;  m{"job"="a"};    a
          up{job="a} + b"};                true;  true;  m{job="a} + b"}; a} + b
          up{job="a"} == 0;                true;  true;  ;                a
          up{job="a"} default 0;           true;  true;  ;                a
          sum(up{job=~"a"});               true;  false; ;                ``
          backup{cronjob="a"};             false; false; ;                ``
          uptime{job!="a"};                false; false; ;                ``
          link{state="up",q='up{job="a"}'}; false; false; ;               ``
          sum by (up) (link) # up{job="a"}; false; false; ;               ``
          {__name__!="up",job="a"};        false; false; ;                a
          """)
  void lookAlikes_areToldApart(
      String query, boolean reads, boolean leads, String renamed, String jobs) {
    assertThat(QueryFacts.of(query).reads("up")).isEqualTo(reads);
    assertThat(QueryFacts.of(query).startsWith("up")).isEqualTo(leads);
    assertThat(
            QueryFacts.of(query)
                .asSelectorOf("up")
                .map(one -> QueryFacts.of(query).withMetric("m"))
                .orElse(null))
        .isEqualTo(renamed);
    assertThat(String.join(",", QueryFacts.of(query).jobs())).isEqualTo(jobs);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          kube_pod_info;            true
          {__name__=~"kube_pod.*"}; true
          {__name__!~"kube_pod.*"}; false
          lag{job="kube_apps"};     false
          lag{kube_namespace="a"};  false
          """)
  void readsNameWith_ignoresLabels(String query, boolean reads) {
    assertThat(QueryFacts.of(query).readsNameWith("kube_")).isEqualTo(reads);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          # targets; the rest of the query; excuses only targets that are down; is an excuse
          up{job="a"};     unless (up == 0 and b);          true;  true
          up { job="a" };  unless(up{c="d"}==0 unless (b)); true;  true
          {__name__="up"}; unless (up == 0 and b default 1); true; true
          up{job="a"};     unless (backup == 0 and b);      false; true
          up{job="a"};     unless (up == 0 and b) or (c);   false; false
          up{job="a"};     unless on (job) (up == 0 and b); false; false
          backup{job="a"}; unless (up == 0 and b);          false; false
          """)
  void excuses_areFoundInAnyNotation(
      String targets, String rest, boolean isFilter, boolean isExcuse) {
    String query = targets + " " + rest;
    assertThat(QueryFacts.of(query).withoutExcuseOfDown().text())
        .isEqualTo(isFilter ? targets : query);
    assertThat(QueryFacts.of(query).withoutExcuse().text()).isEqualTo(isExcuse ? targets : query);
  }
}
