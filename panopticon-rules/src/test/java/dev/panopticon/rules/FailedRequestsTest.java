package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.LabelCondition;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways to say which requests failed, and what happens if none can. */
class FailedRequestsTest {

  private static Check check(String failed) {
    String text =
        """
        panopticon: 1
        component: web
        checks:
          errors:
            requests: http_total{job="web"}
            failed: %s
            by: whole-cluster
            healthy: 1%%
        """;
    return RuleFiles.parse("web.yaml", text.formatted(failed), Map.of())
        .components()
        .get(0)
        .checks()
        .get(0);
  }

  private static FailureGuard guard(Check check) {
    return check.requests().flatMap(RatedRequests::guard).orElseThrow();
  }

  private static List<Integer> counted(String codes) {
    LabelCondition condition =
        guard(check("{ code: '%s' }".formatted(codes))).series().conditions().toList().get(0);
    return IntStream.range(100, 600).filter(code -> condition.matches("" + code)).boxed().toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          500-599         ; 500 ; 599
          500 - 504       ; 500 ; 504
          [500-599]       ; 500 ; 599
          500..600        ; 500 ; 599
          429 to 511      ; 429 ; 511
          >=500           ; 500 ; 599
          > 399           ; 400 ; 599
          500+            ; 500 ; 599
          5XX             ; 500 ; 599
          5*              ; 500 ; 599
          5??             ; 500 ; 599
          50x             ; 500 ; 509
          502, 503 or 504 ; 502 ; 504
          502 | 503       ; 502 ; 503
          (4xx|5xx)       ; 400 ; 599
          5xx|IO_ERROR    ; 500 ; 599
          5[0-9]{1,2}     ; 500 ; 599
          """)
  void setOfCodes_countsExactlyThese(String codes, int first, int last) {
    assertThat(counted(codes)).isEqualTo(IntStream.rangeClosed(first, last).boxed().toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          { code: 599-500 }                    ; UNKNOWN
          { code: 5. }                         ; UNKNOWN
          { code: 5xxx }                       ; UNKNOWN
          { code: "!2xx" }                     ; UNKNOWN
          { code: "=~5.." }                    ; UNKNOWN
          code="5.."                           ; UNKNOWN
          code=~"500-599"                      ; UNKNOWN
          http_total{job="web",code=">=500"}   ; UNKNOWN
          { code: 5.. }                        ; HEALTHY
          { code: 1062 }                       ; HEALTHY
          { code: 14 }                         ; HEALTHY
          { code: E500 }                       ; HEALTHY
          { error_type: .+ }                   ; HEALTHY
          """)
  void pattern_thatMatchesNoCode_makesTheCheckUnknown(String failed, Rating expected) {
    assertThat(rate(check(failed), Set.of("requests_30m")).rating()).isEqualTo(expected);
  }

  @Test
  void labelsThatDoNotFit_makeTheCheckUnknown_unlessItSeesFailures() {
    Check check = check("{ status: 5xx }");

    assertThat(rate(check, Set.of("requests_30m", "probe")).reason())
        .startsWith("it cannot see failures: the labels of its counter do not fit status=~\"5..\"");
    assertThat(rate(check, Set.of("requests_30m", "probe", "failed_30m")).rating())
        .isEqualTo(Rating.CRITICAL);
  }

  private static CheckStatus rate(Check check, Set<String> withResult) {
    Map<Query, String> names = new HashMap<>();
    check.question().inputs().forEach(one -> names.put(one.alternatives().get(0), one.name()));
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : check.queries()) {
      boolean hasResult = withResult.contains(names.getOrDefault(query, "probe"));
      answers.put(query, hasResult ? Answer.of(Sample.of(Labels.none(), 100)) : Answer.of());
    }
    return check.rate(new Snapshot(Instant.EPOCH, answers), "instance");
  }
}
