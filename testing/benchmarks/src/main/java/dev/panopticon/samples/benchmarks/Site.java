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
record Site(int hosts) {
  /** Writes its cluster file into a folder. The original has 50 hosts. */
  Path write(Path folder) throws IOException {
    return Files.writeString(
        folder.resolve("site.yaml"), read("cluster.yaml").replace(": 50\n", ": " + hosts + "\n"));
  }

  /** Returns the samples that its rules query, without times. */
  List<String> samples() throws IOException {
    return read("samples.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .flatMap(this::expand)
        .sorted()
        .toList();
  }

  /** Repeats a line for each value of each placeholder. */
  private Stream<String> expand(String line) {
    Map<String, Integer> sizes = Map.of("<host>", hosts, "<disk>", 4, "<server>", 3, "<pair>", 2);
    for (Map.Entry<String, Integer> size : sizes.entrySet()) {
      if (line.contains(size.getKey())) {
        return IntStream.range(0, size.getValue())
            .mapToObj(value -> line.replace(size.getKey(), Integer.toString(value)))
            .flatMap(this::expand);
      }
    }
    return Stream.of(line);
  }

  static String read(String name) throws IOException {
    try (InputStream in = Site.class.getResourceAsStream("/site/" + name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }
}
