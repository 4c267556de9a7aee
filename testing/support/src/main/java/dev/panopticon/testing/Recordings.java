package dev.panopticon.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The recorded game days, which are packed blocks of a Prometheus. */
public final class Recordings {
  /** Without this flag, Prometheus would delete a recording because of its age. */
  public static final String RETENTION = "--storage.tsdb.retention.time=100y";

  private Recordings() {}

  /** Unpacks a recording as the data of a server that runs in the given folder. */
  public static void unpack(Path recording, Path folder) throws IOException, InterruptedException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Process tar =
        new ProcessBuilder(
                Programs.require("tar").toString(),
                "--use-compress-program=" + Programs.require("xz", "xz-utils"),
                "-xf",
                recording.toString(),
                "-C",
                data.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (tar.waitFor() != 0) {
      throw new IOException("cannot unpack %s: %s".formatted(recording, output));
    }
  }
}
