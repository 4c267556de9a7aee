package dev.panopticon.prometheus.adapt;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a source need not send again in each round. */
class SparedQueriesTest {
  private static final Query EITHER = Query.of("rate(a[1m]) or rate(b[1m])");

  private final Set<String> metrics = new HashSet<>(Set.of("a"));
  private final List<String> sent = new ArrayList<>();
  private final UnusedAlternatives alternatives = new UnusedAlternatives();
  private boolean isDown;

  /** Answers with a sample for each metric that a query names and the server has. */
  private Map<Query, Answer> send(Set<Query> queries) {
    queries.stream()
        .map(Query::text)
        .filter(text -> !text.contains("\"metric\""))
        .forEach(sent::add);
    return queries.stream().collect(toMap(Function.identity(), this::answer));
  }

  private Answer answer(Query query) {
    return isDown
        ? Answer.failed("down")
        : Answer.of(
            metrics.stream()
                .filter(metric -> query.text().contains("(" + metric + "["))
                .flatMap(metric -> SampleText.parse("n{metric=\"" + metric + "\"} 1").stream())
                .toList());
  }

  private Answer round(Query query) {
    sent.clear();
    return alternatives
        .around(this::send)
        .apply(Set.of(query))
        .getOrDefault(query, Answer.failed("lost"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum(rate(b[1m])) or sum by (x) (rate(a[1m]) or rate(c[1m])) | sum by (x) (rate(a[1m]))
          label_replace(increase(a[30m]) or increase(b[30m]), "x", "", "x", "") | label_replace(increase(a[30m]), "x", "", "x", "")
          rate(b[1m]) or rate(c[1m]) |
          rate(a[1m]) or rate(b[1h]) | rate(a[1m]) or rate(b[1h])
          rate(a[1m]) or rate(b[1m] offset 1h) | rate(a[1m]) or rate(b[1m] offset 1h)
          rate(a[1m]) or absent_over_time(b[1m]) | rate(a[1m]) or absent_over_time(b[1m])
          rate(a[1m]) or on (x) rate(b[1m]) | rate(a[1m]) or on (x) rate(b[1m])
          """)
  void alternatives_inLaterRounds_areThoseThatTheServerHas(String written, String expected) {
    Query query = Query.of(written);
    for (int i = 0; i < 3; i++) {
      assertThat(round(query)).isEqualTo(answer(query));
    }

    assertThat(sent).isEqualTo(expected == null ? List.of() : List.of(expected));
  }

  @Test
  void alternative_thatAppears_isReadInTheSameRound_andAFailureIsNoEmptyAnswer() {
    Query absent = Query.of("rate(b[1m]) or rate(c[1m])");
    for (int i = 0; i < 3; i++) {
      assertThat(round(EITHER)).isEqualTo(answer(EITHER));
    }
    isDown = true;
    assertThat(round(absent)).isEqualTo(Answer.failed("down"));

    isDown = false;
    metrics.add("b");
    assertThat(round(EITHER)).isEqualTo(answer(EITHER));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          last_over_time(a[1d]) | last_over_time(a{job!="cart"}[1d])
          last_over_time(a[1d]) or label_replace(last_over_time(b[1d]), "job", "$1", "app", "(.+)") | last_over_time(a{job!="cart"}[1d]) or label_replace(last_over_time(b{app!="cart"}[1d]), "job", "$1", "app", "(.+)")
          """)
  void names_ofADay_areOnlySearchedIfTheyAreNotCurrent(String written, String expected) {
    assertThat(listNames(written, List.of("cart"))).containsExactly("cart", "gone");
    assertThat(sent).last().isEqualTo("group by (job) (" + expected + ")");
  }

  @Test
  void names_thatAreComputed_areSearchedAsWritten() {
    String written = "label_replace(last_over_time(a[1d]), \"job\", \"$1\", \"job\", \"(.).*\")";

    assertThat(listNames(written, List.of("cart"))).containsExactly("gone");
    assertThat(sent).containsExactly("group by (job) (" + written + ")");
  }

  @Test
  void names_thatAreThousands_fitIntoAQuery() {
    List<String> names = IntStream.range(0, 3000).mapToObj(i -> "service-" + i).toList();

    assertThat(listNames("last_over_time(a[1d])", names)).hasSize(3001);
    assertThat(sent.get(1)).hasSizeBetween(10_000, 16_000);
  }

  @ParameterizedTest
  @CsvSource({
    "a b[1d], b[1d] a, 90, true",
    "a, a b[1d], 0, true",
    "a, a, 91, false",
    "a b[1d], a c[1d], 0, false"
  })
  void fetch_isARound_onlyIfItRepeatsARecentOne(
      String first, String second, int seconds, boolean isRound) {
    FetchMemory memory = new FetchMemory(() -> Instant.EPOCH);

    assertThat(memory.noteRound(List.of(queries(first)), Instant.EPOCH)).isFalse();
    assertThat(memory.noteRound(List.of(queries(second)), Instant.ofEpochSecond(seconds)))
        .isEqualTo(isRound);
  }

  private static List<Query> queries(String texts) {
    return Stream.of(texts.split(" ", -1)).map(Query::of).toList();
  }

  private List<String> listNames(String series, List<String> current) {
    Query listing = Query.of("group by (job) (" + series + ")");
    Function<Query, Answer> server =
        query -> {
          sent.add(query.text());
          List<String> jobs = query.text().contains("[1d]") ? List.of("gone") : current;
          return Answer.of(
              jobs.stream().map(job -> new Sample(Labels.none().with("job", job), 1, 0)).toList());
        };
    Answer answer =
        new VanishedNames(
                queries -> queries.stream().collect(toMap(Function.identity(), server)),
                new ListedNames())
            .apply(Set.of(listing))
            .get(listing);
    return ((Answer.Samples) answer)
        .samples().stream().map(one -> one.labels().value("job")).toList();
  }

  @ParameterizedTest
  @CsvSource({"5, false, 1", "11, false, 2", "5, true, 1"})
  void names_thatWereJustListed_areCountedOnceWithoutTheServer(
      int second, boolean isLost, int counts) {
    ListedNames names = new ListedNames();
    Query listing = Query.of("group by (metric) (rate(a[1m]))");
    Query count =
        Query.of("label_replace(count(" + listing + "), \"family\", \"apps\", \"\", \"\")");
    assertThat(names.around(this::send, Instant.EPOCH).apply(Set.of(listing))).hasSize(1);
    isDown = isLost;

    for (int i = 0; i < 2; i++) {
      Answer answer =
          names
              .around(this::send, Instant.ofEpochSecond(second))
              .apply(Set.of(count, EITHER))
              .get(count);
      assertThat(answer instanceof Answer.Samples all && all.samples().get(0).value() == 1)
          .isEqualTo(!isLost);
    }

    assertThat(sent).filteredOn(count.text()::equals).hasSize(counts);
  }
}
