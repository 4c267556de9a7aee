package dev.panopticon.rules.internal.promql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherJobsTest {
  @ParameterizedTest
  @CsvSource({
    "0, svc, 0123456789",
    "1, svc, 0123456789",
    "1000, production/payments-and-billing-service-, 0123456789",
    "500, '', ab",
    "500, '', a.-]\\\"|^$",
    "500, склад, aя語Ａ😀"
  })
  void than_anyNames_selectsEachOtherJobOnce(int count, String prefix, String alphabet) {
    Random random = new Random(Long.getLong("seed", 1));
    int[] letters = alphabet.codePoints().toArray();
    List<String> names =
        Stream.generate(() -> random.ints(1 + random.nextInt(12), 0, letters.length))
            .map(indexes -> indexes.map(i -> letters[i]).toArray())
            .map(word -> prefix + new String(word, 0, word.length))
            .distinct()
            .limit(count + 100L)
            .toList();

    List<String> parts = OtherJobs.than(names.subList(0, count));

    assertThat(parts).allMatch(part -> part.getBytes(UTF_8).length < 2000);
    List<Selector> selectors = parts.stream().map(one -> Selector.parse("{" + one + "}")).toList();
    for (int i = 0; i < names.size(); i++) {
      Labels series = Labels.of("up", "job", names.get(i));
      assertThat(selectors).filteredOn(one -> one.matches(series)).hasSize(i < count ? 0 : 1);
    }
  }
}
