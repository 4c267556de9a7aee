package dev.panopticon.rules.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search of the past for names that have vanished. */
class LookupTest {
  private static String search(String written, Stream<String> current) {
    return new Lookup(Query.of(written), List.of("job"), Duration.ofDays(1), Duration.ofMinutes(5))
        .pastWithout(current.map(List::of).toList())
        .text();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a | last_over_time(a{job!="cart"}[1d])
          a or label_replace(b, "job", "$1", "app", "(.+)") | last_over_time(a{job!="cart"}[1d]) or label_replace(last_over_time(b{app!="cart"}[1d]), "job", "$1", "app", "(.+)")
          label_replace(a, "job", "$1", "job", "(.).*") | label_replace(last_over_time(a[1d]), "job", "$1", "job", "(.).*")
          """)
  void currentNames_areLeftOut_unlessTheyAreComputed(String written, String expected) {
    assertThat(search(written, Stream.of("cart"))).isEqualTo("group by (job) (" + expected + ")");
  }

  @Test
  void names_thatAreThousands_fitIntoAQuery() {
    assertThat(search("a", IntStream.range(0, 30_000).mapToObj(i -> "service-" + i)))
        .hasSizeBetween(10_000, 16_000);
  }
}
