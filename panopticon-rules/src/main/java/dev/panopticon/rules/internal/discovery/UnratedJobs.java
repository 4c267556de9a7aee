package dev.panopticon.rules.internal.discovery;

import static dev.panopticon.rules.internal.expression.Expression.comparison;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.expression.CompiledTest.Chain;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.Expression.Numeric.Constant;
import dev.panopticon.rules.internal.loader.JobScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the jobs that no component rates. A job counts as rated if a query of a check selects it by
 * the label {@code job}, if a check reads its {@code up}, or if a member of a family has its name.
 */
public final class UnratedJobs {

  private static final About ABOUT =
      new About(
          "Unrated jobs",
          "Jobs on the server that no component rates.",
          "First: `panopticon init --update` adds a component for each new job.",
          Map.of());

  /** Each job has one of these: {@code up} if it is scraped, and the other if it pushes. */
  private static final List<String> PRESENCE = List.of("up", "target_info");

  private static final String UNLESS = " unless on (job) ";

  /** A query has its matchers twice. */
  private static final int MAX_MATCHERS_LENGTH = StoreLimits.MAX_QUERY_BYTES / 2 - 1_000;

  /** The names in one matcher, which may grow by escapes. */
  private static final int MAX_NAMES_LENGTH = 3_000;

  private final Set<String> names = new TreeSet<>();

  /** Regular expressions for rated jobs, as PromQL string literals. */
  private final Set<String> patterns = new TreeSet<>();

  /** The selectors of {@code up} that name no job. */
  private final Set<String> targets = new TreeSet<>();

  private UnratedJobs() {}

  /**
   * Returns the queries for the jobs that none of some discovered clusters rates. Such a job has a
   * sample in each of them. There are several only if one would be too long.
   *
   * @param where the matchers that select the series of the clusters
   */
  public static List<Query> queries(List<Cluster> clusters, List<LabelMatcher> where) {
    UnratedJobs rated = new UnratedJobs();
    for (Cluster cluster : clusters) {
      rated.add(cluster.components(), cluster.discovery().map(Discovery::members).orElse(Map.of()));
    }
    return rated.others(where);
  }

  private void add(List<Component> components, Map<String, List<String>> members) {
    components.stream()
        .filter(component -> !members.containsKey(component.id()))
        .filter(component -> !component.about().equals(ABOUT) && !CatchAll.includes(component.id()))
        .flatMap(component -> component.checks().stream())
        .flatMap(check -> check.queries().stream())
        .distinct()
        .map(Query::text)
        // The jobs of a query in another dialect count as unrated, which is the safe mistake.
        .flatMap(query -> QueryFacts.of(query).parsed().stream())
        .forEach(query -> query.selectors().forEach(one -> addJobsOf(one, query)));
    List<String> ids =
        members.values().stream()
            .flatMap(List::stream)
            .map(id -> id.replace("-", "[-_. ]"))
            .toList();
    for (List<String> part : parts(ids, MAX_NAMES_LENGTH)) {
      // OpenTelemetry and the Prometheus operator put a namespace before the name.
      patterns.add("\"(?i)(.*/)?(%s)\"".formatted(String.join("|", part)));
    }
  }

  private void addJobsOf(Selector selector, ParsedQuery query) {
    List<Matcher> jobs = selector.jobs();
    for (Matcher job : jobs) {
      if (job.isEquality()) {
        names.add(job.value());
      } else {
        patterns.add(job.writtenValue());
      }
    }
    if (jobs.isEmpty() && selector.isOf("up")) {
      targets.add(query.text(selector));
    }
  }

  /** Divides strings into consecutive parts of a limited total length. */
  private static List<List<String>> parts(Collection<String> all, int maxLength) {
    List<List<String>> parts = new ArrayList<>();
    int length = maxLength;
    for (String one : all) {
      if (length + one.length() >= maxLength) {
        parts.add(new ArrayList<>());
        length = 0;
      }
      parts.get(parts.size() - 1).add(one);
      length += one.length() + 1;
    }
    return parts;
  }

  private List<Query> others(List<LabelMatcher> where) {
    List<String> matchers = new ArrayList<>();
    for (List<String> part : parts(names, MAX_NAMES_LENGTH)) {

      matchers.add(new LabelMatcher("job", part).negated());
    }
    patterns.forEach(pattern -> matchers.add("job!~" + pattern));
    List<String> exclusions = new ArrayList<>(matchers);
    targets.forEach(selector -> exclusions.add(UNLESS + selector));
    return exclusions.isEmpty()
        ? List.of(without(exclusions, where))
        : parts(exclusions, MAX_MATCHERS_LENGTH).stream()
            .map(part -> without(part, where))
            .toList();
  }

  private static Query without(List<String> exclusions, List<LabelMatcher> where) {
    StringBuilder matchers = new StringBuilder("job!=\"\"");
    StringBuilder rest = new StringBuilder();
    for (String one : exclusions) {
      if (one.startsWith(UNLESS)) {
        rest.append(one);
      } else {
        matchers.append(',').append(one);
      }
    }
    List<String> selectors =
        PRESENCE.stream().map(metric -> metric + "{" + matchers + "}").toList();
    return Query.of(
        ParsedQuery.addMatchers(where, "count by (job) (" + String.join(" or ", selectors) + ")")
            + rest);
  }

  /** Returns a check whose voters are healthy if any of the queries lacks them. */
  private static Check.Builder check(List<Query> queries) {
    Question question = Question.of(queries.get(0));
    Condition isRated = Condition.equalTo(0);
    if (queries.size() > 1) {
      List<Input> inputs = new ArrayList<>();
      List<Test> lacking = new ArrayList<>();
      for (Query query : queries) {
        lacking.add(comparison("==", new Numeric.Column(inputs.size()), new Constant(0)));
        inputs.add(Input.of("targets" + inputs.size(), query));
      }
      question =
          new Question(
              inputs,
              Optional.empty(),
              Optional.empty(),
              Optional.of(Question.Fold.SUM),
              OptionalDouble.of(0));
      isRated = new Condition("a component", "", new Chain(lacking, Truth.FAILS), List.of());
    }
    return Check.builder(
        "jobs", question, JobScope.VOTERS, Bands.healthy(isRated).withOtherwise(Rating.WARNING));
  }

  /** Returns the components and a further one, which is a warning while a job is unrated. */
  static List<Component> withCheck(
      List<Component> components, Map<String, List<String>> members, JobScope scope) {
    UnratedJobs rated = new UnratedJobs();
    rated.add(components, members);
    rated.names.addAll(scope.ignored());
    Check jobs =
        check(rated.others(scope.where()))
            .about(ABOUT)
            .fault("need rules")
            .combine(Combination.worst())
            .build();
    return withComponent(components, List.of(jobs));
  }

  /** Returns the components, and the one for unrated jobs with some checks. */
  static List<Component> withComponent(List<Component> components, List<Check> checks) {
    List<Component> all = new ArrayList<>(components);
    List<String> taken = all.stream().map(Component::id).toList();
    String id = CatchAll.ID;
    while (taken.contains(id)) {
      id += "-check";
    }
    Component.Builder added = Component.builder(id).about(ABOUT);
    checks.forEach(added::check);
    all.add(added.build());
    return all;
  }
}
