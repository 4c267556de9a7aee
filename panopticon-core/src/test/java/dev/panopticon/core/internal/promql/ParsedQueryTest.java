package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedQueryTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          m{x="1"};                      m{}
          m{x="1",};                     m{}
          m{x="1", a="2"};               m{a="2"}
          m{a="2", x="1"} # x="1";       m{a="2"} # x="1"
          m{x="1",x='2',a="2",x!~"3"};   m{a="2"}
          m{a="x=\\"1\\""} / n{b="",x=""}; m{a="x=\\"1\\""} / n{b=""}
          """)
  void without_removesMatchersAndTheirCommas(String query, String expected) {
    assertThat(ParsedQuery.parse(query).without(one -> one.label().equals("x")))
        .isEqualTo(expected);
  }

  private static final LabelMatcher EAST = new LabelMatcher("c", List.of("e"));

  /** In the results, # stands for the matcher. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      value = {
        "up                                   ; up{#}",
        "up{}                                 ; up{#}",
        "up{a=\"b\",}                         ; up{a=\"b\",#,}",
        "{__name__=~\"a|b\"}                  ; {__name__=~\"a|b\",#}",
        "{\"a.b\"}                            ; {\"a.b\",#}",
        "{\"a.b\", \"x.y\"=\"z\"}             ; {\"a.b\", \"x.y\"=\"z\",#}",
        "up {a='}'} + up                      ; up {a='}',#} + up{#}",
        "up{c=\"w\"}                          ; up{c=\"w\",#}",
        "rate(up[5m] offset 1h)               ; rate(up{#}[5m] offset 1h)",
        "max_over_time(up[30m:1m] @ end())    ; max_over_time(up{#}[30m:1m] @ end())",
        "sum by (job, up) (up)                ; sum by (job, up) (up{#})",
        "SUM(up) without (job)                ; SUM(up{#}) without (job)",
        "a * on (a) group_left (b) b          ; a{#} * on (a) group_left (b) b{#}",
        "a / ignoring (a) group_right b       ; a{#} / ignoring (a) group_right b{#}",
        "label_replace(up, \"up{\", \"$1\", \"a\", \"b\") ; label_replace(up{#}, \"up{\", \"$1\", \"a\", \"b\")",
        "a > Inf and b != NaN or vector(0)    ; a{#} > Inf and b{#} != NaN or vector(0)",
        "sum + by - offset * start / (end)    ; sum{#} + by{#} - offset{#} * start{#} / (end{#})",
        "up unless and                        ; up{#} unless and{#}",
        "offset offset 5m                     ; offset{#} offset 5m",
        "info                                 ; info{#}",
        "time() - 5                           ; time() - 5",
      })
  void insert_eachSelector_hasTheMatcher(String query, String changed) {
    assertThat(ParsedQuery.addMatchers(List.of(EAST), query))
        .isEqualTo(changed.replace("#", "c=\"e\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "sum(up             | expected ',' or ')', found the end",
        "1 + info(up, {a=\"b\"}) | info() also reads series that no selector names; join them with '* on (...) group_left (...)' instead",
      })
  void insert_queryThatCannotBeRead_refused(String query, String message) {
    assertThatThrownBy(() -> ParsedQuery.addMatchers(List.of(EAST), query))
        .isInstanceOf(PromqlException.class)
        .hasMessage(message);
  }

  @Test
  void insert_noMatchers_leavesEvenWhatCannotBeRead() {
    assertThat(ParsedQuery.addMatchers(List.of(), "a if b")).isEqualTo("a if b");
  }

  @Test
  void insert_severalMatchers_allStandInEachSelector() {
    List<LabelMatcher> both = List.of(EAST, new LabelMatcher("d", List.of("x.y", "a\"\\\n", "")));

    assertThat(ParsedQuery.addMatchers(both, "up"))
        .isEqualTo("up{c=\"e\",d=~\"x\\\\.y|a\\\"\\\\\\\\\\n|\"}");
  }
}
