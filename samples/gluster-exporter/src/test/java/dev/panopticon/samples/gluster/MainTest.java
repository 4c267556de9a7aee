package dev.panopticon.samples.gluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class MainTest {
  private final StringWriter err = new StringWriter();

  private int run(String arguments) {
    return Main.commandLine().setErr(new PrintWriter(err, true)).execute(arguments.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --port 70000 | --port must be between 0 and 65535, was 70000
          --interval 0 | --interval must be between 1 and 86400, was 0
          --timeout -1 | --timeout must be between 1 and 86400, was -1
          --mount /mnt | Invalid value for option '--mount' (VOLUME:PATH): '/mnt' is not a volume and an absolute path, such as data:/mnt/data
          """)
  void argument_thatIsWrong_isRefused(String arguments, String message) {
    assertThat(run(arguments)).isEqualTo(2);
    assertThat(err.toString().lines()).first().isEqualTo(message);
  }

  @Test
  void port_thatIsTaken_isReported() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      assertThat(run("--port " + taken.getLocalPort())).isEqualTo(1);
      assertThat(err.toString().strip())
          .matches("cannot listen on 127.0.0.1, port \\d+: .*; choose another --address or --port");
    }
  }

  @Test
  void docs_nameEveryOptionAndMetric() throws IOException {
    String page = Files.readString(Path.of("README.md"));
    Main.commandLine().getCommandSpec().options().stream()
        .filter(option -> !option.usageHelp())
        .forEach(option -> assertThat(page).contains("| `" + option.longestName()));
    for (Metric metric : Metric.values()) {
      assertThat(page).contains("| `gluster_" + metric.name().toLowerCase(Locale.ROOT) + "`");
    }
  }
}
