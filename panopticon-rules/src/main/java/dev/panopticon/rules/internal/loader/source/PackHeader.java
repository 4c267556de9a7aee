package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;

/**
 * The keys that describe a component file itself. They apply to the values in that file wherever
 * those are merged, and never to those of an override or of a file that extends it.
 *
 * <p>In an adaptable file, runbooks get the namespace of a pod, the checks {@code up} and {@code
 * restarts} of a workload without users wait as long as its pods, a proxy's limits by backend give
 * way to those of a service, and queries over hours run in the background.
 *
 * @param id its {@code component}; empty in any other source
 * @param isAdaptable whether its values are defaults that may be adapted to a site
 * @param neededMetrics the metrics that a running system always has
 * @param transientMetrics the metrics whose series may rightly end; empty if the file does not say
 */
public record PackHeader(
    String id,
    boolean isAdaptable,
    Set<String> neededMetrics,
    Optional<Set<String>> transientMetrics) {

  /** The key with which a file declares that its values are defaults. */
  public static final String ADAPTABLE = "adaptable";

  private static final PackHeader NONE =
      new PackHeader("", /* isAdaptable= */ false, Set.of(), Optional.empty());
  private static final WeakCache<Source, PackHeader> OF_FILES = new WeakCache<>();

  /** Returns the header of the file that has a place. */
  public static PackHeader at(Place place) {
    return OF_FILES.get(place.source(), unparsed -> NONE);
  }

  /** Returns whether a place is in a file with {@code adaptable: true}. */
  public static boolean isDefault(Place place) {
    return at(place).isAdaptable();
  }

  /** Keeps the header of a file that has just been parsed, for as long as its source is in use. */
  static void remember(Mapping file) {
    String id = file.text("component");
    if (!id.isEmpty()) {
      OF_FILES.get(
          file.place().source(),
          source ->
              new PackHeader(
                  id,
                  file.has(ADAPTABLE)
                      ? file.text(ADAPTABLE).equals("true")
                      : isOlderThanKey(id, source),
                  metrics(file, "metrics").orElse(Set.of()),
                  metrics(file, "transient")));
    }
  }

  private static Optional<Set<String>> metrics(Mapping file, String key) {
    return file.section("needs")
        .get(key)
        .map(list ->
            list.scalars()
                .map(name -> name.text().strip())
                .collect(Collectors.toUnmodifiableSet()));
  }

  /** A pack that was copied from the last release without the key must still be rated alike. */
  private static boolean isOlderThanKey(String id, Source source) {
    return PackHistory.of(id).filter(pack -> pack.checksum().equals(checksum(source))).isPresent();
  }

  private static String checksum(Source source) {
    CRC32 sum = new CRC32();
    IntStream.rangeClosed(1, source.lineCount())
        .mapToObj(number -> source.line(number).stripTrailing())
        .filter(line -> !line.startsWith("#") && !line.startsWith("title: "))
        .forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
    return Long.toHexString(sum.getValue());
  }
}
