package dev.panopticon.core.internal.pairing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplePairingTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  /** Samples have the numbers 1, 2, ... in each column; a row is written as these numbers. */
  @ParameterizedTest(name = "{0} with {1} and {2}: {3}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m="/"; m="/v"             | m="/"; m="/v"             |              | 11 22
          m="/"; m="/v"             | m="/v"; m="/"             |              | 12 21
          m="/",d="1"; m="/v",d="2" | m="/"; m="/v"             |              | 11 22
          m="/",d="1"; m="/v",d="2" | d="2"; m="/"              |              | 12 21
          m="/"; m="/v"             | instance="x:1"            |              | every combination
          m="/"; m="/v"             | instance="x:1"; m="/"     |              | 11 12 21
          instance="x:1"; m="/"     | instance="x:1"; m="/"     |              | 11 22
          cpu="0"; m="/"            | cpu="0"; m="/"            |              | 11 22
          d="1"; d="1",m="/"        | d="1"; d="1",m="/"        |              | 11 22
          d="1"; m="/"              | d="1"; m="/"; instance="x:1" |           | 11 22, no a for d="", m=""
          d="1"; d="1",m="/"        | d="1"                     |              | every combination
          instance="x:1"; m="/"; m="/v" | instance="x:1"; m="/" |              | 11 22, no b for m="/v"
          instance="x:1"; m="/"     | instance="x:1"; m="/"; m="/v" |          | 11 22, no a for m="/v"
          instance="x:1"            | cpu="0"; m="/"            | cpu="0"; m="/" | 111 122
          p="orders"; p="mail"      | p="reports"; p="search"   |              | none, no b for p="orders"
          p="orders",env="e"        | p="reports",env="e"       |              | none, no b for p="orders"
          m="/"; m="/v"; m="/data"  | m="/"; m="/v"             |              | 11 22, no b for m="/data"
          m="/"; m="/v"             | m="/"; m="/v"; m="/data"  |              | 11 22, no a for m="/data"
          instance="x:1",m="/"; instance="x:2",m="/v" | job="k",m="/"; job="j",m="/v" | | 11 22
          m="/"; m="/v"             | m="/"; m="/v"             | m="/"; m="/v" | 111 222
          m="/"; m="/v"             | m="/"; m="/v"             | d="1"         | 111 221
          m="/"; m="/v"             | m="/"; m="/v"             | m="/"         | 111, no c for m="/v"
          m="/"; m="/v"             | d="1"; d="2"              | m="/",d="1"; m="/v",d="2" | 111 222
          """)
  void rows_ofLabels_takeSamplesThatAgree(String a, String b, String c, String expected) {
    List<List<Sample>> columns =
        Stream.of(a, b, c).filter(text -> text != null).map(SamplePairingTest::samples).toList();

    assertThat(told(pairing("a", "b", "c").pair(columns, false))).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} with {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m="/"; m="/v" | m="/"             | 11 2-
          m="/"         | m="/"; m="/v"     | 11, no a for m="/v"
          instance="x:1"; m="/"; m="/v" | instance="x:1"; m="/" | 11 22 3-
          p="orders"    | p="reports"       | 1-, no a for p="reports"
          """)
  void absent_standsIn_forSamplesOfTheFirstQuery(String a, String b, String expected) {
    assertThat(told(pairing("a", "b").pair(List.of(samples(a), samples(b)), true)))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m{s="500"}            | m{s="200"}            | 11 22
          rate(m{s=~"5.."}[1m]) | rate(m{s!~"5.."}[1m]) | 11 22
          m{"s"="500"} * n      | m{s!="500"}           | 11 22
          m{s="500"}            | m                     | none, no b for d="x", s="500"
          m{s="500"}            | m{s!=""}              | none, no b for d="x", s="500"
          m{s=~".00"}           | m{s=~".00"}           | none, no b for d="x", s="500"
          m{s="500"}            | m{s="200"             | none, no b for d="x", s="500"
          """)
  void label_thatTheQueriesSelectApart_isNotCompared(String a, String b, String expected) {
    List<List<Sample>> columns =
        List.of(
            samples("s=\"500\",d=\"x\"; s=\"500\",d=\"y\""),
            samples("s=\"200\",d=\"x\"; s=\"200\",d=\"y\""));

    assertThat(told(pairing(a, b).pair(columns, false))).isEqualTo(expected);
  }

  @Property(tries = 3000)
  void rows_ofAnyLabels_areTheCombinationsThatAgree(@ForAll long seed) {
    Random random = new Random(seed);
    // The samples have different numbers, so that none stands for another.
    List<List<Sample>> columns =
        Stream.generate(() -> random(random)).limit(2 + random.nextInt(2)).toList();
    List<List<Sample>> all = List.of(List.of());
    for (List<Sample> samples : columns) {
      all = all.stream().flatMap(row -> samples.stream().map(next -> plus(row, next))).toList();
    }
    List<List<Sample>> expected =
        all.stream().filter(row -> agree(row, columns, "x") && agree(row, columns, "y")).toList();
    boolean isEachInARow =
        IntStream.range(0, columns.size())
            .allMatch(
                i -> expected.stream().map(row -> row.get(i)).toList().containsAll(columns.get(i)));

    Optional<PairedSamples> paired = pairing("a", "b", "c").pair(columns, false);

    assertThat(paired.map(SamplePairingTest::rows).orElse(all))
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(paired.flatMap(rows -> rows.unpaired(NAMES)).orElse(""))
        .matches(isEachInARow ? "" : "no .+ for .+=\".*\"");
  }

  /** The slow and obvious definition of a row. */
  private static boolean agree(List<Sample> row, List<List<Sample>> columns, String label) {
    List<Boolean> isMixed =
        columns.stream()
            .map(all -> all.stream().map(one -> one.labels().value(label).isEmpty()))
            .map(isLacking -> isLacking.distinct().count() == 2)
            .toList();
    boolean hasTotals = isMixed.stream().filter(mixed -> mixed).count() > 1;
    List<String> values = new ArrayList<>();
    for (int i = 0; i < row.size(); i++) {
      String value = row.get(i).labels().value(label);
      if (!value.isEmpty() || (hasTotals && isMixed.get(i))) {
        values.add(value);
      }
    }
    return values.stream().distinct().count() <= 1;
  }

  private static List<Sample> plus(List<Sample> row, Sample next) {
    return Stream.concat(row.stream(), Stream.of(next)).toList();
  }

  private static List<List<Sample>> rows(PairedSamples paired) {
    return paired.rows().stream().map(row -> row.stream().map(Optional::get).toList()).toList();
  }

  private static List<Sample> random(Random random) {
    List<Sample> samples = new ArrayList<>();
    for (int i = 1 + random.nextInt(5); i > 0; i--) {
      Labels labels =
          Labels.of(
              "m",
              "x",
              List.of("a", "b", "c", "").get(random.nextInt(4)),
              "y",
              List.of("a", "b", "").get(random.nextInt(3)));
      samples.add(Sample.of(labels, i));
    }
    return samples;
  }

  @Test
  void rows_ofManySamples_needNoCombinations() {
    List<Sample> many = new ArrayList<>();
    for (int i = 0; i < 50_000; i++) {
      many.add(Sample.of(Labels.of("m", "device", "d" + i), i));
    }

    assertThat(pairing("a", "b", "c").pair(List.of(many, many, many), false).orElseThrow().rows())
        .hasSize(50_000);
  }

  private static SamplePairing pairing(String... queries) {
    return new SamplePairing(
        Stream.of(queries).map(query -> List.of(Query.of(query))).toList(), "instance");
  }

  private static List<Sample> samples(String text) {
    List<Sample> samples = new ArrayList<>();
    for (String labels : text.split("; ", -1)) {
      samples.add(SampleText.parse("m{" + labels + "} " + (samples.size() + 1) + "\n").get(0));
    }
    return samples;
  }

  private static String told(Optional<PairedSamples> paired) {
    if (paired.isEmpty()) {
      return "every combination";
    }
    List<String> rows =
        paired.get().rows().stream().map(SamplePairingTest::digits).sorted().toList();
    return (rows.isEmpty() ? "none" : String.join(" ", rows))
        + paired.get().unpaired(NAMES).map(lack -> ", " + lack).orElse("");
  }

  private static String digits(List<Optional<Sample>> row) {
    return row.stream()
        .map(sample -> sample.map(one -> Integer.toString((int) one.value())).orElse("-"))
        .collect(Collectors.joining());
  }
}
