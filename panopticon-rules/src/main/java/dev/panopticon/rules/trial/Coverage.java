package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A coverage report that shows which parts of the rules are exercised by tests. Each such part is a
 * {@link Goal}. {@link RuleTests#coverage()} creates the report.
 *
 * @param goals all goals, reached or not, in the order in which they appear in the rules
 */
public record Coverage(List<Goal> goals) {

  /** The kinds of rule parts that coverage is measured for. */
  public enum Kind {
    /**
     * The goal of testing a check at all. It is reached if a test has an expectation for the check,
     * or gives it a rating other than healthy.
     */
    CHECK,
    /**
     * The goal of testing one possible rating of a check or a group, for example that a check
     * becomes critical when most of its instances fail. It is reached if a test produces that
     * rating.
     */
    RUNG,
    /**
     * The goal of testing one outcome of a check's conditions. It is reached if a test has a sample
     * with that outcome. A sample can:
     *
     * <ul>
     *   <li>meet the {@code healthy} condition
     *   <li>meet the {@code warning} condition
     *   <li>meet neither of them (reported as {@code else})
     *   <li>fail the {@code valid} condition
     *   <li>meet the {@code idle} condition
     * </ul>
     */
    BAND,
    /**
     * The goal of testing a dependency between two components. It is reached if, in a test, a fault
     * of one component affects the component that depends on it. Dependencies that never affect a
     * rating, such as those marked {@code maybe}, are not counted.
     */
    EDGE;

    /**
     * Returns the name that coverage reports use for this kind of rule part.
     *
     * <ul>
     *   <li>{@code check}: a check as a whole
     *   <li>{@code rung}: one rating that a check or a group of components can get, such as
     *       critical
     *   <li>{@code band}: one way in which a check can classify a sample, such as "meets the {@code
     *       warning} condition"
     *   <li>{@code edge}: a dependency between two components
     * </ul>
     */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One entry of a coverage report: something in the rules that a test should exercise. An example
   * is "the check {@code consul/raft-leader} becomes critical".
   *
   * @param rules the cluster file that the entry belongs to
   * @param kind what is to be exercised: a check, a rating, an outcome of a check's conditions, or
   *     a dependency
   * @param path the name of the check ({@code consul/raft-leader}), of the dependency ({@code
   *     consul -> host}) or of the group of components
   * @param what the rating or outcome that a test should produce, such as {@code healthy}. It is
   *     empty if the entry is for a whole check or for a dependency.
   * @param isReached whether a test has exercised this entry
   */
  public record Goal(Path rules, Kind kind, String path, String what, boolean isReached) {
    @Override
    public String toString() {
      return (kind.word() + " " + path + " " + what).strip();
    }
  }

  /**
   * Creates a coverage report with an immutable copy of the goals, which are the parts of the rules
   * that tests should exercise.
   */
  public Coverage {
    goals = List.copyOf(goals);
  }

  /** Returns the parts of the rules that no test exercises. */
  public List<Goal> missing() {
    return goals.stream().filter(goal -> !goal.isReached()).toList();
  }

  /**
   * Returns the report as text. For each cluster file, it has one line that counts the parts of the
   * rules that tests exercise, followed by one line for each part that no test exercises.
   */
  public String text() {
    StringBuilder text = new StringBuilder();
    Map<Path, List<Goal>> byRules =
        goals.stream()
            .collect(Collectors.groupingBy(Goal::rules, LinkedHashMap::new, Collectors.toList()));
    byRules.forEach((rules, ofRules) -> {
      List<String> counts = new ArrayList<>();
      for (Kind kind : Kind.values()) {
        List<Goal> ofKind = ofRules.stream().filter(g -> g.kind() == kind).toList();
        long reached = ofKind.stream().filter(Goal::isReached).count();
        counts.add("%d of %d %ss".formatted(reached, ofKind.size(), kind.word()));
      }
      text.append("%s: tests reach %s\n".formatted(rules, String.join(", ", counts)));
      ofRules.stream()
          .filter(goal -> !goal.isReached())
          .forEach(goal -> text.append("  not reached: ").append(goal).append('\n'));
    });
    return text.toString();
  }

  static Coverage of(List<RuleTest> tests) {
    Map<Path, List<RuleTest>> byRules = new LinkedHashMap<>();
    tests.forEach(
        test -> byRules.computeIfAbsent(test.rules(), rules -> new ArrayList<>()).add(test));
    List<Goal> goals = new ArrayList<>();
    byRules.forEach((rules, of) -> goals.addAll(new GoalCollector(rules, of).goals()));
    return new Coverage(goals);
  }

  /** Collects the goals of one rule file, and runs its tests to see which of them they reach. */
  private static final class GoalCollector {
    private final Path rules;
    private final List<RuleTest> tests;
    private final Set<String> reached = new HashSet<>();
    private final List<Goal> goals = new ArrayList<>();

    GoalCollector(Path rules, List<RuleTest> tests) {
      this.rules = rules;
      this.tests =
          tests.stream().filter(test -> !(test.run() instanceof TestResult.Broken)).toList();
    }

    List<Goal> goals() {
      tests.forEach(this::collect);
      Optional<Cluster> cluster =
          tests.stream()
              .findFirst()
              .flatMap(first -> first.setup().rules().load(Map.of(), new Problems()))
              .or(() -> tests.stream().findFirst().flatMap(this::cluster));
      cluster.ifPresent(this::addGoals);
      return goals;
    }

    private Optional<Cluster> cluster(RuleTest test) {
      return test.setup().cluster(test.setup().rules());
    }

    private void collect(RuleTest test) {
      List<ClusterStatus> statuses =
          cluster(test)
              .map(new BandRecorder(reached)::instrument)
              .map(instrumented -> test.statuses(instrumented, test.snapshots()))
              .orElse(List.of());
      for (int i = 0; i < statuses.size(); i++) {
        collect(statuses.get(i), test.steps().get(i).expectation());
      }
    }

    private void collect(ClusterStatus status, Expectation expected) {
      for (ComponentStatus component : status.components()) {
        String id = component.component().id();
        component.component().group().ifPresent(group -> reached.add(rung(id, component.own())));
        for (CheckStatus check : component.checks()) {
          String path = id + "/" + check.check().id();
          if (!check.rating().isHealthy() || expected.names(path)) {
            reached.add(path);
          }
          check
              .votes()
              .map(votes -> check.check().combination().rate(votes, check.check().silence()))
              .ifPresent(rating -> reached.add(rung(path, rating)));
        }
        for (Dependency edge : component.component().dependencies()) {
          Rating other =
              status.component(edge.on()).map(ComponentStatus::rating).orElse(Rating.HEALTHY);
          if (!edge.impact().passes(other).isHealthy()) {
            reached.add(edge(id, edge));
          }
        }
      }
    }

    private void addGoals(Cluster cluster) {
      PossibleRatings possibleRatings = new PossibleRatings(cluster);
      for (Component component : cluster.components()) {
        if (cluster
            .discovery()
            .filter(all -> all.members().containsKey(component.id()))
            .isPresent()) {
          continue; // the check of a family's discovery is not written by the user
        }
        component.checks().forEach(check -> addGoals(component.id() + "/" + check.id(), check));
        component.group().ifPresent(group -> addGoals(component.id(), group));
        for (Dependency edge : component.dependencies()) {
          if (possibleRatings.canWorsen(edge)) {
            add(Kind.EDGE, edge(component.id(), edge), "", edge(component.id(), edge));
          }
        }
      }
    }

    private void addGoals(String path, Group group) {
      for (Rating rating : PossibleRatings.ofVotes(group)) {
        add(Kind.RUNG, path, rating.word(), rung(path, rating));
      }
    }

    private void addGoals(String path, Check check) {
      add(Kind.CHECK, path, "", path);
      for (Rating rating : PossibleRatings.ofVotes(check)) {
        add(Kind.RUNG, path, rating.word(), rung(path, rating));
      }
      List<String> bands = new ArrayList<>(List.of("healthy"));
      check.bands().warning().ifPresent(warning -> bands.add("warning"));
      bands.add("else");
      if (RequestQueries.rule(check).isEmpty()) { // a request check cannot have 'valid'
        check.bands().valid().ifPresent(valid -> bands.add("unusable by valid"));
      }
      check.idle().ifPresent(idle -> bands.add("idle"));
      bands.forEach(band -> add(Kind.BAND, path, band, BandRecorder.band(path, band)));
    }

    private void add(Kind kind, String path, String what, String key) {
      goals.add(new Goal(rules, kind, path, what, reached.contains(key)));
    }

    private static String rung(String path, Rating rating) {
      return "rung " + path + " " + rating.word();
    }

    private static String edge(String from, Dependency edge) {
      return from + " -> " + edge.on();
    }
  }

  /**
   * Instruments rules so that their conditions record the bands that samples fall into.
   *
   * @param reached collects the {@link #band} key of each reached band
   */
  record BandRecorder(Set<String> reached) {

    static String band(String check, String band) {
      return "band " + check + " " + band;
    }

    Cluster instrument(Cluster cluster) {
      List<Component> components = new ArrayList<>();
      for (Component component : cluster.components()) {
        List<Check> checks =
            component.checks().stream().map(check -> instrument(component, check)).toList();
        components.add(Components.withChecks(checks, component));
      }
      return cluster.withComponents(components);
    }

    private Check instrument(Component component, Check check) {
      String path = component.id() + "/" + check.id();
      Check.Builder builder = check.toBuilder().bands(instrument(path, check.bands()));
      check.idle().ifPresent(idle -> builder.idle(recording(idle, band(path, "idle"), "")));
      return builder.build();
    }

    private Bands instrument(String check, Bands bands) {
      Optional<Condition> valid =
          bands.valid().map(one -> recording(one, "", band(check, "unusable by valid")));
      String below = bands.warning().isPresent() ? "" : band(check, "else");
      Condition healthy = recording(bands.healthy(), band(check, "healthy"), below);
      Optional<Condition> warning =
          bands.warning().map(one -> recording(one, band(check, "warning"), band(check, "else")));
      return new Bands(valid, healthy, warning, bands.otherwise(), bands.expect());
    }

    private Condition recording(Condition condition, String where, String otherwise) {
      return condition.withTest(row -> {
        Truth truth = condition.of(row);
        switch (truth) {
          case HOLDS -> reached.add(where);
          case FAILS -> reached.add(otherwise);
          case UNDEFINED -> {}
        }
        return truth;
      });
    }
  }
}
