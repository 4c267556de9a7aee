package dev.panopticon.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scrapes in both formats; {@code ScrapeIT} compares them with a real Prometheus. */
class ExpositionReaderTest {
  static List<Sample> classic(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8), false);
  }

  static List<Sample> openMetrics(String text) {
    return read(text.getBytes(StandardCharsets.UTF_8), true);
  }

  static List<Sample> read(byte[] text, boolean isOpenMetrics) {
    List<Sample> samples = new ArrayList<>();
    ExpositionReader reader = ExpositionReader.ofScrape(text, isOpenMetrics);
    while (reader.next()) {
      Labels labels = Labels.of(reader.labels());
      samples.add(new Sample(labels, reader.value(), reader.epochMillis()));
    }
    return samples;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '!',
      value = {
        "m 1 | m 1",
        " m\t{ a = \"b\" , } \t2 3 | m{a=\"b\"} 2 3",
        "m{a=\"1\"b=\"2\"}.5 | m{a=\"1\",b=\"2\"} 0.5",
        "m{} +Inf | m +Inf",
        "m nan | m NaN",
        "m -infinity | m -Inf",
        "m 1e-400 | m 0",
        "m{a=\"é\\n\\\"\\\\\\t\"} 1 | m{a=\"é\\n\\\"\\\\\\\\t\"} 1",
        "m{le=\"1.0\",quantile=\"0.5\"} 1 | m{le=\"1.0\",quantile=\"0.5\"} 1",
        "m{a=\"\"} 1 | m 1",
        "m+1 | m 1",
        "HELP 1 | HELP 1",
        "m{\"a\"=\"b\"} 1 | m{a=\"b\"} 1",
        "{\"m.x\",\"a b\"=\"c\"} 1 5 | {\"m.x\",\"a b\"=\"c\"} 1 5",
        "{ a = \"b\" , \"é\\n\" } 1 | {\"é\\n\",a=\"b\"} 1",
      })
  void classicLine_isRead(String line, String sample) {
    assertThat(SampleText.print(classic(line))).isEqualTo(sample + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "\t", " \t "})
  void classicLine_thatIsIndented_isReadWithoutTheBlanks(String blanks) {
    String text = blanks + "m 1\n" + blanks + "n{} 2\n";

    assertThat(SampleText.print(classic(text))).isEqualTo("m 1\nn 2\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "#",
        "# ",
        "#TYPE",
        "# TYPE",
        "# HELP m",
        "# HELP m-x\r",
        "# TYPE m gauge",
        "\t#\tTYPE\tm\tgauge",
        "# EOF",
        "# HELPm",
        "# TYPE x_total counter\n\n"
      })
  void classicComment_isLookedOver(String text) {
    assertThat(classic(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '!',
      value = {
        "m | line 1: expected a value, found the end of the line",
        "m x | line 1: 'x' is not a number",
        "m 1e400 | line 1: '1e400' is not a number",
        "m 0x10 | line 1: '0x10' is not a number",
        "m 1 x | line 1: 'x' is not a timestamp in milliseconds",
        "m 1 1 1 | line 1: expected the end of the line, found '1'",
        "m 1 -1 | line 1: '-1' is not a timestamp in milliseconds",
        "m 1 99999999999999999999 | line 1: '99999999999999999999' is not a timestamp in"
            + " milliseconds",
        "<html> | line 1: expected a metric name, found '<html>'",
        "{a=\"b\"} 1 | line 1: the metric name is missing: write it before '{'",
        "m{a} 1 | line 1: expected '=' after the label name 'a', found '} 1'",
        "m{a=b} 1 | line 1: expected the value of label 'a' in double quotes, found 'b} 1'",
        "m{a=\"b} 1 | line 1: a label value is not closed: '\"' is missing",
        "m{,} 1 | line 1: expected a label name or '}', found ',} 1'",
        "m{a=\"b\" 1 | line 1: expected ',' or '}', found '1'",
        "m{\"n\"} 1 | line 1: expected '=' after the label name 'n', found '} 1'",
        "{\"m\" a=\"b\"} 1 | line 1: expected '=' after the label name 'm', found 'a=\"b\"} 1'",
        "{\"\"} 1 | line 1: a name must not be empty",
        "m{a=\"1\",a=\"2\"} 1 | line 1: label 'a' occurs twice",
        "m{__name__=\"n\"} 1 | line 1: label '__name__' occurs twice",
        "# TYPE m | line 1: '# TYPE m' needs one of counter, gauge, histogram, summary, untyped,"
            + " found ''",
      })
  void classicLine_isRefused(String line, String problem) {
    assertThatThrownBy(() -> classic(line)).hasMessage(problem);
  }

  @Test
  void lineThatEndsInCrLf_isRefusedWithTheReason() {
    assertThatThrownBy(() -> classic("# HELP m x\r\nm 1\r\n"))
        .hasMessage("line 2: '1\r' is not a number (the line ends in CR LF, only LF is allowed)");
  }

  @Test
  void labelValue_mayHoldALineFeedInClassicTextOnly() {
    assertThat(classic("m{a=\"1\n2\"} 1")).hasSize(1);
    assertThatThrownBy(() -> openMetrics("m{a=\"1\n2\"} 1\n# EOF"))
        .hasMessage("line 1: a label value is not closed: '\"' is missing");
  }

  @Test
  void bytesThatAreNoUtf8_areRefusedInLabelsAndHelpOnly() {
    byte[] comment = "# \u00ff\nm 1\n".getBytes(StandardCharsets.ISO_8859_1);
    byte[] label = "m{a=\"\u00ff\"} 1\n".getBytes(StandardCharsets.ISO_8859_1);
    byte[] help = "# HELP m \u00ff\n".getBytes(StandardCharsets.ISO_8859_1);

    assertThat(read(comment, false)).hasSize(1);
    assertThatThrownBy(() -> read(label, false))
        .hasMessage("line 1: a label value is not in UTF-8");
    assertThatThrownBy(() -> read(help, false)).hasMessage("line 1: the help of m is not in UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '!',
      value = {
        "m 1 | m 1",
        "m{a=\"b\",c=\"d\"} NaN 1.5 | m{a=\"b\",c=\"d\"} NaN 1500",
        "m_total 1 # {} 1 | m_total 1",
        "m_total 1 1e3 # {id=\"x\",id=\"y\"} 0.5 1.25 | m_total 1 1000000",
        "m_bucket{le=\"1\"} 1 # {id=\"x\"} 1 | m_bucket{le=\"1\"} 1",
        "m_created 1.5e9 | m_created 1500000000",
        "m{a=\"b\",} 1 | m{a=\"b\"} 1",
        "m 1 # {a=\"b\",} 1 | m 1",
        "m 1 # {\"a b\"=\"c\"} 1 | m 1",
        "{\"m.x\",\"a b\"=\"c\"} 1 5 | {\"m.x\",\"a b\"=\"c\"} 1 5000",
        "m 1 -1e300 | m 1 -9223372036854775807",
      })
  void openMetricsLine_isRead(String line, String sample) {
    assertThat(SampleText.print(openMetrics(line + "\n# EOF\n"))).isEqualTo(sample + "\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# EOF",
        "# EOF\n",
        "# TYPE m stateset\n# EOF",
        "# HELP m \n# EOF",
        "# TYPE m_s gauge\n# UNIT m_s s\n# EOF",
        "# UNIT m \n# EOF"
      })
  void openMetricsWithoutSamples_isLookedOver(String text) {
    assertThat(openMetrics(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '!',
      value = {
        "m 1 | line 1: the text does not end with # EOF: it was cut off",
        "m 1⏎ | line 2: the text does not end with # EOF: it was cut off",
        "# EOF⏎m 1 | line 2: nothing may follow # EOF",
        "⏎# EOF | line 1: expected a metric name, found the end of the line",
        "# hello⏎# EOF | line 1: after '# ' comes HELP, TYPE, UNIT or EOF: OpenMetrics has no"
            + " other comments",
        "m  1⏎# EOF | line 1: expected a value, found ' 1'",
        "m{a=\"b\",,} 1⏎# EOF | line 1: expected a label name or '}', found ',} 1'",
        "m{a=\"b\" } 1⏎# EOF | line 1: expected ',' or '}', found ' } 1'",
        "m 1 NaN⏎# EOF | line 1: a timestamp must be a finite number",
        "m 1 # {\"m\"} 1⏎# EOF | line 1: expected '=' after the label name 'm', found '} 1'",
        "m_total 1 # {}⏎# EOF | line 1: expected a space and a value of the exemplar, found the end"
            + " of the line",
        "# UNIT m s⏎# EOF | line 1: the metric 'm' must end in its unit, '_s'",
        "# TYPE m untyped⏎# EOF | line 1: '# TYPE m' needs one of counter, gauge, histogram,"
            + " summary, info, stateset, gaugehistogram, unknown, found 'untyped'",
      })
  void openMetrics_isRefused(String text, String problem) {
    assertThatThrownBy(() -> openMetrics(text.replace("⏎", "\n"))).hasMessage(problem);
  }
}
