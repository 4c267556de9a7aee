package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.Unit;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.output.TerminalSize;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a status as text: the headline, the reasons, and a table of components. */
public final class StatusText {
  private static final int RATING_WIDTH =
      Arrays.stream(Rating.values()).mapToInt(rating -> rating.word().length()).max().orElse(0);

  /** More components do not fit on one screen with the rest. */
  private static final int MAX_ROWS = 12;

  /** A table with more rows than this is shortened, or divided by the groups of its components. */
  private static final int MANY_ROWS = 30;

  private static final Comparator<ComponentStatus> WORST_FIRST =
      Comparator.comparing(ComponentStatus::rating).reversed();

  private StatusText() {}

  /** Returns the status with every component and reason, as lines that end with a newline. */
  public static String whole(ClusterStatus status, Colours colours) {
    List<String> why =
        status.causes().stream()
            .flatMap(cause -> cause.why().stream())
            .distinct()
            .map(line -> "why: " + line)
            .toList();
    return blocks(
        List.of(
            verdict(status, colours), wholeTable(status, colours), reasons(status, colours), why));
  }

  /** Returns the status for one screen: what users get, what broke, and what to do first. */
  public static String brief(ClusterStatus status, Colours colours) {
    return brief(status, colours, cause -> Optional.empty());
  }

  /**
   * Returns the status for one screen.
   *
   * @param hint returns further advice for a root cause
   */
  public static String brief(
      ClusterStatus status, Colours colours, Function<RootCause, Optional<String>> hint) {
    List<String> causes = CauseText.of(status, hint);
    List<String> notes =
        new ArrayList<>(painted(status.remarks().stream().map(one -> "remark: " + one), colours));
    if (!causes.isEmpty()) {
      notes.add("'panopticon status -v' shows all reasons");
    }
    return blocks(List.of(verdict(status, colours), causes, briefTable(status, colours), notes));
  }

  /** Lists many components under the headings of their groups, the worst first. */
  private static List<String> wholeTable(ClusterStatus status, Colours colours) {
    if (!isGrouped(status)) {
      return table(listed(status), colours, StatusText::role);
    }
    List<String> lines = new ArrayList<>();
    groups(status)
        .forEach((heading, members) -> {
          lines.add(heading + ": " + tally(members));
          lines.addAll(table(members, colours, StatusText::role));
        });
    return lines;
  }

  /** The component for unrated jobs is left out while there are none. */
  private static List<ComponentStatus> listed(ClusterStatus status) {
    return status.components().stream()
        .filter(one ->
            one.role() != Role.FINE
                || !one.checks().isEmpty()
                || !one.component().id().equals(CatchAll.ID))
        .toList();
  }

  private static boolean isGrouped(ClusterStatus status) {
    return listed(status).size() > MANY_ROWS
        && listed(status).stream().anyMatch(one -> !one.component().displayGroup().isEmpty());
  }

  /** Returns the components by heading. Both are sorted with the worst rating first. */
  private static Map<String, List<ComponentStatus>> groups(ClusterStatus status) {
    return listed(status).stream()
        .sorted(WORST_FIRST)
        .collect(
            Collectors.groupingBy(StatusText::heading, LinkedHashMap::new, Collectors.toList()));
  }

  private static String heading(ComponentStatus component) {
    String group = component.component().displayGroup();
    return group.isEmpty() ? "others" : VisibleText.of(group);
  }

  /** Returns {@code 2 critical, 498 healthy}. */
  private static String tally(List<ComponentStatus> components) {
    Map<Rating, Integer> counts = new TreeMap<>(Comparator.reverseOrder());
    components.forEach(one -> counts.merge(one.rating(), 1, Integer::sum));
    return counts.entrySet().stream()
        .map(count -> count.getValue() + " " + count.getKey().word())
        .collect(Collectors.joining(", "));
  }

  private static String blocks(List<List<String>> blocks) {
    return blocks.stream()
        .filter(lines -> !lines.isEmpty())
        .map(lines -> String.join("\n", lines) + "\n")
        .collect(Collectors.joining("\n"));
  }

  /** Repeats the headlines at the end of the output if they would scroll out of the terminal. */
  public static String endingWithVerdict(String text, List<ClusterStatus> statuses, Shell shell) {
    if (!shell.isTerminal() || TerminalSize.of(shell.env()).fits(text)) {
      return text;
    }
    return statuses.stream()
        .sorted(Comparator.comparing(ClusterStatus::rating))
        .map(status -> headline(status, Colours.of(shell)))
        .collect(Collectors.joining("\n", text + "\n", "\n"));
  }

  /** Returns the headline, and below it what was not measured. */
  private static List<String> verdict(ClusterStatus status, Colours colours) {
    return Stream.of(headline(status, colours), status.unmeasured())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Returns the first line: the cluster, its rating, the time, and what users get. */
  public static String headline(ClusterStatus status, Colours colours) {
    Rating rating = status.rating();
    return "%s: %s at %s%s"
        .formatted(
            VisibleText.of(status.cluster().id()),
            colours.paint(rating, rating.word().toUpperCase(Locale.ROOT)),
            status.at().truncatedTo(ChronoUnit.SECONDS),
            users(status, StatusSummary.of(status)));
  }

  /** Returns what users get, to follow the rating; empty if that is not measured. */
  public static String users(ClusterStatus status, StatusSummary summary) {
    String users = summary.users();
    boolean isContrast = status.service() == ServiceState.WORKING && !status.rating().isHealthy();
    return users.isEmpty() ? "" : (isContrast ? ", but " : ", ") + users;
  }

  /** Lists root causes first, and only counts the healthy components of a cluster in trouble. */
  private static List<String> briefTable(ClusterStatus status, Colours colours) {
    List<ComponentStatus> all = listed(status);
    List<ComponentStatus> shown = new ArrayList<>();
    status.rootCauses().forEach(cause -> status.component(cause.id()).ifPresent(shown::add));
    all.stream()
        .filter(one -> one.role() == Role.MASKED || one.role() == Role.AFFECTED)
        .forEach(shown::add);
    int healthy = all.size() - shown.size();
    if (healthy <= 1 || (shown.isEmpty() && healthy <= MAX_ROWS)) {
      all.stream().filter(one -> one.role() == Role.FINE).forEach(shown::add);
    }
    int rows = shown.size() > MANY_ROWS ? MAX_ROWS : shown.size();
    List<String> lines =
        new ArrayList<>(table(shown.subList(0, rows), colours, one -> briefRole(one, status.at())));
    if (rows < shown.size()) {
      lines.add(
          "  and %d more: %s"
              .formatted(shown.size() - rows, tally(shown.subList(rows, shown.size()))));
    }
    if (isGrouped(status)) {
      groups(status)
          .forEach((heading, members) -> lines.add("  " + heading + ": " + tally(members)));
    } else if (shown.size() < all.size()) {
      lines.add(
          colours.paintFirst(
              "  %d %scomponents are healthy".formatted(healthy, lines.isEmpty() ? "" : "other ")));
    }
    return lines;
  }

  private static String role(ComponentStatus component) {
    String recovering = component.isRecovering() ? ", recovering" : "";
    return component.role() == Role.FINE ? "" : component.role().word() + recovering;
  }

  private static String briefRole(ComponentStatus component, Instant now) {
    return switch (component.role()) {
      case FINE -> "";
      case AFFECTED, MASKED -> component.isExplainedByGuess() ? "also failing" : "affected";
      case ROOT_CAUSE ->
          component.isRecovering()
              ? "root cause, recovering"
              : "root cause"
                  + component.since().map(at -> since(at, component.isFirstSeen(), now)).orElse("");
    };
  }

  /** Returns {@code since 22:14 (8 min)} in UTC, with the date if that is not today. */
  private static String since(Instant start, boolean isFirstSeen, Instant now) {
    boolean isToday = start.truncatedTo(ChronoUnit.DAYS).equals(now.truncatedTo(ChronoUnit.DAYS));
    String time =
        DateTimeFormatter.ofPattern(isToday ? "HH:mm" : "yyyy-MM-dd HH:mm", Locale.ROOT)
            .format(start.atOffset(ZoneOffset.UTC));
    long seconds = Math.max(0, Duration.between(start, now).toSeconds());
    String age = new Unit("seconds").text((double) (seconds < 60 ? seconds : seconds / 60 * 60));
    return "  since %s UTC %s".formatted(time, isFirstSeen ? "or earlier" : "(" + age + ")");
  }

  private static List<String> table(
      List<ComponentStatus> components, Colours colours, Function<ComponentStatus, String> role) {
    int idWidth = components.stream().mapToInt(c -> c.component().id().length()).max().orElse(0);
    return components.stream().map(one -> row(one, role.apply(one), idWidth, colours)).toList();
  }

  private static String row(ComponentStatus component, String role, int idWidth, Colours colours) {
    Rating rating = component.rating();
    String id = VisibleText.of(component.component().id());
    String gap = role.isEmpty() ? "" : " ".repeat(RATING_WIDTH - rating.word().length() + 2);
    return "  %s%s  %s%s%s"
        .formatted(
            id, " ".repeat(idWidth - id.length()), colours.paint(rating, rating.word()), gap, role);
  }

  /** Returns the explanation without its first lines, which repeat the verdict. */
  public static List<String> reasons(ClusterStatus status, Colours colours) {
    return painted(status.explain().lines().skip(status.unmeasured().isEmpty() ? 1 : 2), colours);
  }

  private static List<String> painted(Stream<String> lines, Colours colours) {
    return lines.map(VisibleText::of).map(colours::paintFirst).toList();
  }
}
