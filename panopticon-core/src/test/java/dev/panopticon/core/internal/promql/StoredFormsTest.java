package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.StoredForms.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredFormsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          sum(rate(x_count{a="b"}[5m])) * 2 ; sum((rate(x_count{a="b"}[5m]) or histogram_count(rate(x{a="b"}[5m])))) * 2
          increase(x_sum[1m] offset 1h)     ; (increase(x_sum[1m] offset 1h) or histogram_sum(increase(x{}[1m] offset 1h)))
          """)
  void extend_withNativeHistograms_changesOnlyTheCall(String query, String extended) {
    assertThat(StoredForms.extend(query, form -> form.kind() == Kind.NATIVE)).isEqualTo(extended);
  }

  @ParameterizedTest
  @ValueSource(strings = {"le=\"1\"", "le=\"1.0\"", "le=~\"1|1[.]0\"", "le=~`1|1\\.0`"})
  void extend_ofOneBucket_usesItsBound(String bound) {
    String query = "rate(x_bucket{" + bound + "}[5m])";

    assertThat(StoredForms.extend(query, form -> true))
        .contains("histogram_fraction(-Inf, 1, rate(x{}[5m]))")
        .contains("histogram_share(1, rate(x_bucket{}[5m]))");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          rate(http_server_requests_seconds_count{status="500"}[5m]) ; or rate(http_server_requests_milliseconds_count{status="500"}[5m]))
          rate(http_client_requests_seconds_sum{job="a"}[5m])        ; or rate(http_client_requests_milliseconds_sum{job="a"}[5m]) / 1000)
          rate(http_server_request_duration_seconds_count{http_response_status_code="500"}[5m]) ; or rate(http_server_duration_milliseconds_count{http_status_code="500"}[5m]))
          """)
  void extend_withMilliseconds_convertsTheSumAndTheLabels(String query, String end) {
    assertThat(StoredForms.extend(query, form -> form.selector().contains("milliseconds")))
        .endsWith(end);
  }

  @Test
  void extend_withDottedNames_quotesTheMetricAndItsAttributes() {
    String query = "rate(http_server_request_duration_seconds_count{job='a',http_route='/'}[5m])";

    assertThat(StoredForms.extend(query, form -> form.kind() == Kind.RENAMED))
        .contains("rate({\"http.server.request.duration_count\",job='a',\"http.route\"='/'}[5m])");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x_count",
        "rate(x_total[5m])",
        "rate(x_count[5m:1m])",
        "max_over_time(x_count[5m])",
        "rate(x_bucket[5m])",
        "rate(x_bucket{le!=\"1\"}[5m])",
        "rate(x_bucket{le=~\"1|2\"}[5m])",
        "rate(x_count[5m]"
      })
  void extend_ofAnyOtherQuery_changesNothing(String query) {
    assertThat(StoredForms.of(query)).isEmpty();
    assertThat(StoredForms.extend(query, form -> true)).isEqualTo(query);
  }
}
