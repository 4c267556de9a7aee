package dev.panopticon.prometheus.access;

import dev.panopticon.core.internal.text.Text;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Suggests a known key for one that is mistyped, incomplete or from another tool. */
final class NearestName {
  private static final int MAX_LENGTH = 50;

  /** A shorter string would be a substring of too many keys. */
  private static final int MIN_PART_LENGTH = 3;

  /** Words of other clients, and what they are called here. */
  private static final Map<String, String> OTHER_WORDS =
      Map.of(
          "auth", "basic_auth",
          "bearer", "authorization",
          "passwd", "password",
          "targets", "servers",
          "timeout", "deadline",
          "token", "credentials",
          "token_file", "credentials_file",
          "url", "servers",
          "urls", "servers");

  private NearestName() {}

  /**
   * Returns the known key that was probably meant, if one is close enough. Callers may show the
   * wrong key only in that case, because any other string may be a secret.
   */
  static Optional<String> of(String wrong, Collection<String> known) {
    if (wrong.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    Stream<String> mistyped =
        known.stream()
            .filter(name -> Text.editDistance(wrong, name) <= Math.max(1, name.length() / 3));
    Stream<String> begun =
        known.stream().filter(name -> wrong.length() >= MIN_PART_LENGTH && name.contains(wrong));
    Comparator<String> nearest = Comparator.comparingInt(name -> Text.editDistance(wrong, name));
    return Optional.ofNullable(OTHER_WORDS.get(wrong))
        .filter(known::contains)
        .or(() -> mistyped.min(nearest))
        .or(() -> begun.min(nearest));
  }
}
