package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromqlLexerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '¬',
      textBlock =
          """
          up{a=~'#}'} # b   → WORD up, SYMBOL {, WORD a, SYMBOL =~, STRING '#}', SYMBOL }
          a[5min:1m]        → WORD a, SYMBOL [, NUMBER 5min, WORD :1m, SYMBOL ]
          a > ${MAX}        → WORD a, SYMBOL >, PARAMETER ${MAX}
          "${A}" `\\`       → STRING "${A}", STRING `\\`
          1e-3 - 1e-${N}    → NUMBER 1e-3, SYMBOL -, NUMBER 1e, SYMBOL -, PARAMETER ${N}
          a && b ≥ 😀       → WORD a, SYMBOL &&, WORD b, SYMBOL ≥, SYMBOL 😀
          a + ${MAX         → WORD a, SYMBOL +, UNCLOSED ${MAX
          a "b\\" + c       → WORD a, UNCLOSED "b\\" + c
          """)
  void lenientTokens_anyQuery_isSplitWithoutAnException(String query, String tokens) {
    assertThat(
            PromqlLexer.lenientTokens(query).stream()
                .map(token -> token.kind() + " " + token.text())
                .collect(Collectors.joining(", ")))
        .isEqualTo(tokens);
  }
}
