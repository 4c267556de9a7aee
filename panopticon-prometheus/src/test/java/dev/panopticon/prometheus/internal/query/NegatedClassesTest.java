package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Query;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** MergedQueriesIT compares the results on real servers. */
class NegatedClassesTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          m{pod=~"a-[^-]{5}"} -> m{pod=~"a-(?:[^A-]|A{1}){5}"}
          rate(m{host!~"[^.]+[.]b$"}[5m]) -> rate(m{host!~"(?:[^A.]|A{1})+[.]b$"}[5m])
          """)
  void rewrite_classWithoutASeparator_leavesOutALetter(String query, String expected) {
    assertThat(NegatedClasses.rewrite(Query.of(query)).text()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "m{a='[^-]'}",
        "m{a=~`\\[^-]`}",
        "m{a=~'[b[^-]'}",
        "m{a=~'[][^-]'}",
        "m{a=~'[^][^-]'}",
        "m{a=~'[[:digit:][^-]'}",
        "m{a=~'[^b-]'}",
        "label_replace(m, 'a', '[^-]', 'b', '')"
      })
  void rewrite_otherText_isUnchanged(String query) {
    assertThat(NegatedClasses.rewrite(Query.of(query)).text()).isEqualTo(query);
  }
}
