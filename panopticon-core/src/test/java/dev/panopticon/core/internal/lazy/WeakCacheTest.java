package dev.panopticon.core.internal.lazy;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Test;

class WeakCacheTest {
  private final WeakCache<List<String>, String> cache = new WeakCache<>();

  @Test
  void get_equalKey_reusesTheValue() {
    List<String> first = List.of("a");

    assertThat(cache.get(first, key -> "first")).isEqualTo("first");
    assertThat(cache.get(List.of("a"), key -> "second")).isEqualTo("first");
    assertThat(cache.get(List.of("b"), key -> "third")).isEqualTo("third");
    Reference.reachabilityFence(first);
  }

  @Test
  void get_keyNoLongerInUse_computesAgain() {
    Reference<?> forgotten = add("a");
    System.gc();

    assertThat(forgotten.get()).isNull();
    assertThat(cache.get(List.of("a"), key -> "second")).isEqualTo("second");
  }

  private Reference<?> add(String name) {
    List<String> key = List.of(name);
    assertThat(cache.get(key, same -> "first")).isEqualTo("first");
    return new WeakReference<>(key);
  }
}
