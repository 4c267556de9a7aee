package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Teams read and override the conditions of packs, so these must stay short. */
class ShortConditionsTest {
  private static final int MAX_LENGTH = 120;
  private static final Set<String> CONDITIONS =
      Set.of("value", "valid", "idle", "healthy", "warning", "expect", "undercount");

  @Test
  void conditions_ofAllPacks_haveAtMost120Characters() {
    List<String> tooLong = new ArrayList<>();
    Pack.files().forEach(pack -> collect(pack.toString(), pack.keys(), tooLong));

    // No shorter condition gives the same ratings with the released names. Do not add to this list.
    assertThat(tooLong)
        .containsExactlyInAnyOrder(
            "elasticsearch.yaml checks disk healthy: 134",
            "mongodb.yaml checks one-primary warning: 168",
            "postgres-exporter.yaml checks one-primary warning: 141",
            "weave-net.yaml checks connections warning: 131");
  }

  private static void collect(String path, Map<?, ?> keys, List<String> tooLong) {
    keys.forEach((key, value) -> {
      if (value instanceof Map<?, ?> inner && !key.equals("queries")) {
        collect(path + " " + key, inner, tooLong);
      } else if (value instanceof String text
          && CONDITIONS.contains(key.toString())
          && text.length() > MAX_LENGTH) {
        tooLong.add("%s %s: %d".formatted(path, key, text.length()));
      }
    });
  }
}
