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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a file with the planned maintenance of nodes. */
public final class MaintenanceReader {
  private static final String MAINTENANCE = "maintenance";
  private static final Set<String> KEYS = Set.of("node", "from", "to", "by", "comment");

  private final Problems problems;

  /** Reports here. */
  public MaintenanceReader(Problems problems) {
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
      list.items().forEach(item -> item(item).ifPresent(all::add));
    } else {
      problems.add(
          keys.has(MAINTENANCE) ? Code.SHAPE : Code.MISSING_KEY,
          keys.keyPlace(MAINTENANCE),
          "a maintenance file needs 'maintenance', a list of maps like { node: node3, to:"
              + " 2026-12-21T16:00:00Z }");
    }
    return List.copyOf(all);
  }

  private Optional<NodeMaintenance> item(Node item) {
    if (!(item instanceof Mapping map)) {
      problems.add(
          Code.SHAPE,
          item.place(),
          "maintenance must be a map like { node: node3, to: 2026-12-21T16:00:00Z }, found "
              + item.shape());
      return Optional.empty();
    }
    if (map.has("component")) {
      problems.add(
          Code.UNKNOWN_KEY,
          map.keyPlace("component"),
          "only a node can be in maintenance here, because maintenance of a component would hide failures of the components that depend on it: use a downtime in Nagios, or a silence in Alertmanager");
      return Optional.empty();
    }
    MappingReader keys = new MappingReader(map, problems).allowing(MAINTENANCE, KEYS);
    for (String key : List.of("node", "to")) {
      if (!keys.has(key) && KEYS.containsAll(map.keys())) {
        problems.add(Code.MISSING_KEY, keys.place(), "maintenance needs '%s'".formatted(key));
      }
    }
    String node = keys.text("node");
    Optional<Instant> from = keys.has("from") ? time(keys, "from") : Optional.of(Instant.MIN);
    Optional<Instant> to = time(keys, "to");
    if (node.isEmpty() || from.isEmpty() || to.isEmpty()) {
      return Optional.empty();
    }
    if (!from.get().isBefore(to.get())) {
      problems.add(Code.VALUE, keys.keyPlace("to"), "'to' must be later than 'from'");
      return Optional.empty();
    }
    String comment =
        String.join(
            ": ",
            Stream.of(keys.text("by"), keys.text("comment"))
                .filter(text -> !text.isEmpty())
                .toList());
    return Optional.of(new NodeMaintenance(node, from.get(), to.get(), comment));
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
