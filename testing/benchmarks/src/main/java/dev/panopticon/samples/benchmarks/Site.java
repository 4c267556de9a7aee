package dev.panopticon.samples.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A healthy Kubernetes site that is rated by ten common packs. */
final class Site {
  /** The number of values of each placeholder in the file of samples. */
  private static final Map<String, Integer> SIZES =
      Map.of("<host>", 50, "<disk>", 4, "<server>", 3, "<pair>", 2);

  private Site() {}

  /** Writes its cluster file into a folder. */
  static Path write(Path folder) throws IOException {
    return Files.writeString(folder.resolve("site.yaml"), read("cluster.yaml"));
  }

  /** Returns the samples that its rules query, without times. */
  static List<String> samples() throws IOException {
    return read("samples.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .flatMap(Site::expand)
        .sorted()
        .toList();
  }

  private static Stream<String> expand(String line) {
    for (Map.Entry<String, Integer> size : SIZES.entrySet()) {
      if (line.contains(size.getKey())) {
        return IntStream.range(0, size.getValue())
            .mapToObj(value -> line.replace(size.getKey(), Integer.toString(value)))
            .flatMap(Site::expand);
      }
    }
    return Stream.of(line);
  }

  private static String read(String name) throws IOException {
    try (InputStream in = Site.class.getResourceAsStream("/site/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }
}
