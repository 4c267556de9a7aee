package dev.panopticon.samples.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Programs;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs Helm, and the programs that check its output. */
final class Helm {
  private Helm() {}

  static YamlTree render(String... settings) throws Exception {
    Stream<String> fixed =
        Stream.of("template", "status-page", "chart", "--namespace=monitoring", "--set=image=x");
    return YamlTree.byKind(
        run(helm(), Stream.concat(fixed, Stream.of(settings)).toArray(String[]::new)));
  }

  static YamlTree pod(YamlTree chart) {
    return chart.below("StatefulSet", "spec", "template", "spec");
  }

  static String arguments(YamlTree chart) {
    return pod(chart).at("containers", 0, "args").toString();
  }

  static Path helm() {
    return Programs.requireOfConda("helm", "kubernetes-helm");
  }

  static Process start(Path program, String... arguments) throws Exception {
    return new ProcessBuilder(
            Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList())
        .redirectErrorStream(true)
        .start();
  }

  static String run(Path program, String... arguments) throws Exception {
    Process process = start(program, arguments);
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
