package dev.panopticon.core.internal.lazy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecentCacheTest {
  @ParameterizedTest
  @CsvSource({
    "ab cd ab cd, ab cd",
    "ab cd e ab e, ab cd e ab",
    "longer longer ab longer, longer ab longer"
  })
  void get_withRoomForFourCharacters_computesOnlyWhatItHasDropped(String asked, String expected) {
    RecentCache<Integer> cache = new RecentCache<>(4);
    List<String> computed = new ArrayList<>();

    for (String text : asked.split(" ", -1)) {
      int length =
          cache.get(
              text,
              key -> {
                computed.add(key);
                return key.length();
              });
      assertThat(length).isEqualTo(text.length());
    }

    assertThat(String.join(" ", computed)).isEqualTo(expected);
  }
}
