package dev.panopticon.samples.options;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that selects the store of the verdicts that exported rules record. */
public final class VerdictOptions {
  private static final String VERDICTS = "--verdicts";

  @Option(
      names = VERDICTS,
      paramLabel = "URL",
      description = "A server or client file with exported verdicts.")
  private @Nullable String store;

  /** Returns whether the option is given. */
  public boolean isGiven() {
    return store != null;
  }

  /**
   * Opens the store, which has to be given.
   *
   * @param deadline the time limit of a fetch; if empty, that of the client file, or 10 seconds
   * @throws CommandException if the address or the client file is wrong
   */
  public SampleFeed open(Optional<Duration> deadline) {
    String given = Objects.requireNonNull(store, VERDICTS);
    boolean isFile = !given.contains("://") && (given.endsWith(".yaml") || given.endsWith(".yml"));
    SampleFeed feed =
        isFile
            ? ServerOptions.openClient(VERDICTS, Path.of(given), deadline, List.of())
            : ServerOptions.openServers(VERDICTS, List.of(given), deadline, List.of());
    if (feed.server().isEmpty()) {
      throw CommandException.usage(
          VERDICTS + ": the file names exporters, which have no verdicts",
          "Name the servers that store the recorded series.");
    }
    return feed;
  }
}
