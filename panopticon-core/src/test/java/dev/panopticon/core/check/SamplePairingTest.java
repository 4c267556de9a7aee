package dev.panopticon.core.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplePairingTest {
  private static final Set<String> APART = new HostLabel("instance").ofTargets();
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
          d="1"; m="/"              | d="1"; m="/"; instance="x:1" |       | 11 13 22 23
          d="1"; d="1",m="/"        | d="1"                     |              | 11 21
          d="1"; m="/"; m="/v"      | d="1"; m="/"              |              | 11 22 31, no b for m="/v"
          instance="x:1"; m="/"; m="/v" | instance="x:1"; m="/" |              | 11 22 31, no b for m="/v"
          instance="x:1"; m="/"     | instance="x:1"; m="/"; m="/v" |          | 11 13 22, no a for m="/v"
          instance="x:1"            | cpu="0"; m="/"            | cpu="0"; m="/" | 111 122
          s="up"; s="down"          | s="in"; s="out"           |              | every combination
          s="up"                    | s="in"                    |              | every combination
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

    assertThat(told(SamplePairing.of(columns, APART, false))).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} with {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          m="/"; m="/v" | m="/"             | 11 2-
          m="/"         | m="/"; m="/v"     | 11, no a for m="/v"
          instance="x:1"; m="/"; m="/v" | instance="x:1"; m="/" | 11 22 3- 31
          s="up"        | s="in"; s="out"   | every combination
          """)
  void absent_standsIn_forSamplesOfTheFirstQuery(String a, String b, String expected) {
    assertThat(told(SamplePairing.of(List.of(samples(a), samples(b)), APART, true)))
        .isEqualTo(expected);
  }

  @Property(tries = 3000)
  void samples_ofAnyLabels_areInARowOrNamed(@ForAll long seed) {
    Random random = new Random(seed);
    List<List<Sample>> columns =
        Stream.generate(() -> random(random)).limit(2 + random.nextInt(2)).toList();

    SamplePairing.of(columns, APART, random.nextBoolean())
        .ifPresent(
            pairing -> {
              for (int column = 0; column < columns.size(); column++) {
                for (int i = 0; i < columns.get(column).size(); i++) {
                  boolean isNamed =
                      pairing.unpaired().contains(new SamplePairing.Unpaired(column, i));
                  assertThat(isNamed || isInARow(pairing, columns, column, i)).isTrue();
                }
              }
              assertThat(pairing.unpaired())
                  .allSatisfy(
                      lone ->
                          assertThat(pairing.problem(lone, NAMES)).matches("no .+ for .+=\".+\""));
            });
  }

  @Property(tries = 3000)
  void rows_ofAnyLabels_areTheCombinationsThatBelongTogether(@ForAll long seed) {
    Random random = new Random(seed);
    List<List<Sample>> columns =
        Stream.generate(() -> random(random)).limit(2 + random.nextInt(2)).toList();
    // The samples have different numbers, so that none stands for another.
    List<int[]> expected = List.of(new int[0]);
    for (List<Sample> samples : columns) {
      expected =
          expected.stream()
              .flatMap(row -> IntStream.range(0, samples.size()).mapToObj(i -> plus(row, i)))
              .filter(row -> lastBelongsToOthers(columns, row))
              .toList();
    }

    Optional<SamplePairing> pairing = SamplePairing.of(columns, APART, false);

    if (pairing.isPresent()) {
      assertThat(pairing.get().rows()).containsExactlyInAnyOrderElementsOf(expected);
    } else {
      int all = columns.stream().mapToInt(List::size).reduce(1, Math::multiplyExact);
      assertThat(expected.size()).isIn(0, all);
    }
  }

  private static int[] plus(int[] row, int pick) {
    return IntStream.concat(IntStream.of(row), IntStream.of(pick)).toArray();
  }

  /** The slow and obvious definition of a row. */
  private static boolean lastBelongsToOthers(List<List<Sample>> columns, int[] row) {
    List<String> shared =
        Stream.of("x", "y")
            .filter(name -> columns.stream().filter(samples -> have(samples, name)).count() > 1)
            .toList();
    List<List<Labels>> labels =
        columns.stream()
            .map(samples -> samples.stream().map(one -> one.labels().only(shared)).toList())
            .toList();
    int last = row.length - 1;
    Labels added = labels.get(last).get(row[last]);
    for (int earlier = 0; earlier < last; earlier++) {
      Labels other = labels.get(earlier).get(row[earlier]);
      boolean agree = added.only(other.asMap().keySet()).equals(other.only(added.asMap().keySet()));
      boolean haveExactPartners =
          labels.get(earlier).contains(added) && labels.get(last).contains(other);
      if (!agree || (haveExactPartners && !added.equals(other))) {
        return false;
      }
    }
    return true;
  }

  private static boolean have(List<Sample> samples, String label) {
    return samples.stream().anyMatch(sample -> !sample.labels().value(label).isEmpty());
  }

  /** Equal samples of a further query stand for each other. */
  private static boolean isInARow(
      SamplePairing pairing, List<List<Sample>> columns, int column, int sample) {
    List<Sample> samples = columns.get(column);
    return pairing.rows().stream()
        .map(row -> row[column])
        .anyMatch(
            pick ->
                pick == sample
                    || (column > 0
                        && pick != SamplePairing.ABSENT
                        && samples.get(pick).equals(samples.get(sample))));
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

    SamplePairing pairing =
        Assertions.assertTimeoutPreemptively(
            Duration.ofSeconds(20),
            () -> SamplePairing.of(List.of(many, many, many), APART, false).orElseThrow());

    assertThat(pairing.rows()).hasSize(50_000);
  }

  private static List<Sample> samples(String text) {
    List<Sample> samples = new ArrayList<>();
    for (String labels : text.split("; ")) {
      samples.add(SampleText.parse("m{" + labels + "} " + (samples.size() + 1) + "\n").get(0));
    }
    return samples;
  }

  private static String told(Optional<SamplePairing> pairing) {
    return pairing
        .map(
            pairs ->
                Stream.concat(
                        Stream.of(
                            pairs.rows().stream()
                                .map(SamplePairingTest::digits)
                                .sorted()
                                .collect(Collectors.joining(" "))),
                        pairs.unpaired().stream().map(lone -> pairs.problem(lone, NAMES)))
                    .distinct()
                    .collect(Collectors.joining(", ")))
        .orElse("every combination");
  }

  private static String digits(int[] row) {
    StringBuilder digits = new StringBuilder();
    for (int pick : row) {
      digits.append(pick == SamplePairing.ABSENT ? "-" : Integer.toString(pick + 1));
    }
    return digits.toString();
  }
}
