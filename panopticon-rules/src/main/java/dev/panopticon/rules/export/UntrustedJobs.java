package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSelector.JOB;
import static dev.panopticon.rules.export.CheckSelector.UP;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.union;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the jobs that exported rules cannot rate: those whose targets several servers have stored,
 * and those that push their samples although a check expects their {@code up}. If the ruler allows
 * it, one rule records them for all checks.
 *
 * @param ups the selectors of {@code up} with a job in the checks of the cluster
 */
record UntrustedJobs(Ruler ruler, List<CheckSelector> ups) {
  private static final String REASON = "reason";
  private static final String REPLICAS = "replicas";
  private static final String PUSHES = "pushes";

  /** The reason of the series that each evaluation writes. It has no job. */
  private static final String NONE = "none";

  /** The series that an OTLP receiver and the Pushgateway write for each job that pushes. */
  private static final String OF_PUSHES =
      "{" + new LabelMatcher("__name__", List.of("target_info", "push_time_seconds")) + "}";

  static UntrustedJobs of(Ruler ruler, Cluster cluster) {
    return new UntrustedJobs(
        ruler,
        cluster.components().stream()
            .flatMap(component -> component.checks().stream())
            .flatMap(check -> CheckSelector.ifExported(ruler, check).stream())
            .filter(one -> one.isUp() && one.job().isPresent())
            .distinct()
            .toList());
  }

  RecordingRule rule() {
    List<Promql> jobs = new ArrayList<>();
    jobs.add(withReason(copies(List.of(UP), replicaLabels()), REPLICAS));
    pushes(ups).stream().reduce(Promql::or).ifPresent(all -> jobs.add(withReason(all, PUSHES)));
    jobs.add(Promql.zero(REASON, NONE));
    return ruler
        .rule(ruler.series(Series.UNTRUSTED_JOBS), union(jobs))
        .withComment(
            """
            Jobs that two servers have stored, or that push their samples and so have no 'up'. The last series
            shows that this rule has run. Without it, all checks are unknown.\
            """);
  }

  /** Keeps a result unless the rule that records the jobs has failed. */
  static Promql whileKnown(Ruler ruler, Promql result) {
    return ruler.isInOrder()
        ? result.when(ruler.fresh(ruler.series(Series.UNTRUSTED_JOBS).with(REASON, NONE)))
        : result;
  }

  private static Promql withReason(Promql series, String reason) {
    return series.by("group", List.of(JOB)).withLabel(REASON, reason);
  }

  /** Returns a sample while the job of a selector has replicas. Without a job, any job counts. */
  Promql replicated(List<CheckSelector> selectors, Set<String> labels) {
    boolean haveJobs = selectors.stream().allMatch(one -> one.job().isPresent());
    return replicatedJobs(haveJobs ? matchers(selectors) : List.of(""), labels);
  }

  private Promql replicatedJobs(List<String> jobs, Set<String> labels) {
    return isRecorded(labels)
        ? union(recorded(ruler.series(Series.UNTRUSTED_JOBS).with(REASON, REPLICAS), jobs))
        : copies(jobs.stream().map(job -> UserQuery.of(UP, job).text()).toList(), labels);
  }

  /**
   * Returns the copies of series whose target has no {@code up} that {@link #replicated} reads,
   * while any job has replicas. The series of a Pushgateway or of federation have none, and the
   * matchers of the export may exclude it. If a check expects the {@code up}, it reports its
   * absence instead.
   */
  Optional<Promql> replicatedWithoutUp(List<CheckSelector> selectors, Set<String> labels) {
    boolean hasMatch = !ruler.options().match().isEmpty();
    if (!hasMatch && selectors.stream().anyMatch(one -> one.job().isEmpty())) {
      return Optional.empty(); // The replicas of any job count already.
    }
    List<CheckSelector> others = selectors.stream().filter(one -> !expectsUp(one)).toList();
    Promql anyReplicas =
        hasMatch ? copies(List.of(UP), "", labels) : replicatedJobs(List.of(""), labels);
    return others.stream()
        .map(one -> one.job().orElse(""))
        .distinct()
        .map(job -> ruler.scraped(UP, job))
        .reduce(Promql::or)
        .map(up -> copiesOf(others, labels).unless(on(JOB, "instance"), up).when(anyReplicas));
  }

  private boolean expectsUp(CheckSelector selector) {
    return ups.stream().anyMatch(up -> up.job().equals(selector.job()));
  }

  /** Returns samples while the job of a selector pushes. */
  List<Promql> pushing(List<CheckSelector> selectors) {
    List<CheckSelector> expectingUp = selectors.stream().filter(this::expectsUp).toList();
    return ruler.isInOrder()
        ? recorded(ruler.series(Series.UNTRUSTED_JOBS).with(REASON, PUSHES), matchers(expectingUp))
        : pushes(expectingUp);
  }

  /** Returns the samples of both {@link #replicated} and {@link #pushing}, in a shorter form. */
  List<Promql> replicatedOrPushing(List<CheckSelector> withJobs, Set<String> labels) {
    if (isRecorded(labels)) {
      Series all = ruler.series(Series.UNTRUSTED_JOBS);
      boolean areNamed = withJobs.stream().noneMatch(one -> one.jobName().orElse("").isEmpty());
      return recorded(areNamed ? all : all.except(REASON, List.of(NONE)), matchers(withJobs));
    }
    List<Promql> both = new ArrayList<>(List.of(replicated(withJobs, labels)));
    both.addAll(pushing(withJobs));
    return both;
  }

  private boolean isRecorded(Set<String> labels) {
    return ruler.isInOrder() && labels.equals(replicaLabels());
  }

  private Set<String> replicaLabels() {
    return new TreeSet<>(ruler.options().replicaLabels().names());
  }

  private static List<Promql> recorded(Series series, List<String> jobs) {
    return jobs.stream().map(job -> UserQuery.of(series.selector(), job).operand()).toList();
  }

  private List<Promql> pushes(List<CheckSelector> withJobs) {
    return matchers(withJobs).stream()
        .map(job -> ruler.scraped(OF_PUSHES, job).unless(on(JOB), ruler.scraped(UP, job)))
        .toList();
  }

  /** Returns matchers for the jobs of some selectors, with all plain names in one. */
  private static List<String> matchers(List<CheckSelector> withJobs) {
    List<String> names =
        withJobs.stream().flatMap(one -> one.jobName().stream()).distinct().toList();
    List<String> matchers = new ArrayList<>();
    if (!names.isEmpty()) {
      matchers.add(new LabelMatcher(JOB, names).toString());
    }
    withJobs.stream()
        .filter(one -> one.jobName().isEmpty())
        .flatMap(one -> one.job().stream())
        .distinct()
        .forEach(matchers::add);
    return matchers;
  }

  /**
   * Returns the series that are stored more than once. It selects only series with a replica label,
   * which takes no time while there are none.
   */
  Promql copiesOf(List<CheckSelector> selectors, Set<String> replicaLabels) {
    return union(
        selectors.stream().map(one -> copies(List.of(one.text()), replicaLabels)).toList());
  }

  private Promql copies(List<String> selectors, Set<String> replicaLabels) {
    return copies(selectors, ruler.options().match(), replicaLabels);
  }

  private static Promql copies(List<String> selectors, String match, Set<String> replicaLabels) {
    List<Promql> labelled = new ArrayList<>();
    for (String selector : selectors) {
      for (String label : replicaLabels) {
        String ofReplicas = UserQuery.of(selector, Names.label(label) + "!=\"\"").text();
        Promql series = UserQuery.of(ofReplicas, match).operand();
        labelled.add(
            UserQuery.of(selector, "").mayMixMetrics() ? CheckLabels.withMetric(series) : series);
      }
    }
    Promql renamed = union(labelled);
    for (String label : replicaLabels) {
      renamed = Names.isLabel(label) ? renamed : CheckLabels.renamed(renamed, label);
    }
    return renamed
        .without("count", replicaLabels.stream().map(CheckLabels::ofSeries).toList())
        .apply(">", 1);
  }
}
