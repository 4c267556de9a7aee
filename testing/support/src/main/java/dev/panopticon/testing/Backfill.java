package dev.panopticon.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes samples of the past into the folder of a Prometheus that has not started yet. */
public final class Backfill {
  private Backfill() {}

  /** Writes lines in the OpenMetrics format, without {@code # EOF}, to {@code data} in a folder. */
  public static void write(List<String> samples, Path folder)
      throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>(samples);
    lines.add("# EOF");
    Path file = Files.write(folder.resolve("samples.txt"), lines);
    Process promtool =
        new ProcessBuilder(
                Programs.require("promtool", "prometheus").toString(),
                "tsdb",
                "create-blocks-from",
                "openmetrics",
                file.toString(),
                folder.resolve("data").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("promtool.log").toFile())
            .start();
    assertThat(promtool.waitFor()).as(Files.readString(folder.resolve("promtool.log"))).isZero();
  }
}
