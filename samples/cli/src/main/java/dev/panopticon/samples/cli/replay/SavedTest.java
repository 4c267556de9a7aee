package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.rules.trial.RecordedTest;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.past.PastWatch;
import dev.panopticon.samples.cli.past.RelativeInstant;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.TypeConversionException;

/** The subject of {@code --save-test}: the incident at a moment, or some components. */
final class SavedTest {
  private static final Duration MAX_PERIOD = Duration.ofHours(6);

  /** A test has at most this much of an incident before and after its moment. */
  private static final Duration AROUND = Duration.ofMinutes(15);

  private static final DateTimeFormatter IN_NAME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd-HHmmss").withZone(ZoneOffset.UTC);

  private final String wanted;
  private final Optional<Instant> moment;

  /** The components of a test, the one that names it first, and its period. */
  private record Content(List<String> components, Instant from, Instant to) {}

  SavedTest(String wanted, Instant now) {
    this.wanted = wanted;
    this.moment = moment(wanted).map(one -> one.resolve(now));
    if (moment.filter(now::isBefore).isPresent()) {
      throw CommandException.usage(
          "--save-test must not be in the future, was " + wanted,
          "Copy the moment from an incident of a replay.");
    }
  }

  private static Optional<RelativeInstant> moment(String text) {
    try {
      return Optional.of(new RelativeInstant.Converter().convert(text));
    } catch (TypeConversionException noMoment) {
      if (text.contains(":")) {
        throw CommandException.usage(
            "--save-test " + noMoment.getMessage(),
            "Copy the moment from an incident of a replay.");
      }
      return Optional.empty();
    }
  }

  /** Returns the start of the replay that finds the incident, unless components are named. */
  Optional<Instant> first() {
    return moment.map(at -> at.minus(PastWatch.LEAD));
  }

  /** Returns the end of that replay. */
  Optional<Instant> last() {
    return moment.map(at -> at.plus(AROUND));
  }

  /** Rejects a period that is too long for a test, before it is replayed. */
  void requireShort(PastWatch.Period period) {
    if (moment.isEmpty()
        && Duration.between(period.first(), period.last()).compareTo(MAX_PERIOD) > 0) {
      throw CommandException.usage(
          "a test can cover at most %d hours".formatted(MAX_PERIOD.toHours()),
          "Choose the minutes that matter with --from and --to.");
    }
  }

  /**
   * Writes the test into the folder {@code tests} beside the rules, says so, and returns the file.
   */
  Path write(
      Shell shell,
      Path rules,
      Map<String, String> parameters,
      ReplayedCluster past,
      PastWatch watch) {
    Content content = moment.map(at -> ofIncident(at, past)).orElseGet(() -> ofComponents(past));
    String name = content.components().get(0) + "-" + IN_NAME.format(moment.orElse(content.from()));
    Path file = rules.resolveSibling("tests").resolve(name + ".yaml");
    RecordedTest test = record(rules, parameters, past, content, watch);
    try {
      test.writeTo(file);
    } catch (FileAlreadyExistsException exists) {
      throw CommandException.usage(exists.getFile() + " exists already", "Rename or delete it.");
    } catch (IOException failed) {
      throw new CommandException(
          ExitCode.LOST_RESULTS, "%s cannot be written: %s".formatted(file, failed), List.of());
    }
    Path shown = shell.folder().toAbsolutePath().relativize(file.toAbsolutePath());
    shell
        .out()
        .print(
            """
            Wrote %s, with %s of %s.
            Their labels are copied as they are, so read them before you share the file.
            Change its 'expect' to what should have happened, and edit the rules until this passes:
              panopticon test %1$s
            """
                .formatted(
                    shown,
                    Text.count(test.series().size(), "series", "series"),
                    Text.and(content.components())));
    test.differences().forEach(one -> shell.err().println("panopticon replay: " + one));
    return file;
  }

  private static RecordedTest record(
      Path rules,
      Map<String, String> parameters,
      ReplayedCluster past,
      Content content,
      PastWatch watch) {
    try {
      return RecordedTest.of(
          rules,
          parameters,
          past.timeline(),
          content.components(),
          content.from(),
          content.to(),
          watch.source());
    } catch (IllegalArgumentException unfit) {
      throw CommandException.usage(
          "no test was written", Text.visible(String.valueOf(unfit.getMessage())));
    } catch (IOException unread) {
      throw new CommandException(
          ExitCode.UNKNOWN,
          "no test was written: " + Text.visible(String.valueOf(unread.getMessage())),
          List.of("Check the server, or use a longer --deadline."));
    }
  }

  /** Of several open incidents, takes those that had last begun or got worse. */
  private static Content ofIncident(Instant at, ReplayedCluster past) {
    if (at.isBefore(past.timeline().from()) || at.isAfter(past.timeline().to())) {
      throw CommandException.usage(
          "--save-test must be within the replayed period, was " + at,
          "Leave out --from and --to.");
    }
    NavigableMap<Instant, List<ReplayedIncident>> open =
        past.incidents().stream()
            .filter(one -> !one.from().isAfter(at) && one.end().orElse(Instant.MAX).isAfter(at))
            .filter(one -> !components(one, past).isEmpty())
            .collect(
                Collectors.groupingBy(
                    one -> one.worstSince().isAfter(at) ? one.from() : one.worstSince(),
                    TreeMap::new,
                    Collectors.toList()));
    if (open.isEmpty()) {
      throw CommandException.usage(
          "this replay has no incident of a component at " + at,
          "Copy the moment from a replay with the same --step. For a page that was missing, use"
              + " --save-test ID with --from and --to.");
    }
    List<ReplayedIncident> latest = open.lastEntry().getValue();
    Instant from = Collections.min(latest.stream().map(ReplayedIncident::from).toList());
    Instant to = Collections.max(latest.stream().map(one -> one.end().orElse(one.to())).toList());
    return new Content(
        latest.stream().flatMap(one -> components(one, past).stream()).distinct().toList(),
        Collections.max(List.of(from, at.minus(AROUND))),
        Collections.min(List.of(to, at.plus(AROUND))));
  }

  private static List<String> components(ReplayedIncident incident, ReplayedCluster past) {
    return incident.components().stream().filter(past.components()::containsKey).toList();
  }

  private Content ofComponents(ReplayedCluster past) {
    List<String> ids = List.of(wanted.split(",", -1));
    for (String id : ids) {
      if (!past.components().containsKey(id)) {
        throw CommandException.usage(
            "--save-test: there is no component '%s'%s"
                .formatted(id, Suggestion.of(id, past.components().keySet())),
            "Name components, or the moment of an incident.");
      }
    }
    return new Content(ids, past.timeline().from(), past.timeline().to());
  }
}
