package dev.panopticon.core.internal.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleText;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompiledQueryTest {
  private static final long NOW = Duration.ofMinutes(4).toMillis();

  static List<Arguments> table() throws IOException {
    String text;
    try (InputStream file = CompiledQueryTest.class.getResourceAsStream("queries.txt")) {
      text = new String(Objects.requireNonNull(file).readAllBytes(), UTF_8);
    }
    List<Arguments> rows = new ArrayList<>();
    SeriesStore store = new SeriesStore();
    for (String line : text.lines().filter(one -> !one.startsWith("#")).toList()) {
      if (line.isEmpty()) {
        store = new SeriesStore();
      } else if (line.startsWith("series ")) {
        String[] words = line.split(" ", 3);
        add(store, words[1], words[2]);
      } else {
        String[] sides = line.split("=>", -1);
        rows.add(Arguments.of(sides[0].strip(), sides[1].strip(), store));
      }
    }
    return rows;
  }

  private static void add(SeriesStore store, String labels, String values) {
    SeriesNotation.addTo(
        store,
        SeriesNotation.labels(labels),
        SeriesNotation.points(values),
        Instant.EPOCH,
        Duration.ofMinutes(1));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("table")
  void query_hasItsResult(String query, String expected, SeriesStore store) {
    Result result = CompiledQuery.of(query).evaluate(store, NOW);

    if (result instanceof Result.Refusal refusal) {
      assertThat(expected).as(refusal.reason()).startsWith(refusal.kind() + " ");
      assertThat(refusal.reason()).contains(expected.split(" ", 2)[1]);
    } else {
      assertThat(print(result)).isEqualTo(expected);
    }
  }

  private static String print(Result result) {
    return ((Result.Vector) result)
        .elements().stream()
            .map(element -> element.labels() + " " + rounded(element.value()))
            .collect(Collectors.joining("; "));
  }

  private static String rounded(double value) {
    return SampleText.number(
        Double.isFinite(value)
            ? BigDecimal.valueOf(value).round(new MathContext(15)).doubleValue()
            : value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "1"})
  void longSum_needsNoDeepStack(String term) {
    SeriesStore store = new SeriesStore();
    add(store, "a", "1");
    String sum = String.join(" + ", Collections.nCopies(50_000, term));

    assertThat(print(CompiledQuery.of(sum).evaluate(store, NOW))).isEqualTo("{} 50000");
  }

  @Test
  void deadline_endsAQueryThatHasBegun() {
    AtomicInteger checks = new AtomicInteger();

    Result result =
        CompiledQuery.of("sum_over_time(vector(1)[1d:1s])")
            .evaluate(new SeriesStore(), NOW, () -> checks.incrementAndGet() > 10);

    assertThat(reason(result)).contains("deadline");
    assertThat(checks).hasValue(11);
  }

  @Test
  void samples_areLimited() {
    SeriesStore store = new SeriesStore();
    add(store, "a", "1x99999");
    long end = Duration.ofMinutes(99_999).toMillis();

    Result result =
        CompiledQuery.of("sum_over_time(count_over_time(a[1y])[1d:1m])").evaluate(store, end);

    assertThat(reason(result)).contains("reads more than 50000000 samples");
  }

  @Test
  void resultsOfSubqueries_areLimited() {
    SeriesStore store = new SeriesStore();
    IntStream.range(0, 100).forEach(i -> add(store, "a{i='%d'}".formatted(i), "1"));

    Result result = CompiledQuery.of("sum_over_time(a[4m:10ms])").evaluate(store, NOW);

    assertThat(reason(result)).contains("more than 2000000 samples in subqueries");
  }

  @Test
  void label_cannotGrowWithoutLimit() {
    SeriesStore store = new SeriesStore();
    add(store, "a{x='1'}", "1");
    String query = "label_join(".repeat(40) + "a" + ", 'x', '', 'x', 'x')".repeat(40);

    assertThat(reason(CompiledQuery.of(query).evaluate(store, NOW))).contains("builds a label");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a{x=~'(.*a){20}b'}", "label_replace(a, 'y', '', 'x', '(.*a){20}b')"})
  void regularExpression_hasABoundedCost(String query) {
    SeriesStore store = new SeriesStore();
    add(store, "a{x='%s'}".formatted("a".repeat(60)), "1");

    assertThat(reason(CompiledQuery.of(query).evaluate(store, NOW))).contains("takes too long");
  }

  private static String reason(Result result) {
    Result.Refusal refusal = (Result.Refusal) result;
    assertThat(refusal.kind()).isEqualTo(Result.Kind.TOO_EXPENSIVE);
    return refusal.reason();
  }
}
