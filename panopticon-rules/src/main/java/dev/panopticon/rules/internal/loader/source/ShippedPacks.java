package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.rules.internal.resource.Resources;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes the text of the packs that come with Panopticon, wherever it lies and whatever its
 * file is called.
 *
 * <p>That text is tested with the library, and users cannot correct it, so it is spared some
 * warnings. An edited copy and a pack of a team get all of them. Do not let a rating depend on
 * this, because any edit would then change it: ask {@link PackHeader}.
 */
public final class ShippedPacks {
  private static final String ID = "component: ";
  private static final Set<String> NAMES =
      Set.copyOf(
          Resources.text(ShippedPacks.class, "/dev/panopticon/rules/packs.txt").lines().toList());
  private static final WeakCache<Source, Optional<String>> KNOWN = new WeakCache<>();

  private ShippedPacks() {}

  /** Returns whether a place is in the unchanged text of a shipped pack. */
  public static boolean contain(Place place) {
    return nameOf(place.source()).isPresent();
  }

  /** Returns the name of the shipped pack that has this text, such as {@code redis.yaml}. */
  public static Optional<String> nameOf(Source source) {
    return KNOWN.get(source, ShippedPacks::find);
  }

  private static Optional<String> find(Source source) {
    List<String> lines =
        significant(IntStream.rangeClosed(1, source.lineCount()).mapToObj(source::line));
    return lines.stream()
        .filter(line -> line.startsWith(ID))
        .findFirst()
        .map(line -> line.substring(ID.length()) + ".yaml")
        .filter(name -> NAMES.contains(name) && lines.equals(read(name)));
  }

  private static List<String> read(String name) {
    try (InputStream bytes = Packs.open(name).orElseGet(InputStream::nullInputStream)) {
      return significant(
          new String(bytes.readNBytes(FileParser.MAX_BYTES), StandardCharsets.UTF_8).lines());
    } catch (IOException unreadable) {
      return List.of(); // the file then gets all warnings
    }
  }

  private static List<String> significant(Stream<String> lines) {
    return lines
        .map(String::stripTrailing)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .filter(line -> !line.equals(PackHeader.ADAPTABLE + ": true")) // older copies lack it
        .toList();
  }
}
