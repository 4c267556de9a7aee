package dev.panopticon.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {
  private static final List<String> LETTERS = List.of("a", "b", "c", "d", "e");

  @ParameterizedTest
  @CsvSource({"0, ''", "1, a", "2, 'a, b'", "3, 'a, b and 1 more'", "5, 'a, b and 3 more'"})
  void list_atMostTwo_countsTheRest(int size, String expected) {
    assertThat(Text.list(LETTERS.subList(0, size), 2)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "2, '; ', '; and ', a; b; and 3 more",
    "2, ' or ', ' or one of ', a or b or one of 3 more",
    "5, ' or ', ' or one of ', a or b or c or d or e"
  })
  void list_otherPunctuation_isUsed(int max, String separator, String beforeRest, String expected) {
    assertThat(Text.list(LETTERS, max, separator, beforeRest)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"-1, ''", "0, ''", "1, ' and 1 more'", "1000, ' and 1000 more'"})
  void andMore_nothingOmitted_isEmpty(int omitted, String expected) {
    assertThat(Text.andMore(omitted)).isEqualTo(expected);
  }

  @Test
  void limit_tooManyLines_addsALineThatCountsTheRest() {
    assertThat(Text.limit(LETTERS, 5)).isEqualTo(LETTERS);
    assertThat(Text.limit(LETTERS, 2)).containsExactly("a", "b", "and 3 more");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0 alerts, 0 voters have",
    "1, 1 alert, 1 voter has",
    "2, 2 alerts, 2 voters have"
  })
  void count_onlyOne_isSingular(int number, String regular, String irregular) {
    assertThat(Text.count(number, "alert")).isEqualTo(regular);
    assertThat(Text.count(number, "voter has", "voters have")).isEqualTo(irregular);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 0, ''",
    "a, 0, ...",
    "abc, 3, abc",
    "abcd, 3, abc...",
    "ab\ud83d\ude00c, 3, ab...",
    "ab\ud83d\ude00c, 4, ab\ud83d\ude00..."
  })
  void abbreviate_tooLong_cutsBetweenCharacters(String text, int maxLength, String expected) {
    assertThat(Text.abbreviate(text, maxLength)).isEqualTo(expected);
  }

  @Test
  void visible_controlCharacters_areEscaped() {
    assertThat(Text.visible("ü\n\u001b\ud83d\ude00\ud800"))
        .isEqualTo("ü\\u000a\\u001b\ud83d\ude00\\ud800");
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource({
    "'', '', 0",
    "'', abc, 3",
    "consul, consul, 0",
    "consul, consl, 1",
    "consul, consull, 1",
    "consul, donsul, 1",
    "consul, conusl, 1",
    "healthy, helthy, 1",
    "abcdef, badcfe, 3",
    "kitten, sitting, 3"
  })
  void editDistance_twoNames_countsEdits(String one, String other, int edits) {
    assertThat(Text.editDistance(one, other)).isEqualTo(edits);
    assertThat(Text.editDistance(other, one, edits)).isEqualTo(edits);
    assertThat(Text.editDistance(one, other, edits - 1)).isEqualTo(Integer.MAX_VALUE);
  }
}
