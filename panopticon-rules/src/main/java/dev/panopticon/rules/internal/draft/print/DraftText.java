package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.FamilyPart;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Templates;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a draft as a cluster file, with comments that say what to change. */
public final class DraftText {
  public static final String DOWNGRADE =
      """
      # A store that fails while the services are seen to work without it is only a warning for the cluster.
      downgrade-unneeded: true
      """;

  private static final String MAY_BE_DOWN =
      "# These packs say which targets may be down, such as new ones. A check whose `voters` is a minimum takes them for removed.\n";

  private static final String IGNORED =
      "# Each status names the jobs that have no rules. Add them with `panopticon init --update`, or list them here.\n";

  private static final String UNRATED =
      "warn-unrated-jobs: paging   # an alert if another job is down, or fails requests that no rule counts";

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

  private static final String TESTS =
      "# test-namespaces: [staging, pr-*]   # their faults are only warnings\n";
  private static final String TEMPLATES =
      """
      # Each deployment and stateful set becomes a component by itself, with the template that fits its metrics and its
      # namespace as its stack. To say more about one, use its name: `cart: { depends-on: { postgres: hard } }`.
      """;
  private static final String DOCKER =
      """
      # Each service of Compose or Swarm becomes a component by itself, with its project as its stack. To retire one that
      # you have removed, use its name: `adminer: { enabled: false }`. For Kubernetes, there is classpath:workload.yaml.
      """;
  private static final String NEVER_UP =
      "# enabled: false   # it was never up, and this line ignores it; once it works, make sure that it has a `stack`";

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

  private final Site site;
  private boolean isCompact;

  private DraftText(Site site) {
    this.site = site;
  }

  /** Returns the cluster file. */
  public static String file(String cluster, Draft draft) {
    return new DraftText(draft.site()).print(cluster, draft, sharedParameters(draft.parts()));
  }

  /**
   * Returns a cluster file in which each component has all its parameters, so that it can be moved.
   */
  static String movable(String cluster, Draft draft) {
    return new DraftText(draft.site()).print(cluster, draft, Map.of());
  }

  /** Returns the entry of one component, without the parameters that the file sets for all. */
  public static List<String> entry(Part part, Site site, Set<String> shared) {
    DraftText text = new DraftText(site);
    text.component(part, shared);
    return text.text.toString().lines().toList();
  }

  /** Returns the lines under {@code override} that add dependencies to a component. */
  public static List<String> override(String id, Map<String, Edge> edges, Site site) {
    DraftText text = new DraftText(site);
    text.line(1, id + ":");
    text.section(2, "depends-on", PartKeys.edges(edges));
    return text.text.toString().lines().toList();
  }

  /** Returns the line that names the label of machines. */
  public static String hostLabel(String label) {
    return "host-label: "
        + ValueText.line(Value.name(label).because("several machines have the same `instance`"));
  }

  private void mayBeDown(Draft draft) {
    boolean mayGrow =
        draft.parts().stream().anyMatch(Part::isApplication)
            || !draft.families().isEmpty()
            || draft.following().isPresent();
    List<Pack> packs =
        Stream.concat(
                site.applications().pack().filter(pack -> mayGrow).stream(),
                draft.parts().stream().flatMap(part -> part.packs().stream()))
            .filter(pack -> !pack.hints().mayBeDown().isEmpty())
            .collect(
                Collectors.toMap(
                    pack -> pack.hints().mayBeDown(),
                    pack -> pack,
                    (first, same) -> first,
                    LinkedHashMap::new))
            .values()
            .stream()
            .toList();
    if (!packs.isEmpty()) {
      text.append('\n').append(MAY_BE_DOWN);
      packs(0, "may-be-down", packs);
    }
  }

  private String print(String cluster, Draft draft, Map<String, Value> shared) {
    text.append(HEAD.formatted(cluster));
    if (!site.where().isEmpty()) {
      Map<String, String> labels = new TreeMap<>(site.where());
      labels.replaceAll((label, value) -> YamlValues.name(value));
      line(0, "where: " + YamlValues.map(labels));
    }
    site.machineLabel().ifPresent(label -> line(0, hostLabel(label)));
    if (draft.hasServices()) {
      text.append('\n').append(DOWNGRADE);
    }
    text.append('\n').append(IGNORED);
    line(0, JobScope.IGNORED, Value.list(site.matches().leftOut()));
    line(0, UNRATED);
    draft.following().ifPresent(any -> text.append('\n').append(TESTS));
    mayBeDown(draft);

    if (!shared.isEmpty()) {
      text.append('\n');
      section(0, "parameters", shared);
    }
    text.append('\n').append(COMPONENTS);

    isCompact = draft.parts().size() > MAX_SPACIOUS || draft.following().isPresent();
    text.append(isCompact ? "components:\n" : "components:");
    for (FamilyPart family : draft.families()) {
      text.append('\n');
      line(1, FAMILY);
      component(family.template(), Set.of());
    }

    boolean hasExample = false;
    workloads(Templates.of(draft), shared.keySet());
    for (Part part : draft.parts().stream().filter(one -> !draft.follows(one)).toList()) {
      text.append(isCompact ? "" : "\n");
      if (draft.lacksRequests(part) && !(isCompact && part.lacksCounter())) {
        line(1, "# No request metrics were found, so failed requests are not noticed.");
      }
      if (part.packs().stream().anyMatch(Pack::isTemplate)) {
        DOCKER.lines().forEach(line -> line(1, line));
      }
      component(part, shared.keySet());
      if (part.kind() == Kind.UNKNOWN && !part.isApplication() && !hasExample) {
        EXAMPLE.lines().forEach(line -> line(3, line));
        hasExample = true;
      }
    }
    for (String job : site.matches().leftOut()) {
      line(
          0,
          "# Left out: %s never answered. Managed clusters and kubeadm do not expose its metrics."
              .formatted(VisibleText.of(job)));
    }
    draft
        .remarks()
        .omissions()
        .forEach((job, why) -> line(0, VisibleText.of("# Left out: %s; %s.".formatted(job, why))));
    return text.toString();
  }

  /**
   * Returns the timing parameters to write once, if all components have the same scrape interval.
   */
  private static Map<String, Value> sharedParameters(List<Part> parts) {
    Map<String, Value> shared = new LinkedHashMap<>();
    // The remark of the window names the interval, so equal windows mean equal hold times.
    if (values(parts, Pack.WINDOW).size() == 1) {
      for (String name : List.of(Pack.WINDOW, Pack.HOLD)) {
        values(parts, name).forEach(value -> shared.put(name, value));
      }
    }
    return shared;
  }

  private static List<Value> values(List<Part> parts, String name) {
    return parts.stream()
        .flatMap(part -> Stream.ofNullable(part.settings().parameters().get(name)))
        .distinct()
        .toList();
  }

  private void workloads(Templates all, Set<String> shared) {
    if (!all.templates().isEmpty()) {
      TEMPLATES.lines().forEach(line -> line(1, line));
      Stream.concat(all.templates().stream(), all.entries().stream())
          .forEach(part -> component(part, shared));
      text.append('\n');
    }
  }

  private void component(Part part, Set<String> shared) {
    line(1, part.id() + ":");
    if (part.wasNeverUp(site)) {
      line(2, NEVER_UP);
    }
    packs(2, "extends", part.packs());

    Map<String, Value> with = PartKeys.parameters(part, site);
    with.keySet().removeAll(shared);
    boolean isUnplaced =
        part.wasNeverUp(site) && part.links().stacks().isEmpty() && part.links().edges().isEmpty();
    Map<String, Value> keys =
        PartKeys.keys(
            isUnplaced ? part.suppressing("PAN-049", Value.text("it has no stack yet")) : part);
    if (isCompact && part.has(Shapes.PACK)) {
      part.packs()
          .get(0)
          .parameters()
          .forEach(one ->
              with.computeIfPresent(
                  one.name(),
                  (name, value) -> ValueText.line(value).equals(one.byDefault()) ? null : value));
      Size size = part.size();
      if (size.rule() == Size.Rule.AT_LEAST && size.parameters().isEmpty() && size.number() == 1) {
        keys.remove("voters");
      }
    }
    // Counters are easier to edit on lines of their own, but the entry of a deployment is long.
    if (part.lacksCounter()
        || (part.has(Shapes.PACK) && part.size().rule() != Size.Rule.AS_DEPLOYED)) {
      section(2, "with", with);
    } else {
      shortSection("with", with);
    }
    if (part.lacksCounter() && !part.links().isBehindProxy() && !part.has(Following.PACK)) {
      COUNTER.lines().forEach(line -> line(3, line));
    }
    keys.forEach((key, value) -> line(2, key, value));
    Map<String, Value> edges = PartKeys.edges(part.links().edges());
    // Under `depends-on`, the name of a role means the role, so it must be bound to its namesake.
    Map<String, String> bind = new LinkedHashMap<>();
    edges.keySet().stream()
        .filter(id -> part.packs().stream().anyMatch(pack -> hasRole(pack, id)))
        .forEach(id -> bind.put(id, id));
    if (!bind.isEmpty()) {
      line(2, "bind: " + YamlValues.map(bind));
    }
    shortSection("depends-on", edges);
    if (!part.settings().checks().isEmpty()) {
      line(2, "checks:");
      part.settings().checks().forEach(this::check);
    }
  }

  private static boolean hasRole(Pack pack, String role) {
    return !pack.isAddition() && pack.about().roles().containsKey(role);
  }

  private void packs(int level, String key, List<Pack> packs) {
    List<String> files = packs.stream().map(pack -> "classpath:" + pack.about().file()).toList();
    String list = files.size() == 1 ? files.get(0) : "[" + String.join(", ", files) + "]";
    if (list.length() > MAX_WIDTH && isCompact && files.size() <= 4) {
      line(level, key + ": [" + String.join(", ", files.subList(0, 2)) + ",");
      line(level + 1, String.join(", ", files.subList(2, files.size())) + "]");
    } else if (list.length() > MAX_WIDTH) {
      line(level, key + ":");
      files.forEach(file -> line(level + 1, "- " + file));
    } else if (!files.isEmpty()) {
      line(level, key + ": " + list);
    }
  }

  private void check(String id, Map<String, Value> keys) {
    if (keys.size() > 1) {
      section(3, id, keys);
    } else {
      keys.forEach((key, value) -> line(3, id, Value.field(key, value).because(value.remark())));
    }
  }

  private void shortSection(String name, Map<String, Value> entries) {

    List<String> remarks =
        entries.values().stream()
            .map(Value::remark)
            .filter(one -> !one.isEmpty())
            .distinct()
            .toList();
    if (isCompact && !entries.isEmpty() && remarks.size() <= 1) {
      line(2, name, new Value.Fields(entries).because(String.join("", remarks)));
    } else {
      section(2, name, entries);
    }
  }

  private void section(int level, String name, Map<String, Value> entries) {
    if (!entries.isEmpty()) {
      line(level, name + ":");
      entries.forEach((key, value) -> line(level + 1, key, value));
    }
  }

  private void line(int level, String line) {
    text.append("  ".repeat(level)).append(line).append('\n');
  }

  private void line(int level, String key, Value value) {
    line(level, key + ": " + ValueText.line(value));
  }
}
