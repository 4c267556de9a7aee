package dev.panopticon.samples.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {
  /** Terminals write UTF-8, whatever the locale says. */
  @ParameterizedTest
  @CsvSource({"US-ASCII, site=Z??rich", "ISO-8859-1, site=ZÃ¼rich"})
  void problem_localeWithoutUtf8_refusesUmlauts(Charset locale, String shown) {
    assertThat(Arguments.problem(locale, "status", decoded("site=Zürich", locale)))
        .hasValueSatisfying(problem -> {
          assertThat(problem)
              .hasMessage("the locale does not use UTF-8, so '%s' cannot be read", shown);
          assertThat(problem.advice()).containsExactly("Set it before the command: LC_ALL=C.UTF-8");
        });
    assertThat(Arguments.problem(locale, "status", "site=Bern")).isEmpty();
  }

  @Test
  void problem_textOfTheLocale_isNone() {
    assertThat(Arguments.problem(StandardCharsets.UTF_8, "site=Zürich")).isEmpty();
    assertThat(Arguments.problem(StandardCharsets.ISO_8859_1, "site=Zürich")).isEmpty();
  }

  private static String decoded(String written, Charset locale) {
    return new String(written.getBytes(StandardCharsets.UTF_8), locale);
  }
}
