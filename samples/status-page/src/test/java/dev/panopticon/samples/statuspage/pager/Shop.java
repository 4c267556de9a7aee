package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The true state of a small cluster. Each component runs on three nodes and needs two of them. The
 * database also has a disk. Requests fail after a bad release, and while the database or the cache
 * is out.
 */
record Shop(Set<Fault> faults) {
  private static final Map<String, Cluster> LOADED = new ConcurrentHashMap<>();

  static final List<String> COMPONENTS = List.of("db", "web", "cache", "host");
  static final List<String> NODES = List.of("node1", "node2", "node3");
  static final Shop HEALTHY = new Shop(Set.of());
  static final Fault LOW_DISK = new Fault("db", "low disk");
  static final Fault FULL_DISK = new Fault("db", "full disk");
  static final Fault ERRORS = new Fault("web", "errors");
  static final Fault TOTAL_ERRORS = new Fault("web", "total errors");

  /** The addresses of the probe, and the backends of the proxy. */
  static final Map<String, List<String>> TARGETS =
      Map.of("probe", List.of("blog", "login"), "proxy", List.of("cart", "search"));

  /** The rule files that describe the shop. */
  enum Rules {
    /** The example of the documentation, in which every change takes effect at once. */
    PLAIN("shop", Map.of("db", Set.of("web"))),

    /** A file with hold times, a symptom, a guess, machines and exporters. */
    DRAFT("draft", Map.of("db", Set.of("web"), "host", Set.of("db", "web", "cache"))),

    /** The draft with teams, a probe and a proxy. */
    SITE("site", DRAFT.dependents);

    private final String file;
    private final Map<String, Set<String>> dependents;

    Rules(String file, Map<String, Set<String>> dependents) {
      this.file = file;
      this.dependents = dependents;
    }

    Cluster whole() {
      return load(file);
    }

    Cluster cutOff() {
      return load((this == SITE ? DRAFT : this).file + "-cut-off");
    }

    /** Returns whether a component is another one, or depends on it for certain. */
    boolean isOrNeeds(String component, String other) {
      return component.equals(other)
          || dependents.getOrDefault(other, Set.of()).contains(component);
    }
  }

  /**
   * Something that is broken.
   *
   * @param place the node on which the component is down, the state of its disk, or errors
   */
  record Fault(String component, String place) {
    /** Returns the id of the check that finds it. */
    String check() {
      if (isOfTarget()) {
        return component.equals("probe") ? "reachable" : "backends";
      }
      return NODES.contains(place) ? "up" : place.substring(place.indexOf(' ') + 1);
    }

    boolean isOfTarget() {
      return TARGETS.containsKey(component);
    }

    @Override
    public String toString() {
      return component + " (" + place + ")";
    }
  }

  private static Cluster load(String name) {
    return LOADED.computeIfAbsent(
        name, key -> RuleFiles.load(Path.of("src/test/resources/alertmanager", key + ".yaml")));
  }

  /** Returns the faults of a node that is gone. */
  static List<Fault> lost(String node) {
    return COMPONENTS.stream().map(component -> new Fault(component, node)).toList();
  }

  Shop with(Collection<Fault> more) {
    Set<Fault> all = new HashSet<>(faults);
    all.addAll(more);
    return new Shop(all);
  }

  Shop without(Collection<Fault> repaired) {
    Set<Fault> rest = new HashSet<>(faults);
    repaired.forEach(rest::remove);
    return new Shop(rest);
  }

  /**
   * Returns a copy whose disk is {@code ok}, {@code low} or {@code full}. A full one is low, too.
   */
  Shop withDisk(String state) {
    List<Fault> levels = List.of(LOW_DISK, FULL_DISK);
    return without(levels).with(levels.subList(0, List.of("ok", "low", "full").indexOf(state)));
  }

  /** Returns a copy with a release that is {@code good}, {@code flawed} for 8 %, or {@code bad}. */
  Shop withRelease(String state) {
    List<Fault> levels = List.of(ERRORS, TOTAL_ERRORS);
    return without(levels).with(levels.subList(0, List.of("good", "flawed", "bad").indexOf(state)));
  }

  /** Returns a copy whose requests fail if the database or the cache is out. */
  Shop withEffects() {
    boolean isOut =
        faults.stream()
            .filter(fault -> List.of("db", "cache").contains(fault.component()))
            .anyMatch(fault -> severity(fault) == Rating.CRITICAL);
    return isOut ? with(List.of(ERRORS, TOTAL_ERRORS)) : this;
  }

  Shop only(Predicate<Fault> wanted) {
    return new Shop(faults.stream().filter(wanted).collect(Collectors.toSet()));
  }

  List<Fault> faultsOf(String component) {
    return faults.stream().filter(fault -> fault.component().equals(component)).toList();
  }

  /** Returns the rating that a fault leads to, given the other faults of its component. */
  Rating severity(Fault fault) {
    if (fault.check().equals("errors") || fault.isOfTarget()) {
      return Rating.CRITICAL;
    }
    if (!NODES.contains(fault.place())) {
      return faults.contains(FULL_DISK) ? Rating.CRITICAL : Rating.WARNING;
    }
    long down =
        faultsOf(fault.component()).stream().filter(one -> NODES.contains(one.place())).count();
    return down > 1 ? Rating.CRITICAL : Rating.WARNING;
  }

  /** Returns what Prometheus answers. */
  Snapshot snapshot(Collection<Query> queries, Instant at) {
    return snapshot(queries, Set.of(), at);
  }

  /** Returns what Prometheus answers if the queries that contain one of some words time out. */
  Snapshot snapshot(Collection<Query> queries, Set<String> slow, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      boolean isSlow = slow.stream().anyMatch(query.text()::contains);
      answers.put(query, isSlow ? Answer.failed("timed out") : answer(query.text()));
    }
    return new Snapshot(at, answers);
  }

  /** Returns the snapshot of a Prometheus that is down. */
  static Snapshot noAnswers(Collection<Query> queries, Instant at) {
    Map<Query, Answer> answers = new HashMap<>();
    queries.forEach(query -> answers.put(query, Answer.failed("connection refused")));
    return new Snapshot(at, answers);
  }

  private Answer answer(String query) {
    if (query.equals("db_disk_level")) {
      int level = faults.contains(FULL_DISK) ? 2 : faults.contains(LOW_DISK) ? 1 : 0;
      return Answer.of(Sample.of(Labels.of(query), level));
    }
    if (query.startsWith("web_")) {
      int failed = faults.contains(TOTAL_ERRORS) ? 100 : faults.contains(ERRORS) ? 8 : 0;
      return Answer.of(Sample.of(Labels.of(query), query.equals("web_failed") ? failed : 100));
    }
    String owner = query.split("_", 2)[0];
    if (TARGETS.containsKey(owner)) {
      String label = owner.equals("probe") ? "instance" : "backend";
      return Answer.of(
          TARGETS.get(owner).stream()
              .map(one ->
                  Sample.of(
                      Labels.of(query, label, one), faults.contains(new Fault(owner, one)) ? 0 : 1))
              .toList());
    }
    String job = COMPONENTS.stream().filter(query::contains).findFirst().orElseThrow();
    return Answer.of(NODES.stream().map(node -> up(job, node)).toArray(Sample[]::new));
  }

  private Sample up(String job, String node) {
    String instance = node + ":900" + COMPONENTS.indexOf(job);
    return Sample.of(
        Labels.of("up", "job", job, "instance", instance),
        faults.contains(new Fault(job, node)) ? 0 : 1);
  }
}
