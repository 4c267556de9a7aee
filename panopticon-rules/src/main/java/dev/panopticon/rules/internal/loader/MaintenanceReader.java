package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.internal.text.Instants;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a file with the planned maintenance of nodes. */
public final class MaintenanceReader {
  private static final String MAINTENANCE = "maintenance";
  private static final Set<String> KEYS =
      Set.of("node", "from", "to", "every", "zone", "by", "comment");
  private static final String END_OF_DAY = "24:00";
  private static final Pattern TIME_OF_DAY = Pattern.compile("([01]?[0-9]|2[0-3]):([0-5][0-9])");

  private final Problems problems;
  private final Instant now;

  /**
   * Creates a reader.
   *
   * @param now the time around which recurring windows are listed
   */
  public MaintenanceReader(Problems problems, Instant now) {
    this.now = now;
    this.problems = problems;
  }

  /** Returns the maintenance in a file; without what is wrong, which is reported. */
  public List<NodeMaintenance> read(Path file) {
    return new SourceFiles(file, problems).open(file).map(this::read).orElse(List.of());
  }

  private List<NodeMaintenance> read(Mapping root) {
    MappingReader keys =
        new MappingReader(root, problems).allowing("a maintenance file", Set.of(MAINTENANCE));
    List<NodeMaintenance> all = new ArrayList<>();
    if (keys.node(MAINTENANCE).orElse(null) instanceof Sequence list) {
      list.items().forEach(item -> all.addAll(item(item)));
    } else {
      problems.add(
          keys.has(MAINTENANCE) ? Code.SHAPE : Code.MISSING_KEY,
          keys.keyPlace(MAINTENANCE),
          "a maintenance file needs 'maintenance', a list of maps like { node: node3, to:"
              + " 2026-12-21T16:00:00Z }");
    }
    return List.copyOf(all);
  }

  private List<NodeMaintenance> item(Node item) {
    if (!(item instanceof Mapping map)) {
      problems.add(
          Code.SHAPE,
          item.place(),
          "maintenance must be a map like { node: node3, to: 2026-12-21T16:00:00Z }, found "
              + item.shape());
      return List.of();
    }
    if (map.has("component")) {
      problems.add(
          Code.UNKNOWN_KEY,
          map.keyPlace("component"),
          "only a node can be in maintenance here, because maintenance of a component would hide failures of the components that depend on it: use a downtime in Nagios, or a silence in Alertmanager");
      return List.of();
    }
    MappingReader keys = new MappingReader(map, problems).allowing(MAINTENANCE, KEYS);
    boolean recurs = keys.has("every");
    for (String key : recurs ? List.of("node", "from", "to", "zone") : List.of("node", "to")) {
      if (!keys.has(key) && KEYS.containsAll(map.keys())) {
        problems.add(Code.MISSING_KEY, keys.place(), "maintenance needs '%s'".formatted(key));
      }
    }
    String node = keys.text("node");
    String comment =
        String.join(
            ": ",
            Stream.of(keys.text("by"), keys.text("comment"))
                .filter(text -> !text.isEmpty())
                .toList());
    if (recurs) {
      return recurring(keys)
          .filter(any -> !node.isEmpty())
          .map(window -> window.around(now, node, comment))
          .orElse(List.of());
    }
    if (keys.has("zone")) {
      problems.add(
          Code.CONFLICT,
          keys.keyPlace("zone"),
          "'zone' is for a window that recurs; add 'every', or remove it");
    }
    Optional<Instant> from = keys.has("from") ? time(keys, "from") : Optional.of(Instant.MIN);
    Optional<Instant> to = time(keys, "to");
    if (node.isEmpty() || from.isEmpty() || to.isEmpty()) {
      return List.of();
    }
    if (!from.get().isBefore(to.get())) {
      problems.add(Code.VALUE, keys.keyPlace("to"), "'to' must be later than 'from'");
      return List.of();
    }
    return List.of(new NodeMaintenance(node, from.get(), to.get(), comment));
  }

  private Optional<RecurringWindow> recurring(MappingReader keys) {
    Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    List<Scalar> written = keys.scalars("every");
    written.forEach(day -> days.addAll(days(day)));
    if (written.isEmpty()) {
      problems.add(Code.VALUE, keys.keyPlace("every"), "'every' must name a day, or be 'day'");
    }
    Optional<LocalTime> from = keys.scalar("from").flatMap(text -> timeOfDay("from", text));
    Optional<LocalTime> to = keys.scalar("to").flatMap(text -> timeOfDay("to", text));
    Optional<ZoneId> zone = keys.scalar("zone").flatMap(this::zone);
    if (from.isEmpty() || to.isEmpty() || zone.isEmpty()) {
      return Optional.empty();
    }
    if (from.equals(to) && !keys.text("to").equals(END_OF_DAY)) {
      problems.add(
          Code.VALUE,
          keys.keyPlace("to"),
          "'to' must differ from 'from'; a whole day is from 00:00 to 24:00");
    }
    return Optional.of(new RecurringWindow(days, from.get(), to.get(), zone.get()));
  }

  private List<DayOfWeek> days(Scalar scalar) {
    String text = scalar.text().strip();
    List<DayOfWeek> days =
        Stream.of(DayOfWeek.values())
            .filter(day -> text.equals("day") || text.equalsIgnoreCase(day.name()))
            .toList();
    if (days.isEmpty()) {
      problems.add(
          Code.VALUE,
          scalar.place(),
          "'every' must be 'day', or days like [saturday, sunday], was '%s'".formatted(text));
    }
    return days;
  }

  private Optional<LocalTime> timeOfDay(String key, Scalar scalar) {
    String text = scalar.text().strip();
    if (key.equals("to") && text.equals(END_OF_DAY)) {
      return Optional.of(LocalTime.MIDNIGHT);
    }
    Matcher time = TIME_OF_DAY.matcher(text);
    if (!time.matches()) {
      problems.add(
          Code.VALUE,
          scalar.place(),
          "with 'every', '%s' must be a time of day like 23:30, was '%s'".formatted(key, text));
      return Optional.empty();
    }
    return Optional.of(
        LocalTime.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2))));
  }

  private Optional<ZoneId> zone(Scalar scalar) {
    String text = scalar.text().strip();
    try {
      return Optional.of(ZoneId.of(text));
    } catch (DateTimeException unknown) {
      problems.add(
          Code.VALUE,
          scalar.place(),
          "'zone' must be a time zone like Europe/Berlin or UTC, was '%s'".formatted(text));
      return Optional.empty();
    }
  }

  private Optional<Instant> time(MappingReader keys, String key) {
    return keys.scalar(key).flatMap(text -> time(key, text));
  }

  private Optional<Instant> time(String key, Scalar scalar) {
    String text = scalar.text().strip();
    Optional<Instant> time = Instants.parse(text);
    if (time.isEmpty()) {
      problems.add(
          Code.VALUE,
          scalar.place(),
          Instants.parse(text + "Z").isPresent() && !text.matches(".*[A-Za-z]")
              ? "'%s' needs a time zone: write %sZ for UTC, or an offset like %s+01:00"
                  .formatted(key, text, text)
              : "'%s' must be a time like 2026-12-21T16:00:00Z, was '%s'".formatted(key, text));
    }
    return time;
  }
}
