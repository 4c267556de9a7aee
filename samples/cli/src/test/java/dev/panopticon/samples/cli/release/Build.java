package dev.panopticon.samples.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.panopticon.testing.Jvm;
import dev.panopticon.testing.Programs;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The libraries and the command, as they are in the checkout or at a commit. */
record Build(String name, String classPath, Path packs) {
  private static final Path ROOT = Path.of("..", "..");
  private static final List<String> MODULES =
      List.of(
          "panopticon-core",
          "panopticon-rules",
          "panopticon-prometheus",
          "samples/options",
          "samples/cli");

  static Build ofCheckout() {
    return new Build("checkout", System.getProperty("java.class.path"), ROOT.resolve("rules"));
  }

  /**
   * Compiles a commit against today's third-party libraries. Skips the test without the history.
   */
  static Build ofCommit(String commit, Path folder) throws Exception {
    assumeTrue(
        git("cat-file", "-e", commit + "^{commit}") == 0,
        "the history of the repository does not have the commit " + commit + ": skipped");
    Path archive = folder.resolve(commit + ".zip");
    assertThat(git("archive", "-0", "--output=" + archive, commit)).isZero();
    Path classes = Files.createDirectories(folder.resolve(commit));
    Path sources = folder.resolve(commit + "-sources");
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      for (String module : MODULES) {
        copy(zip.getPath(module, "src/main/java"), Integer.MAX_VALUE, sources);
        copy(zip.getPath(module, "src/main/resources"), Integer.MAX_VALUE, classes);
      }
      copy(zip.getPath("rules"), 1, classes.resolve("META-INF/panopticon"));
      copy(zip.getPath("rules"), 1, classes.resolve("dev/panopticon/rules"));
    }
    String libraries = String.join(File.pathSeparator, thirdPartyJars());
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-nowarn",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                libraries));
    try (Stream<Path> files = Files.walk(sources)) {
      files
          .map(Path::toString)
          .filter(file -> file.endsWith(".java") && !file.endsWith("-info.java"))
          .forEach(arguments::add);
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(exitCode).as("%s", errors).isZero();
    return new Build(
        commit,
        String.join(File.pathSeparator, classes.toString(), libraries, testClasses()),
        classes.resolve("META-INF/panopticon"));
  }

  /** Runs the {@link Observer} on this build, and returns what it has seen. */
  Map<String, String> observe(Path inputs, List<String> arguments) throws Exception {
    Path facts = inputs.resolveSibling(name + ".properties");
    Path log = inputs.resolveSibling(name + ".log");
    List<String> command =
        Jvm.command(
            "-cp", classPath, Observer.class.getName(), inputs.toString(), facts.toString());
    command.addAll(arguments);
    Process observer =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(log.toFile())
            .start();
    try {
      assertThat(observer.waitFor(15, TimeUnit.MINUTES)).as("%s has ended", name).isTrue();
      assertThat(observer.exitValue()).as("%s: %s", name, Files.readString(log)).isZero();
    } finally {
      observer.destroyForcibly();
    }
    Properties read = new Properties();
    try (var reader = Files.newBufferedReader(facts)) {
      read.load(reader);
    }
    Map<String, String> sorted = new TreeMap<>();
    read.stringPropertyNames().forEach(key -> sorted.put(key, read.getProperty(key)));
    return sorted;
  }

  private static int git(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Programs.require("git").toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(ROOT.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  private static void copy(Path from, int depth, Path to) throws IOException {
    if (Files.exists(from)) {
      try (Stream<Path> files = Files.walk(from, depth)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = to.resolve(from.relativize(file).toString());
          Files.createDirectories(copy.getParent());
          Files.write(copy, Files.readAllBytes(file));
        }
      }
    }
  }

  private static List<String> thirdPartyJars() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> entry.endsWith(".jar"))
        .filter(jar -> !Path.of(jar).getFileName().toString().matches("(panopticon|lab)\\b.*"))
        .toList();
  }

  private static String testClasses() throws URISyntaxException {
    return Path.of(Observer.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }
}
