package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.TextDecoder;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The kind of a rule file, by its top-level keys. */
public enum RuleFileKind {
  /** A cluster file. */
  CLUSTER("cluster", "include components override host-label"),
  /** A component file. */
  COMPONENT("component", "checks depends-on jobs members roles"),
  /** A file of tests. */
  TESTS("panopticon-tests", ""),
  /** Any other YAML map, or a client file. */
  OTHER("", ""),
  /** A file that is not a YAML map. */
  UNREADABLE("", "");

  private static final int MAX_BYTES = 1 << 20;
  private static final String FORMAT = "panopticon";
  private static final Pattern KEY = Pattern.compile("(?m)^[\"']?([a-z-]+)[\"']?[ \\t]*:");

  private final String id;
  private final String ownKeys;

  RuleFileKind(String id, String ownKeys) {
    this.id = id;
    this.ownKeys = ownKeys;
  }

  /** Returns the kind of a file; a mistyped key, or a mistake further down, changes nothing. */
  public static RuleFileKind of(Path file) {
    if (Files.isRegularFile(file)) {
      String text = begin(file);
      if (ClientFiles.mayBeOne(file.toString(), text)) {
        return OTHER;
      }
      // Files of tests are large, so they are not parsed only for their kind.
      Set<String> keys = lineBegins(text);
      if (keys.contains(TESTS.id) && of(keys).equals(Optional.of(TESTS))) {
        return TESTS;
      }
    }
    return keys(file)
        .map(RuleFileKind::ofKeys)
        .orElseGet(() -> of(lineBegins(begin(file))).orElse(UNREADABLE));
  }

  /** Returns whether a cluster file lacks an id, so that it can only be extended by another. */
  public static boolean isOnlyBase(Path file) {
    return keys(file)
        .filter(keys -> !keys.contains(CLUSTER.id) && !keys.contains("extends"))
        .isPresent();
  }

  /** Returns the key that such a file begins with. */
  public String id() {
    return id;
  }

  private static Optional<Set<String>> keys(Path file) {
    try {
      return new SourceFiles(file, new Problems()).open(file).map(map -> map.keys());
    } catch (Problems.Ended limitExceeded) {
      return Optional.empty();
    }
  }

  /** Returns the kind of a file that has these keys at its top. */
  public static RuleFileKind ofKeys(Set<String> keys) {
    return of(keys).orElse(OTHER);
  }

  private static Optional<RuleFileKind> of(Set<String> keys) {
    List<RuleFileKind> known = List.of(CLUSTER, COMPONENT, TESTS);
    return known.stream()
        .filter(kind -> keys.contains(kind.id))
        .findFirst()
        .or(() -> known.stream().filter(kind -> kind.hasOwnKeyIn(keys)).findFirst())
        .or(() -> known.stream().filter(kind -> kind.isNearlyIn(keys)).findFirst())
        .or(() -> Optional.of(CLUSTER).filter(kind -> keys.containsAll(Set.of(FORMAT, "extends"))));
  }

  private boolean isNearlyIn(Set<String> keys) {
    return keys.stream().anyMatch(key -> Suggestion.nearest(key, List.of(id)).isPresent());
  }

  private boolean hasOwnKeyIn(Set<String> keys) {
    return keys.contains(FORMAT) && List.of(ownKeys.split(" ")).stream().anyMatch(keys::contains);
  }

  /** Returns the keys at the start of lines; more is not certain in a file with a YAML error. */
  private static Set<String> lineBegins(String text) {
    return KEY.matcher(text).results().map(key -> key.group(1)).collect(Collectors.toSet());
  }

  /** Returns the first MiB of a file, or nothing where it cannot be read. */
  public static String begin(Path file) {
    try (InputStream stream = Files.newInputStream(file)) {
      byte[] bytes = stream.readNBytes(MAX_BYTES);
      try {
        return TextDecoder.decode(bytes);
      } catch (NotTextException codePage) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
      }
    } catch (IOException unreadable) {
      return "";
    }
  }
}
