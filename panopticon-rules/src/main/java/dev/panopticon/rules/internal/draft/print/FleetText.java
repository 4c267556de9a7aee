package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the drafts of several clusters as one file: first what they share, and then how each
 * differs.
 */
public final class FleetText {

  private static final String COMPONENTS = "components";
  private static final String CLUSTERS =
      """

      # These clusters must exist. One that joins later gets the rules above, and needs no entry.
      # Say `pages: false` of one that should wake nobody, and `enabled: false` of one that is retired.
      clusters:
      """;

  private static final String FAULTY =
      """
      # A fault kept `init` from fitting these to the metrics of this cluster: %s.
      # After the repair, delete their lines here if the shared rules suit it.
      """;

  /** Without any shared component, a cluster that joins later could vanish unnoticed. */
  private static final String PRESENCE =
      """
      any-target:
        checks:
          present:
            title: Targets of the cluster
            query: group(up or target_info)
            by: whole-cluster
            voters: 1
            healthy: value == 1
      """;

  /** The file of one cluster. */
  private record Single(
      Map<String, Block> settings, Map<String, Block> components, String omissions, int faults) {

    Single withComponents(Map<String, Block> other) {
      return new Single(settings, other, omissions, faults);
    }

    boolean hasTemplates() {
      return components.values().stream().anyMatch(Block::isTemplate);
    }

    static Single of(String id, Draft draft) {
      String text = DraftText.movable(id, draft);
      Mapping root = parse(text);
      List<String> lines = text.lines().toList();
      int first = root.keyPlace(COMPONENTS).line();
      int end = lines.size();
      while (lines.get(end - 1).startsWith("#")) {
        end--;
      }
      Map<String, Block> settings = blocks(root, lines.subList(0, first), 0);
      settings.remove("where");
      settings.computeIfPresent(
          COMPONENTS, (key, heading) -> new Block(heading.text(), Mapping.empty(root.place())));
      return new Single(
          settings,
          blocks(root.section(COMPONENTS), lines.subList(0, end), first),
          joined(lines.subList(end, lines.size())),
          draft.remarks().faults().size());
    }
  }

  private FleetText() {}

  /** Returns the file for the drafts of the values of a label. */
  public static String file(
      String id, String label, Map<String, String> where, Map<String, Draft> drafts) {
    Map<String, Single> files = new LinkedHashMap<>();
    drafts.forEach((value, draft) -> files.put(value, Single.of(id, draft)));
    Map<String, Draft> withLabel = new LinkedHashMap<>(drafts);
    withLabel.remove("");
    Map<String, Map<String, Block>> sound =
        new SoundComponents(
                withLabel, value -> Objects.requireNonNull(files.get(value)).components())
            .byCluster();
    List<Single> labelled =
        sound.entrySet().stream()
            .map(one ->
                Objects.requireNonNull(files.get(one.getKey())).withComponents(one.getValue()))
            .toList();
    Single model = model(labelled);
    Map<String, Block> settings = model.settings();
    Map<String, Block> components = shared(model, labelled);
    StringBuilder text = new StringBuilder();
    settings.forEach((key, block) ->
        text.append(block.text()).append(key.equals("cluster") ? selection(label, where) : ""));
    components.values().forEach(block -> text.append(block.text()));
    text.append(components.isEmpty() ? PRESENCE.indent(2) : "").append(CLUSTERS);
    files.forEach((value, own) -> {
      StringBuilder keys = new StringBuilder(differing(own.settings(), settings));
      settings.keySet().stream()
          .filter(key -> !own.settings().containsKey(key))
          .forEach(key -> keys.append(key).append(": ~\n"));
      String parts =
          differing(replacing(own.components(), components), components) + lacking(own, components);
      keys.append(
          parts.isEmpty()
              ? ""
              : COMPONENTS
                  + ":\n"
                  + advice(own, sound.getOrDefault(value, own.components()))
                  + parts);
      text.append("  ")
          .append(YamlValues.name(value))
          .append(keys.isEmpty() ? ": {}\n" : ":\n")
          .append((keys + own.omissions()).indent(4));
    });
    return text.toString();
  }

  private static String advice(Single own, Map<String, Block> sound) {
    List<String> replaced =
        Stream.concat(own.components().keySet().stream(), sound.keySet().stream())
            .distinct()
            .filter(id -> !Objects.equals(own.components().get(id), sound.get(id)))
            .toList();
    return replaced.isEmpty() ? "" : FAULTY.formatted(String.join(", ", replaced)).indent(2);
  }

  private static String selection(String label, Map<String, String> where) {
    Map<String, String> labels = new TreeMap<>(where);
    labels.replaceAll((name, value) -> YamlValues.name(value));
    return "fleet: "
        + label
        + "   # each value of this label is rated as a cluster\n"
        + (labels.isEmpty() ? "" : "where: " + YamlValues.map(labels) + "\n");
  }

  /**
   * Returns the cluster whose rules a later one gets. It has the most of the usual components, and
   * the fewest checks that are switched off or relaxed. Among equals it is the largest, because
   * sizes are only ever lowered, and then the one with the fewest faults.
   */
  private static Single model(List<Single> clusters) {
    return Collections.max(
        clusters,
        Comparator.comparingInt((Single one) -> usual(one, clusters).size())
            .thenComparingLong(
                one -> -usual(one, clusters).values().stream().mapToLong(Block::relaxed).sum())
            .thenComparingLong(
                one -> usual(one, clusters).values().stream().mapToLong(Block::size).sum())
            .thenComparingInt(one -> -one.faults()));
  }

  /** Returns the components of a cluster that at least half of all have, at any size. */
  private static Map<String, Block> usual(Single cluster, List<Single> all) {
    Map<String, Block> usual = new LinkedHashMap<>(cluster.components());
    usual
        .keySet()
        .removeIf(id ->
            2 * all.stream().filter(one -> one.components().containsKey(id)).count() < all.size());
    // An entry would add to a change of one workload, instead of replacing it.
    usual
        .entrySet()
        .removeIf(one ->
            !one.getValue().isWhole()
                && !all.stream()
                    .allMatch(own -> one.getValue().isLike(own.components().get(one.getKey()))));
    return usual;
  }

  /**
   * Returns the usual components with all that they need. A template for workloads fits any
   * Kubernetes, because it only rates what it finds.
   */
  private static Map<String, Block> shared(Single model, List<Single> clusters) {
    Map<String, Block> all = new LinkedHashMap<>(model.components());
    clusters.forEach(own -> own.components().forEach(all::putIfAbsent));
    Set<String> ids = new HashSet<>(usual(model, clusters).keySet());
    all.entrySet().stream()
        .filter(one -> model.hasTemplates() && one.getValue().isTemplate())
        .forEach(one -> ids.add(one.getKey()));
    for (boolean isChanged = true; isChanged; ) {
      isChanged =
          ids.addAll(
              ids.stream()
                  .flatMap(id -> Stream.ofNullable(all.get(id)))
                  .flatMap(Block::needs)
                  .toList());
    }
    all.keySet().retainAll(ids);
    return all;
  }

  private static String lacking(Single own, Map<String, Block> shared) {
    return joined(
        shared.entrySet().stream()
            .filter(one -> !own.components().containsKey(one.getKey()))
            .filter(one -> !(own.hasTemplates() && one.getValue().isTemplate()))
            .map(one -> "  " + one.getKey() + ": ~")
            .toList());
  }

  private static Map<String, Block> replacing(Map<String, Block> own, Map<String, Block> shared) {
    Map<String, Block> all = new LinkedHashMap<>(own);
    all.replaceAll((id, block) -> block.replacing(id, shared.get(id)));
    return all;
  }

  private static String differing(Map<String, Block> own, Map<String, Block> shared) {
    return joined(
        own.entrySet().stream()
            .filter(one -> !one.getValue().isLike(shared.get(one.getKey())))
            .flatMap(one -> one.getValue().text().lines())
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList());
  }

  private static Map<String, Block> blocks(Mapping map, List<String> lines, int first) {
    Map<String, Block> blocks = new LinkedHashMap<>();
    List<Node.Entry> entries = map.stream().toList();
    int from = first;
    for (int i = 0; i < entries.size(); i++) {
      int to = i + 1 < entries.size() ? entries.get(i + 1).key().place().line() - 1 : lines.size();
      while (lines.get(to - 1).matches("( {0,2}#.*)?")) {
        to--;
      }
      blocks.put(
          entries.get(i).name(),
          new Block(joined(lines.subList(from, to)), entries.get(i).value()));
      from = to;
    }
    return blocks;
  }

  /**
   * Returns a file with an entry for a cluster, and further lines at the start of its components.
   */
  public static String adding(String file, String cluster, List<String> components)
      throws RefusalException {
    List<String> path =
        List.of("clusters", cluster, COMPONENTS).subList(0, components.isEmpty() ? 2 : 3);
    List<String> lines = new ArrayList<>(file.lines().toList());
    Mapping map = parse(file);
    int at = lines.size();
    int indent = 0;
    int depth = 0;
    for (; depth < path.size() && map.has(path.get(depth)); depth++) {
      Place key = map.keyPlace(path.get(depth));
      map = map.section(path.get(depth));
      at = key.line();
      indent =
          map.stream()
              .findFirst()
              .map(one -> one.key().place().column() - 1)
              .orElse(key.column() + 1);
    }
    if (depth == path.size() && components.isEmpty()) {
      return file;
    }
    if (depth > 0) {
      String line = lines.get(at - 1).replaceFirst(": *\\{ *}", ":");
      if (line.matches("[^#]*\\{.*")) {
        throw new RefusalException(
            "line %d has no room for what is new in %s".formatted(at, cluster),
            true,
            "Write its keys on lines of their own, without braces, and try again.");
      }
      lines.set(at - 1, line);
    }
    if (depth == path.size()) {
      // A system that the cluster has gained replaces the line that says it has none.
      map.stream()
          .filter(one ->
              one.value().isNull()
                  && components.stream().anyMatch(line -> line.startsWith("  " + one.name() + ":")))
          .map(one -> one.key().place().line() - 1)
          .sorted(Comparator.reverseOrder())
          .forEach(index -> lines.remove((int) index));
    }
    StringBuilder added = new StringBuilder();
    for (String key : path.subList(depth, path.size())) {
      added.append((YamlValues.name(key) + ":").indent(indent));
      indent += 2;
    }
    added.append(
        joined(components.stream().filter(line -> !line.isBlank()).toList()).indent(indent - 2));
    lines.addAll(at, added.toString().lines().toList());
    return joined(lines).replace("\n", file.contains("\r\n") ? "\r\n" : "\n");
  }

  private static Mapping parse(String text) {
    return YamlReader.read(Source.of("cluster.yaml", text), text, new Problems()).orElseThrow();
  }

  private static String joined(List<String> lines) {
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }
}
