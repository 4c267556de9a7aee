package dev.panopticon.samples.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The unpacked archive, and an empty folder in which it runs as it does in the image. */
final class Installation implements AutoCloseable {
  static final String SHORT_RUN = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  final Map<String, String> environment = new HashMap<>();
  final Path data;

  private final Path log;
  private Process process;

  Installation(Path folder) throws IOException, InterruptedException {
    String tar = Programs.require("tar").toString();
    assertThat(
            new ProcessBuilder(tar, "-xzf", "target/panopticon.tar.gz", "-C", folder.toString())
                .start()
                .waitFor())
        .isZero();
    data = Files.createDirectory(folder.resolve("shop"));
    log = folder.resolve("panopticon.log");
    environment.put("PATH", folder.resolve("panopticon") + ":" + System.getenv("PATH"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_TOOL_OPTIONS", SHORT_RUN);
  }

  /** Ends the last command, and starts another one in a shell. */
  void start(String command) throws IOException {
    close();
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command)
            .directory(data.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    shell.environment().putAll(environment);
    process = shell.start();
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /** Waits until the output has a match of a pattern, and returns it. */
  String await(String pattern) throws IOException {
    Polling.await().untilAsserted(() -> assertThat(log()).containsPattern(pattern));
    return Pattern.compile(pattern).matcher(log()).results().findFirst().orElseThrow().group();
  }

  @Override
  public void close() {
    if (process != null) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
