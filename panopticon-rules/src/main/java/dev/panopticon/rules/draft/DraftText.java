package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.loader.UnratedJobs;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a draft as a cluster file, with comments that say what to change. */
final class DraftText {
  static final String DOWNGRADE =
      """
      # A store that fails while the services are seen to work without it is only a warning for the cluster.
      downgrade-unneeded: true
      """;

  private static final String MAY_BE_DOWN =
      """
      # The targets that may be down, such as new ones. Checks whose `voters` is a minimum take them for removed.
      may-be-down: |-
      """;

  private static final String IGNORED =
      "# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.\n";

  private static final String HEAD =
      """
      # Written by `panopticon init`; now yours to edit. `panopticon explain` shows every check, and which line to change.
      panopticon: 1
      cluster: %s
      """;

  private static final String COMPONENTS =
      """
      # Each component gets its checks from the rule packs that it `extends`. `with` has the jobs and the expected numbers
      # of instances. A missing instance counts as lost, so keep the numbers up to date.
      # Each service is guessed to need the stores and services of its `stack`. Correct a guess under `depends-on`: `hard` if
      # it cannot work without the other, `soft` if it can, or `none` if it does not use it.
      """;

  private static final String FAMILY =
      "# A family: it has a member for each service in the data. A component with the id of a member adds to it.";

  private static final String EXAMPLE =
      """
      # A check of your own looks like this; only you know what is good enough:
      # queue:
      #   title: Length of the queue
      #   query: queue_length
      #   healthy: value < 100
      """;

  private static final String COUNTER =
      """
      # service_requests: my_requests_total   # fill in its counter of requests, jobs or messages
      # service_failed: code=~"5.."           # and those that failed, or a counter of failures
      """;

  private static final int MAX_WIDTH = 100;

  /** With more components, the file leaves out empty lines and values that are the default. */
  private static final int MAX_SPACIOUS = 25;

  private final StringBuilder text = new StringBuilder();

  private boolean isCompact;

  private DraftText() {}

  static String print(ClusterDraft draft) {
    return new DraftText().file(draft);
  }

  /** Returns the entry of one component in the cluster file. */
  static String print(DraftComponent component, Map<String, Line> edges, Map<String, Line> shared) {
    DraftText text = new DraftText();
    text.component(component, edges, shared);
    return text.text.toString();
  }

  static String hostLabel(String label) {
    return "host-label: "
        + new Line(YamlValues.name(label), "several machines have the same `instance`");
  }

  private void mayBeDown(ClusterDraft draft) {
    boolean mayGrow =
        draft.components().stream().anyMatch(DraftComponent::isApplication)
            || !draft.families().all().isEmpty();
    String query =
        Stream.concat(
                draft.components().stream().flatMap(component -> component.packs().stream()),
                draft.inventory().applications().pack().filter(pack -> mayGrow).stream())
            .map(pack -> pack.hints().mayBeDown())
            .filter(one -> !one.isEmpty())
            .distinct()
            .collect(Collectors.joining("\nor "));
    if (!query.isEmpty()) {
      text.append('\n').append(MAY_BE_DOWN);
      query.lines().forEach(line -> line(1, line));
    }
  }

  private String file(ClusterDraft draft) {
    text.append(HEAD.formatted(draft.cluster()));
    if (!draft.where().isEmpty()) {
      Map<String, String> labels = new TreeMap<>(draft.where());
      labels.replaceAll((label, value) -> YamlValues.name(value));
      line(0, "where: " + YamlValues.map(labels));
    }
    draft.inventory().machineLabel().ifPresent(label -> line(0, hostLabel(label)));
    if (draft.hasServices()) {
      text.append('\n').append(DOWNGRADE);
    }
    text.append('\n').append(IGNORED);
    line(0, UnratedJobs.IGNORED + ": " + Line.list(draft.inventory().leftOut(), ""));
    mayBeDown(draft);
    Map<String, Line> shared = sharedParameters(draft.components());
    if (!shared.isEmpty()) {
      text.append('\n');
      section(0, "parameters", shared);
    }
    text.append('\n').append(COMPONENTS);

    isCompact = draft.components().size() > MAX_SPACIOUS;
    text.append(isCompact ? "components:\n" : "components:");
    for (DraftComponent family : draft.families().all()) {
      text.append('\n');
      line(1, FAMILY);
      component(family, Map.of(), Map.of());
    }
    Line off = new Line("{ enabled: false }", "each of its namespaces has a component below");
    draft.families().excluded().forEach(member -> line(1, member + ": " + off));
    boolean hasExample = false;
    for (DraftComponent component : draft.components()) {
      text.append(isCompact ? "" : "\n");
      if (draft.lacksRequests(component) && !(isCompact && component.lacksCounter())) {
        line(1, "# No request metrics were found, so failed requests are not noticed.");
      }
      component(component, draft.edges().from(component.id()), shared);
      if (component.kind() == Kind.UNKNOWN && !component.isApplication() && !hasExample) {
        EXAMPLE.lines().forEach(line -> line(3, line));
        hasExample = true;
      }
    }
    for (String job : draft.inventory().leftOut()) {
      line(
          0,
          "# Left out: %s never answered. Managed clusters and kubeadm do not expose its metrics."
              .formatted(VisibleText.of(job)));
    }
    draft
        .omissions()
        .forEach((job, why) -> line(0, VisibleText.of("# Left out: %s; %s.".formatted(job, why))));
    return text.toString();
  }

  /**
   * Returns the timing parameters to write once, if all components have the same scrape interval.
   */
  private static Map<String, Line> sharedParameters(List<DraftComponent> components) {
    Map<String, Line> shared = new LinkedHashMap<>();
    // The remark of the window names the interval, so equal windows mean equal hold times.
    if (values(components, ShortWindows.PARAMETER).size() == 1) {
      for (String name : List.of(ShortWindows.PARAMETER, ShortWindows.HOLD)) {
        values(components, name).forEach(value -> shared.put(name, value));
      }
    }
    return shared;
  }

  private static List<Line> values(List<DraftComponent> components, String name) {
    return components.stream()
        .flatMap(component -> Stream.ofNullable(component.parameters().get(name)))
        .distinct()
        .toList();
  }

  private void component(
      DraftComponent component, Map<String, Line> edges, Map<String, Line> shared) {
    line(1, component.id() + ":");
    packs(component.packs().stream().map(pack -> "classpath:" + pack.about().file()).toList());

    Map<String, Line> with =
        sorted(
            component.parameters(),
            component.packs().stream()
                .flatMap(pack -> pack.parameters().stream())
                .map(RulePack.Parameter::name)
                .sorted(
                    java.util.Comparator.comparing(
                        List.of(ShortWindows.PARAMETER, ShortWindows.HOLD)::indexOf))
                .toList());
    with.keySet().removeAll(shared.keySet());
    Map<String, Line> keys =
        sorted(
            component.keys(),
            List.of(
                "title", "jobs", "where", "voters", "by", "at-most", "for", "runbook", "stack",
                "behind", "init", "each"));
    if (isCompact && component.has(Shapes.PACK)) {
      component
          .packs()
          .get(0)
          .parameters()
          .forEach(one -> with.remove(one.name(), Line.of(one.byDefault())));
      keys.computeIfPresent(
          "voters", (key, old) -> old.yaml().equals("{ at-least: 1 }") ? null : old);
    }
    // Counters are easier to edit on lines of their own, but the entry of a deployment is long.
    if (component.lacksCounter()
        || (component.has(Shapes.PACK) && !with.containsKey("deployment"))) {
      section(2, "with", with);
    } else {
      shortSection("with", with);
    }
    if (component.lacksCounter() && !component.keys().containsKey(Edges.BEHIND)) {
      COUNTER.lines().forEach(line -> line(3, line));
    }
    keys.forEach((key, value) -> line(2, key + ": " + value));
    // Under `depends-on`, the name of a role means the role, so it must be bound to its namesake.
    Map<String, String> bind = new LinkedHashMap<>();
    edges.keySet().stream()
        .filter(id -> component.packs().stream().anyMatch(pack -> hasRole(pack, id)))
        .forEach(id -> bind.put(id, id));
    if (!bind.isEmpty()) {
      line(2, "bind: " + YamlValues.map(bind));
    }
    shortSection("depends-on", edges);
    if (!component.checks().isEmpty()) {
      line(2, "checks:");
      component.checks().forEach(this::check);
    }
  }

  private static boolean hasRole(Pack pack, String role) {
    return !pack.isAddition() && pack.about().roles().containsKey(role);
  }

  private void packs(List<String> files) {
    String list = files.size() == 1 ? files.get(0) : "[" + String.join(", ", files) + "]";
    if (list.length() > MAX_WIDTH) {
      line(2, "extends:");
      files.forEach(file -> line(3, "- " + file));
    } else if (!files.isEmpty()) {
      line(2, "extends: " + list);
    }
  }

  private void check(String id, Map<String, Line> keys) {
    if (keys.size() > 1) {
      section(3, id, keys);
    } else {
      for (Map.Entry<String, Line> key : keys.entrySet()) {
        String map = YamlValues.map(Map.of(key.getKey(), key.getValue().yaml()));
        line(3, id + ": " + new Line(map, key.getValue().remark()));
      }
    }
  }

  private void shortSection(String name, Map<String, Line> entries) {
    Map<String, String> values = new LinkedHashMap<>();
    entries.forEach((key, value) -> values.put(key, value.yaml()));
    values.replaceAll(
        (key, yaml) -> yaml.matches("\\w.*[\\[\\]{},?].*") ? YamlValues.quoted(yaml) : yaml);
    List<String> remarks =
        entries.values().stream()
            .map(Line::remark)
            .filter(one -> !one.isEmpty())
            .distinct()
            .toList();
    if (isCompact && !entries.isEmpty() && remarks.size() <= 1) {
      line(2, name + ": " + new Line(YamlValues.map(values), String.join("", remarks)));
    } else {
      section(2, name, entries);
    }
  }

  private void section(int level, String name, Map<String, Line> entries) {
    if (!entries.isEmpty()) {
      line(level, name + ":");
      entries.forEach((key, value) -> line(level + 1, key + ": " + value));
    }
  }

  private void line(int level, String line) {
    text.append("  ".repeat(level)).append(line).append('\n');
  }

  private static Map<String, Line> sorted(Map<String, Line> values, List<String> order) {
    Map<String, Line> sorted = new LinkedHashMap<>();
    values.entrySet().stream()
        .sorted(java.util.Comparator.comparing(one -> order.indexOf(one.getKey())))
        .forEach(one -> sorted.put(one.getKey(), one.getValue()));
    return sorted;
  }
}
