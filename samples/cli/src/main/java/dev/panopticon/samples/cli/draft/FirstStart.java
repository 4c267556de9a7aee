package dev.panopticon.samples.cli.draft;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.options.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * {@code panopticon init --wait}: writes the rules for a container, which starts unattended. A
 * draft from incomplete answers would page, so it is discarded and made again.
 */
final class FirstStart {
  /** The default time limit of a fetch. Prometheus itself ends a query after two minutes. */
  static final Duration DEADLINE = Duration.ofMinutes(2);

  private static final Duration MIN_HISTORY = Duration.ofMinutes(5);
  private static final long MAX_PAUSE_SECONDS = 30;
  private static final Query OLD_TARGETS =
      Query.of("count(up offset %dm)".formatted(MIN_HISTORY.toMinutes()));

  private final Shell shell;
  private final SampleSource server;

  /** Why an answer of the current attempt is incomplete, or an empty string. */
  private final AtomicReference<String> gap = new AtomicReference<>("");

  /** The text of a cluster file, and the lines that describe it. */
  record Rules(String text, List<String> summary) {}

  /** Makes rules from the answers of a source. */
  interface Drafter {
    Rules draft(SampleSource source) throws IOException;
  }

  FirstStart(Shell shell, SampleSource server) {
    this.shell = shell;
    this.server = server;
  }

  /** Returns once the file exists. */
  void write(Path file, Drafter drafter) throws IOException, InterruptedException {
    for (long pause = 1; !Files.exists(file); pause = Math.min(2 * pause, MAX_PAUSE_SECONDS)) {
      Optional<Rules> rules = attempt(drafter);
      if (rules.isPresent()) {
        create(file, rules.get());
        return;
      }
      shell.err().println(VisibleText.of("waiting for %s: %s".formatted(server, gap.get())));
      Thread.sleep(Duration.ofSeconds(pause).toMillis());
    }
    shell.out().println("cluster.yaml exists, and was not changed");
  }

  private Optional<Rules> attempt(Drafter drafter) throws IOException {
    gap.set("");
    Answer old = fetch(List.of(OLD_TARGETS)).answer(OLD_TARGETS);
    if (old instanceof Answer.Failed failed && failed.trouble() != Answer.Trouble.NO_DATA) {
      gap.set(failed.cause());
    } else if (!(old instanceof Answer.Samples found) || found.samples().isEmpty()) {
      gap.compareAndSet(
          "", "it has not scraped for %d minutes yet".formatted(MIN_HISTORY.toMinutes()));
    }
    try {
      return isComplete()
          ? Optional.of(drafter.draft(this::fetch)).filter(any -> isComplete())
          : Optional.empty();
    } catch (CommandException refused) {
      if (isComplete()) {
        throw refused;
      }
      return Optional.empty();
    }
  }

  private boolean isComplete() {
    return "".equals(gap.get());
  }

  private Snapshot fetch(Collection<Query> queries) {
    Snapshot snapshot = server.fetch(queries);
    for (Answer answer : snapshot.answers().values()) {
      if (answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER) {
        gap.compareAndSet("", failed.cause());
      } else if (answer instanceof Answer.Samples found && found.isPartial()) {
        gap.compareAndSet("", "its answers are partial");
      }
    }
    return snapshot;
  }

  /** The next start would keep half a file, so it gets its name only when it is complete. */
  private void create(Path file, Rules rules) throws IOException {
    Path next = file.resolveSibling(".cluster-" + UUID.randomUUID() + ".yaml");
    try {
      Files.writeString(next, rules.text(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      Files.move(next, file);
    } finally {
      Files.deleteIfExists(next);
    }
    rules.summary().forEach(line -> shell.out().println(VisibleText.of(line)));
    shell.out().println(VisibleText.of("wrote " + file.toAbsolutePath()));
    shell
        .out()
        .println(
            "review it, and copy it into version control, for example with 'docker compose cp' or 'kubectl cp'");
  }
}
