package dev.panopticon.core.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.panopticon.core.internal.text.LabelPattern;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorTest {

  @ParameterizedTest(name = "{0} on {1}: {2}")
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '~',
      textBlock =
          """
          up                                → up{job="a"}             → true
          up                                → upper                   → false
          up{}                              → up{job="a"}             → true
          ~ \tup { job = "a" , } ~          → up{job="a"}             → true
          a:b                               → a:b                     → true
          up{job="a"}                       → up{job="a"}             → true
          up{job="a"}                       → up{job="b"}             → false
          up{job="a"}                       → up                      → false
          up{job='a'}                       → up{job="a"}             → true
          up{job=`a\\d`}                    → up{job="a\\\\d"}        → true
          up{job=""}                        → up                      → true
          up{job=""}                        → up{job="a"}             → false
          up{job!="a"}                      → up{job="b"}             → true
          up{job!="a"}                      → up                      → true
          up{job!="a"}                      → up{job="a"}             → false
          up{job!=""}                       → up                      → false
          up{job=~"a|b"}                    → up{job="b"}             → true
          up{job=~"a|b"}                    → up{job="ab"}            → false
          up{job=~"a"}                      → up{job="ba"}            → false
          up{job=~"a"}                      → up{job="ab"}            → false
          up{job=~"a|"}                     → up                      → true
          up{job=~"|a"}                     → up{job="a"}             → true
          up{job=~""}                       → up                      → true
          up{job=~".*"}                     → up                      → true
          up{job=~".+"}                     → up                      → false
          up{job!~"a|b"}                    → up{job="c"}             → true
          up{job!~"a|b"}                    → up                      → true
          up{job!~"a|b"}                    → up{job="a"}             → false
          up{job!~".+"}                     → up                      → true
          up{job="a",job!="b"}              → up{job="a"}             → true
          up{job="a",x="y"}                 → up{job="a",x="z"}       → false
          {job="a"}                         → anything{job="a"}       → true
          {__name__="up"}                   → up                      → true
          {__name__=~"a|b"}                 → b                       → true
          {__name__=~"a|b"}                 → c                       → false
          {__name__!="up",job="a"}          → up{job="a"}             → false
          {"up"}                            → up                      → true
          {"my.metric"}                     → {"my.metric",a="b"}     → true
          {"my.metric"}                     → my_metric               → false
          {"my.metric", "my.label"="x"}     → {"my.metric","my.label"="x"} → true
          {"my.metric", "my.label"="x"}     → {"my.metric","my.label"="y"} → false
          {a!='b', `größe`}                 → {"größe"}               → true
          up{"job"=~"a|b"}                  → up{job="b"}             → true
          up{"a:b"="c"}                     → up{"a:b"="c"}           → true
          on{bool="inf"}                    → on{bool="inf"}          → true
          NaN                               → NaN                     → true
          up\f{\u2003}                      → up                      → true
          {job="",x="y"}                    → up{x="y"}               → true
          up{a="\\x41\\u00e4\\101\\t\\\\"}  → up{a="AäA	\\\\"}      → true
          """)
  void matches_oneSeries(String selector, String series, boolean expected) {
    Labels labels = SampleText.parse(series + " 1").get(0).labels();

    assertThat(Selector.parse(selector).matches(labels)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} on \"{1}\": {2}")
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '~',
      textBlock =
          """
          a.c          → abc      → true
          a.c          → a😀c     → true
          a.c          → ~a\nc~   → false
          ab*c         → ac       → true
          ab*c         → abbbc    → true
          ab+c         → ac       → false
          ab?c         → abbc     → false
          a?b?c?       → ~~       → true
          [abc]+       → cab      → true
          [^abc]+      → xyz      → true
          [^abc]+      → xaz      → false
          [a-c]        → b        → true
          [a-c]        → d        → false
          [a-]         → -        → true
          [-a]         → -        → true
          []a]         → ]        → true
          [^]a]        → ]        → false
          [\\]]        → ]        → true
          [\\.-a]      → A        → true
          [+-\\.]      → ,        → true
          [\\d_]+      → 1_2      → true
          [\\n]        → ~\n~     → true
          \\d+         → 123      → true
          \\d          → ٣        → false
          \\D          → x        → true
          \\w+         → aZ_9     → true
          \\W          → é        → true
          \\s          → ~ ~      → true
          \\S          → ~ ~      → false
          a\\.b        → axb      → false
          a\\.b        → a.b      → true
          \\(a\\)      → (a)      → true
          a\\|b        → a|b      → true
          😀+          → 😀😀     → true
          x]           → x]       → true
          """)
  void pattern_supported_meansWhatRe2Says(String pattern, String text, boolean expected) {
    assertThat(LabelPattern.parse(pattern).matches(text)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '~',
      textBlock =
          """
          sum(up)             → only a name and labels in braces make a plain selector, at character 4
          up[5m]              → only a name and labels in braces make a plain selector, at character 3
          up offset 5m        → only a name and labels in braces make a plain selector, at character 4
          up == 1             → only a name and labels in braces make a plain selector, at character 4
          up{a="b"} * 2       → only a name and labels in braces make a plain selector, at character 11
          up @ 5              → only a name and labels in braces make a plain selector, at character 4
          -up                 → expected a metric name, at character 1
          1                   → expected a metric name, at character 1
          "up"                → expected a metric name, at character 1
          {}                  → a selector needs a name or a matcher that does not match the empty string, at character 3
          {job=""}            → a selector needs a name or a matcher that does not match the empty string, at character 9
          {job!="a"}          → a selector needs a name or a matcher that does not match the empty string, at character 11
          {job=~".*"}         → a selector needs a name or a matcher that does not match the empty string, at character 12
          up{"down"}          → a selector can have only one metric name; a label needs one of = != =~ !~, at character 4
          {"a","b"}           → a selector can have only one metric name; a label needs one of = != =~ !~, at character 6
          {""}                → a name must not be empty, at character 2
          up{""="a"}          → a name must not be empty, at character 4
          {"a.b"=""}          → a selector needs a name or a matcher that does not match the empty string, at character 11
          {"a\\q"}            → '\\q' is not an escape in PromQL; a backslash is written '\\\\', at character 6
          up # comment        → only a name and labels in braces make a plain selector, at character 4
          up && 5min          → only a name and labels in braces make a plain selector, at character 4
          up{                 → expected a label, found the end, at character 4
          up{,}               → expected a label, found ',', at character 4
          up{1a="b"}          → expected a label, found '1a', at character 4
          up{a}               → expected one of = != =~ !~, found '}', at character 5
          up{a:b="c"}         → a label name with ':' must be in quotes, at character 4
          up{a<"b"}           → expected one of = != =~ !~, found '<', at character 5
          up{a=b}             → expected a quoted string, found 'b', at character 6
          up{a="b             → a string has no closing quote, at character 6
          up{a="b"            → expected ',' or '}', found the end, at character 9
          up{a="b" c="d"}     → expected ',' or '}', found 'c', at character 10
          up{a="\\q"}         → '\\q' is not an escape in PromQL; a backslash is written '\\\\', at character 9
          up{a="\\x4"}        → an escape needs 2 digits of a character code, at character 9
          up{a="\\x+4"}       → an escape needs 2 digits of a character code, at character 9
          up{a="\\u00e"}      → an escape needs 4 digits of a character code, at character 9
          up{a="\\UFFFFFFFF"} → an escape needs 8 digits of a character code, at character 9
          up{a="\\18"}        → an escape needs 3 digits of a character code, at character 8
          """)
  void parse_notPlain_saysWhatStoppedIt(String text, String message) {
    assertThatThrownBy(() -> Selector.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message + " of '" + text + "'");
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "regular-expressions.txt", delimiter = '→', quoteCharacter = '\0')
  void regularExpression_meansWhatItMeansToPrometheus_orIsRefused(
      String pattern, @Nullable String value, String expected) {
    String text = "up{a=~`" + pattern + "`}";
    String label = value == null ? "" : value.replace("\\n", "\n").replace("\\v", "\013");
    if (expected.equals("true") || expected.equals("false")) {
      assertThat(
              Selector.parse("x{b!='',a=~`" + pattern + "`}")
                  .matches(Labels.of("x", "b", "c", "a", label)))
          .isEqualTo(expected.equals("true"));
    } else {
      assertThatThrownBy(() -> Selector.parse(text))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("the regular expression %s, at character 7 of '%s'", expected, text);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a*a*a*a*a*b", "(a|b)*c", "(a?|b?)(a|aa)*b", ".*.*.*.*.*b"})
  void fetch_patternThatTakesTooLong_isAFailedAnswerThatSaysSo(String pattern) {
    Sample sample = Sample.of(Labels.of("up", "job", "a".repeat(100_000)), 1);
    Query query = Query.of("up{job=~\"" + pattern + "\"}");

    assertThat(
            RecordedSamples.of(List.of(sample), Instant.EPOCH).fetch(List.of(query)).answer(query))
        .isEqualTo(
            Answer.failed(
                "the regular expression '%s' takes too long to match '%s...': write it without repetitions that overlap"
                    .formatted(pattern, "a".repeat(40))));
    assertThat(Selector.parse(query.text()).matches(sample.labels())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "(|)", "a?", "[a😀é]", "(a|b)*"})
  void parse_hugePattern_isMatchedOrRefused(String part) {
    String pattern = part.repeat(20_000);
    IllegalArgumentException refused =
        catchThrowableOfType(
            IllegalArgumentException.class,
            () -> Selector.parse("a{b=~\"" + pattern + "\"}").matches(Labels.of("a", "b", "x")));

    assertThat(refused == null || !("" + refused.getMessage()).isBlank()).isTrue();
  }

  @Property(tries = 3000)
  void matches_anySimplePattern_agreesWithJava(
      @ForAll("patterns") String pattern, @ForAll("texts") String text) {
    boolean expected = Pattern.compile(pattern, Pattern.UNIX_LINES).matcher(text).matches();

    assertThat(LabelPattern.parse(pattern).matches(text)).isEqualTo(expected);
  }

  @Provide
  static Arbitrary<String> texts() {
    return Arbitraries.strings().withChars("aabbc1.-_\n ,A").ofMaxLength(6);
  }

  @Provide
  static Arbitrary<String> patterns() {
    Arbitrary<String> inClass =
        Arbitraries.of("a", "b", "c", "1", "_", "a-c", "\\d", "\\w", "\\.", "\\-", "\\.-b", "\\n");
    Arbitrary<String> classes =
        Combinators.combine(
                Arbitraries.of("[", "[^"),
                inClass.list().ofMinSize(1).ofMaxSize(3).map(parts -> String.join("", parts)))
            .as((open, parts) -> open + parts + "]");
    Arbitrary<String> atoms =
        Arbitraries.oneOf(
            Arbitraries.of("a", "b", "c", "1", ".", "-", "_", "\\d", "\\D", "\\w", "\\W", "\\s"),
            Arbitraries.of("\\S", "\\.", "\\-", "\\n", "a", "b"),
            classes);
    Arbitrary<String> repeated =
        Combinators.combine(atoms, Arbitraries.of("", "", "*", "+", "?")).as(String::concat);
    return repeated
        .list()
        .ofMaxSize(4)
        .map(parts -> String.join("", parts))
        .list()
        .ofMinSize(1)
        .ofMaxSize(3)
        .map(alternatives -> String.join("|", alternatives));
  }

  @Test
  void parse_classOfManyRanges_matchesWithoutDeepCalls() {
    Selector selector = Selector.parse("a{b=~\"[" + "xyz".repeat(20_000) + "1]\"}");

    assertThat(selector.matches(Labels.of("a", "b", "1"))).isTrue();
    assertThat(selector.matches(Labels.of("a", "b", "2"))).isFalse();
  }
}
