package dev.panopticon.prometheus.internal.adapt;

import static dev.panopticon.prometheus.internal.query.ScrapedJobs.job;
import static dev.panopticon.prometheus.internal.query.ScrapedJobs.matchers;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import dev.panopticon.prometheus.internal.query.ScrapedJobs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers {@code up} for jobs that push their samples, and so have no such series. Use one instance
 * for one fetch.
 *
 * <p>An instance that stops pushing has no sample, like a target that was removed. It is not given
 * the value 0, because most instances that push get a new name with every restart. A warning of the
 * answer names it instead.
 */
public final class PushedJobs implements Function<Set<Query>, Map<Query, Answer>> {
  private static final String UP = "up";
  private static final String METRIC = "pushed_metric";
  private static final int MAX_OWN_METRICS = 20;
  private static final int MAX_NAMED = 5;
  private static final String TOO_RARE =
      "; the likely cause is that pushes are further apart than the limit of 3 minutes";

  private final Function<Set<Query>, Map<Query, Answer>> send;
  private final QueryAges ages;

  /** The jobs found so far, by the matchers of their {@code up}. */
  private final Map<List<String>, Presence> pushed = new LinkedHashMap<>();

  /** The keys of {@link #pushed}, by their matcher on the job. */
  private final Map<String, List<List<String>>> pushedByJob = new HashMap<>();

  /** The jobs that have an instance without a name. */
  private final Set<String> unnamed = new HashSet<>();

  /** Wraps a function that sends queries to one server, all for the same time. */
  public PushedJobs(Function<Set<Query>, Map<Query, Answer>> send, QueryAges ages) {
    this.send = send;
    this.ages = ages;
  }

  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(queries));
    Map<Query, List<String>> missing = missingUp(queries, answers);
    if (!missing.isEmpty()) {
      findPushed(missing, queries);
    }
    if (pushed.isEmpty()) {
      return answers;
    }
    Map<Query, Query> replaced = new LinkedHashMap<>();
    for (Query query : queries) {
      String asked = QueryFacts.of(query.text()).withoutExcuseOfDown().text();
      String text = withPresence(asked);
      if (!query.isTimed() && !text.equals(asked)) {
        replaced.put(query, ages.rewrite(query, text));
      }
    }
    answers.putAll(AnswerMaps.ask(send, replaced));
    nameStopped(missing, answers);
    nameUnnamed(missing, answers);
    return answers;
  }

  /** Returns the matchers of each query like {@code up{job="a"}} that has no samples. */
  private static Map<Query, List<String>> missingUp(
      Set<Query> queries, Map<Query, Answer> answers) {
    Map<Query, List<String>> missing = new LinkedHashMap<>();
    for (Query query : queries) {
      if (!query.isTimed()
          && answers.get(query) instanceof Answer.Samples found
          && found.samples().isEmpty()
          && !found.isPartial()) {
        ScrapedJobs.ofUp(query)
            .filter(up -> !job(up).isEmpty())
            .ifPresent(up -> missing.put(query, up));
      }
    }
    missing.values().removeIf(up -> isRestScraped(up, answers));
    return missing;
  }

  /**
   * Returns whether the job has targets for the opposite of one of these matchers. A label such as
   * {@code mountpoint} selects some series of a scraped job, but never its {@code up}.
   */
  private static boolean isRestScraped(List<String> up, Map<Query, Answer> answers) {
    return up.stream()
        .filter(matcher -> matcher.contains("=~") && !matcher.equals(job(up)))
        .map(matcher -> matcher.replaceFirst("=~", "!~"))
        .anyMatch(opposite -> hasTargets(job(up), opposite, answers));
  }

  private static boolean hasTargets(String job, String matcher, Map<Query, Answer> answers) {
    return answers.entrySet().stream()
        .filter(one -> one.getValue() instanceof Answer.Samples found && !found.samples().isEmpty())
        .flatMap(one -> ScrapedJobs.ofUp(one.getKey()).stream())
        .anyMatch(up -> up.contains(job) && up.contains(matcher));
  }

  /** A job stays without {@code up} if this fails, which never makes its rating better. */
  private void findPushed(Map<Query, List<String>> missing, Set<Query> queries) {
    Set<String> jobs = missing.values().stream().map(ScrapedJobs::job).collect(Collectors.toSet());
    Map<String, List<Selector>> selectors =
        queries.stream()
            .map(query -> QueryFacts.of(query.text()))
            .filter(query -> query.jobMatchers().stream().anyMatch(jobs::contains))
            .flatMap(query -> query.selectors().stream())
            .collect(Collectors.groupingBy(selector -> job(matchers(selector))));
    Map<List<String>, Query> probes = new LinkedHashMap<>();
    Map<String, List<String>> metrics = new HashMap<>();
    for (List<String> up : missing.values()) {
      List<String> own =
          metrics.computeIfAbsent(
              job(up), job -> ownMetrics(selectors.getOrDefault(job, List.of())));
      probes.put(up, probe(up, own));
    }
    AnswerMaps.ask(send, probes)
        .forEach((up, answer) -> presence(answer).ifPresent(found -> add(up, found)));
  }

  private void add(List<String> up, Presence presence) {
    pushed.put(up, presence);
    pushedByJob.computeIfAbsent(job(up), job -> new ArrayList<>()).add(up);
  }

  /** Leaves out recorded series and alerts, which can outlive the job. */
  private static List<String> ownMetrics(List<Selector> selectors) {
    return selectors.stream()
        .flatMap(selector -> selector.metric().stream())
        .filter(name -> !name.contains(":") && !name.startsWith("ALERTS"))
        .distinct()
        .limit(MAX_OWN_METRICS)
        .toList();
  }

  /** Returns a query with a sample for each metric that the job had within the last hour. */
  private static Query probe(List<String> up, List<String> ownMetrics) {
    return Query.of(
        Stream.concat(Stream.of(UP, Presence.PUSH_TIME, Presence.TARGET_INFO), ownMetrics.stream())
            .distinct()
            .map(name ->
                "label_replace(count(last_over_time(%1$s{%2$s}[1h])), \"%3$s\", \"%1$s\", \"\", \"\")"
                    .formatted(name, String.join(",", up), METRIC))
            .collect(Collectors.joining(" or ")));
  }

  private static Optional<Presence> presence(Answer probe) {
    if (!(probe instanceof Answer.Samples found) || found.isPartial()) {
      return Optional.empty();
    }
    List<String> metrics =
        found.samples().stream()
            .map(sample -> sample.labels().value(METRIC))
            .filter(name -> name.matches("\\w+"))
            .distinct()
            .sorted()
            .toList();
    if (metrics.isEmpty() || metrics.contains(UP)) {
      return Optional.empty();
    }
    return Optional.of(
        new Presence(
            Stream.of(Presence.PUSH_TIME, Presence.TARGET_INFO)
                .filter(metrics::contains)
                .findFirst()
                .map(List::of)
                .orElse(metrics)));
  }

  /** Replaces each instant selector of {@code up} that selects a pushed job. */
  private String withPresence(String query) {
    QueryFacts facts = QueryFacts.of(query);
    if (!facts.reads(UP)) {
      return query;
    }
    List<Edit> edits = new ArrayList<>();
    Set<PromqlExpression> needSelector = new HashSet<>();
    for (PromqlExpression part : parts(facts)) {
      if (part instanceof Shifted || (part instanceof Range range && !range.isSubquery())) {
        needSelector.addAll(part.operands());
      } else if (part instanceof Selector up && up.isOf(UP) && !needSelector.contains(up)) {
        List<String> matchers = matchers(up);
        matchers.stream()
            .flatMap(matcher -> pushedByJob.getOrDefault(matcher, List.of()).stream())
            .filter(matchers::containsAll)
            .map(pushed::get)
            .findFirst()
            .ifPresent(
                presence -> edits.add(Edit.replace(up, presence.up(String.join(",", matchers)))));
      }
    }
    return ParsedQuery.edit(query, edits);
  }

  /** Names the samples of the queries that select only a job with an unnamed instance. */
  private void nameUnnamed(Map<Query, List<String>> missing, Map<Query, Answer> answers) {
    missing.forEach((query, up) -> {
      if (answers.get(query) instanceof Answer.Samples present && UnnamedInstance.isIn(present)) {
        unnamed.add(job(up));
      }
    });
    if (unnamed.isEmpty()) {
      return;
    }
    answers.replaceAll((query, answer) -> {
      List<PromqlExpression> parts = parts(QueryFacts.of(query.text()).withoutExcuseOfDown());
      List<String> selected =
          parts.stream()
              .filter(Selector.class::isInstance)
              .map(part -> job(matchers((Selector) part)))
              .toList();
      return !selected.isEmpty() && unnamed.containsAll(selected) && UnnamedInstance.isKeptBy(parts)
          ? UnnamedInstance.name(answer)
          : answer;
    });
  }

  private void nameStopped(Map<Query, List<String>> missing, Map<Query, Answer> answers) {
    Map<Query, List<String>> stopped = new LinkedHashMap<>();
    ask(missing, Presence::lastUp)
        .forEach((query, past) -> {
          if (past instanceof Answer.Samples seen
              && answers.get(query) instanceof Answer.Samples present) {
            stopped.put(query, stopped(present, seen.samples()));
          }
        });
    stopped.values().removeIf(List::isEmpty);
    Map<Query, List<String>> incomplete = new LinkedHashMap<>(missing);
    incomplete.keySet().retainAll(stopped.keySet());
    Map<Query, Answer> rare = ask(incomplete, Presence::rare);
    stopped.forEach((query, names) -> {
      boolean isRare =
          rare.get(query) instanceof Answer.Samples slow
              && slow.samples().stream().map(PushedJobs::instance).anyMatch(names::contains);
      if (answers.get(query) instanceof Answer.Samples present) {
        List<String> warnings = new ArrayList<>(present.warnings());
        warnings.add(
            Text.list(names.stream().map(Text::visible).toList(), MAX_NAMED)
                + " stopped pushing within the last hour"
                + (isRare ? TOO_RARE : ""));
        answers.put(query, new Answer.Samples(present.samples(), warnings, present.missing()));
      }
    });
  }

  /** Asks a question about each of these jobs that pushes. */
  private Map<Query, Answer> ask(
      Map<Query, List<String>> jobs, BiFunction<Presence, String, String> question) {
    Map<Query, Query> queries = new LinkedHashMap<>();
    jobs.forEach((query, up) -> {
      Presence presence = pushed.get(up);
      if (presence != null) {
        queries.put(query, Query.of(question.apply(presence, String.join(",", up))));
      }
    });
    return AnswerMaps.ask(send, queries);
  }

  /** Returns the instances that are no longer present, the most recent first. */
  private static List<String> stopped(Answer.Samples present, List<Sample> lastUp) {
    Set<String> pushing =
        present.samples().stream().map(PushedJobs::instance).collect(Collectors.toSet());
    return lastUp.stream()
        .sorted(
            Comparator.comparingDouble(Sample::value)
                .reversed()
                .thenComparing(PushedJobs::instance))
        .map(PushedJobs::instance)
        .filter(instance -> !pushing.contains(instance))
        .distinct()
        .toList();
  }

  private static String instance(Sample sample) {
    return sample.labels().value("instance");
  }

  /** Returns the whole query first, and then its parts; nothing if it cannot be parsed. */
  private static List<PromqlExpression> parts(QueryFacts query) {
    return query.tree().map(PromqlExpression::all).orElse(List.of());
  }
}
