package dev.panopticon.samples.cli;

import dev.panopticon.samples.cli.output.ResultStream;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the most common commands, so that the build can archive the classes that they load: {@code
 * java -XX:ArchiveClassesAtExit=panopticon.jsa -cp panopticon.jar ...ArchiveTraining}, from the
 * root of the repository.
 *
 * <p>Every command here makes the build longer. The others share most of their classes with these.
 */
final class ArchiveTraining {
  private static final String RULES = "rules/swarm-cluster.yaml";
  private static final String SAMPLES = "samples/lab/leader-lost";

  /** A typical file from {@code init}: packs, a family, and checks of requests. */
  private static final String SERVICES =
      """
      panopticon: 1
      cluster: shop
      may-be-down: up == 0 unless up offset 5m
      components:
        services:
          extends: [classpath:spring-services.yaml, classpath:jvm-service.yaml]
          with: { service_job: "${name}", service_instances: 1 }
          voters: { at-least: service_instances }
      """;

  private ArchiveTraining() {}

  /**
   * Runs all commands in turn.
   *
   * @throws IllegalStateException if a command ends with an unexpected exit code
   */
  public static void main(String... args) {
    WarmUp.start();
    run(ExitCode.HEALTHY, "--version");
    run(ExitCode.CRITICAL, "status", RULES, "--samples", SAMPLES);
    run(ExitCode.CRITICAL, "status", RULES, "--samples", SAMPLES, "--format", "json");
    run(ExitCode.CRITICAL, "status", RULES, "--samples", SAMPLES, "--format", "nagios");
    run(ExitCode.CRITICAL, "whatif", RULES, "--samples", SAMPLES, "--without", "node3");
    run(ExitCode.HEALTHY, "check", "rules/etcd.yaml");
    queryServer();
  }

  /** A query over HTTP loads about 1,200 more classes than reading saved samples. */
  private static void queryServer() {
    try (TrainingServer server = new TrainingServer()) {
      run(ExitCode.CRITICAL, "status", RULES, "--prometheus", server.url(), "--deadline", "5m");
      rateServices(server.url());
    } catch (IOException noNetwork) {
      return; // some build sandboxes forbid listening; a smaller archive still works
    }
  }

  private static void rateServices(String url) throws IOException {
    Path folder = Files.createTempDirectory("panopticon");
    Path rules = Files.writeString(folder.resolve("cluster.yaml"), SERVICES);
    Path client = Files.writeString(folder.resolve("client.yaml"), "servers: ['" + url + "']");
    try {
      run(
          ExitCode.CRITICAL,
          "status",
          rules.toString(),
          "--client",
          client.toString(),
          "--deadline",
          "5m");
    } finally {
      for (Path path : List.of(rules, client, folder)) {
        Files.delete(path);
      }
    }
  }

  private static void run(ExitCode expected, String... args) {
    int code = Main.run(silent(), args);
    if (code != expected.number()) {
      throw new IllegalStateException("%s ended with %d".formatted(List.of(args), code));
    }
  }

  private static Shell silent() {
    ResultStream nowhere = ResultStream.to(OutputStream.nullOutputStream());
    return Shell.ofThisProcess().withStreams(nowhere, System.err);
  }
}
