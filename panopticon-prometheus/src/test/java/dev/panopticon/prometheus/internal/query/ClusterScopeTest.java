package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Query;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterScopeTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '|',
      textBlock =
          """
          lag{cluster="east"};               east
          lag{cluster = "east"};             east
          sum(lag{"cluster"='east'});        east
          vector(1);                         east
          lag{cluster="west"};
          lag{k8s_cluster="east"};
          |lag # cluster="east"|;
          lag{note='cluster="east"'};
          """)
  void cluster_isWhatAllQueriesSelect(String query, String cluster) {
    Query up = Query.of("up{job=\"a\",cluster=\"east\"}");

    assertThat(ClusterScope.of(List.of(up, Query.of(query))).labels().get("cluster"))
        .isEqualTo(cluster);
    assertThat(ClusterScope.of(List.of(Query.of(query), up)).labels().get("cluster"))
        .isEqualTo(cluster);
  }
}
