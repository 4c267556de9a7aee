package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadMetricsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          a{b="[1h]",c=""}[5m];     a{b="",c=""}[5m]
          a{b="\\"",c="\\\\"}[5m];  a{b="",c=""}[5m]
          a{b='"'}[5m] + c{d='"'};  a{b='"'}[5m] + c{d='"'}
          a{b="c};                  a{b="c}
          """)
  void shape_lacksOnlyTheStrings(String query, String shape) {
    assertThat(QueryShapes.of(query)).isEqualTo(shape);
    String longer = "f(%1$s, \"x\") + { \"m.n\", \"o.p\" =~ \"q\" } / %1$s".formatted(query);
    assertThat(new QueryShapes().matchers(longer))
        .isEqualTo(
            ReadMetrics.selectors(longer).stream()
                .map(PromqlExpression.Selector::matchers)
                .toList());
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
    assertThat(ReadMetrics.reads("up", query)).isEqualTo(reads);
    assertThat(ReadMetrics.leading("up", query).isPresent()).isEqualTo(leads);
    assertThat(ReadMetrics.only("up", query).map(one -> one.withName("m", query)).orElse(null))
        .isEqualTo(renamed);
    assertThat(String.join(",", ReadMetrics.jobs(query))).isEqualTo(jobs);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          kube_pod_info;            1
          {__name__=~"kube_pod.*"}; 1
          {__name__!~"kube_pod.*"}; 0
          lag{job="kube_apps"};     0
          lag{kube_namespace="a"};  0
          """)
  void named_ignoresLabels(String query, int count) {
    assertThat(ReadMetrics.named("kube_", query)).hasSize(count);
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
    assertThat(ExcusedTargets.withoutFilter(query)).isEqualTo(isFilter ? targets : query);
    assertThat(ExcusedTargets.withoutAnyExcuse(query)).isEqualTo(isExcuse ? targets : query);
  }
}
