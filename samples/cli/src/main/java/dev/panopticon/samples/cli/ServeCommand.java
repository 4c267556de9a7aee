package dev.panopticon.samples.cli;

import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ErrorReporter;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/**
 * {@code panopticon serve}: runs the status page, which parses the arguments itself.
 *
 * <p>The page stays in its own jar, so that the other commands stay small and start fast. It runs
 * in this process, with a class loader of its own: no second JVM needs memory, and nothing is left
 * running if this one is killed.
 */
@Command(
    name = "serve",
    description = "Runs the status page, and sends alerts. It needs status-page.jar.",
    customSynopsis = "panopticon serve [RULES...] [--alertmanager URL] [OPTION]...",
    exitCodeListHeading = "%nExit codes, if it cannot start:%n",
    exitCodeList = {
      "64:the command line is wrong, or status-page.jar is missing",
      "65:the rule files are wrong",
      "70:an internal error"
    },
    footerHeading = "%nExample, in the folder of 'panopticon init':%n",
    footer = "  panopticon serve --alertmanager http://localhost:9093")
final class ServeCommand implements Callable<Integer> {
  private static final String JAR = "status-page.jar";
  private static final String MAIN = "dev.panopticon.samples.statuspage.Main";

  private final Shell shell;
  private final List<String> arguments;

  ServeCommand(Shell shell, String... args) {
    this.shell = shell;
    arguments = Stream.of(args).skip(1).toList();
  }

  /** Returns whether the page is there, and so can print the help with all its options. */
  static boolean hasPage() {
    return findJar().isPresent();
  }

  /** Returns the page's jar: next to the command's jar, or where a build from source puts it. */
  private static Optional<Path> findJar() {
    try {
      File own = classPath().get(0).getCanonicalFile();
      return Stream.of(JAR, "../../status-page/target/" + JAR)
          .filter(path -> own.isFile())
          .map(path -> own.toPath().resolveSibling(path).normalize())
          .filter(Files::isRegularFile)
          .findFirst();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the command's jar, followed by the jars and folders of the user's packs. */
  private static List<File> classPath() {
    return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
        .map(File::new)
        .toList();
  }

  @Override
  public Integer call() {
    Path jar = findJar().orElseThrow(() -> unusable(JAR + " is missing"));
    try {
      List<URL> urls = new ArrayList<>(List.of(jar.toUri().toURL()));
      for (File packs : classPath().stream().skip(1).toList()) {
        urls.add(packs.toURI().toURL());
      }
      // It is never closed, as the page loads classes until its shutdown hook has run.
      ClassLoader loader =
          new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
      Method run =
          loader
              .loadClass(MAIN)
              .getMethod("run", String.class, PrintStream.class, PrintStream.class, List.class);
      Thread.currentThread().setContextClassLoader(loader);
      return (Integer) run.invoke(null, "panopticon serve", shell.out(), shell.err(), arguments);
    } catch (InvocationTargetException broken) {
      return new ErrorReporter(shell.err(), shell.env())
          .reportInternal(broken.getTargetException());
    } catch (MalformedURLException | ReflectiveOperationException other) {
      throw unusable(jar + " is damaged, or older than this command");
    }
  }

  private static CommandException unusable(String why) {
    return CommandException.usage(
        why,
        "Build it in a checkout: mvn -B -q -DskipTests package",
        "If this command is installed elsewhere, copy samples/status-page/target/" + JAR,
        "next to its jar.");
  }
}
