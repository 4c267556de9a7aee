package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Combination.Ladder;
import dev.panopticon.core.rating.Combination.Worst;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import java.util.List;
import java.util.Set;

/** Finds queries whose samples do not match the voters of their check. */
record QueryLint(String hostLabel) implements CheckLint {
  private static final String HOST = "host";

  /** Series that only the leader has, or has right; the others are silent, NaN or stale. */
  private static final Set<String> LEADER_ONLY =
      Set.of(
          "zk_followers",
          "zk_synced_followers",
          "zk_pending_syncs",
          "synced_followers",
          "consul_autopilot_healthy",
          "consul_autopilot_failure_tolerance",
          "vault_autopilot_healthy",
          "vault_autopilot_failure_tolerance",
          "nomad_nomad_autopilot_healthy",
          "nomad_nomad_autopilot_failure_tolerance",
          "swarm_manager_nodes",
          "swarm_manager_tasks_total");

  /** Counts of the others: who reports does not count itself. */
  private static final Set<String> SELF_COUNT =
      Set.of("gluster_peers_connected", "weave_connections", "gnatsd_varz_routes");

  @Override
  public void inspect(LintedCheck check) {
    List<QueryLocation> asked = QueryLocation.of(check.loaded());
    asked.forEach(query -> voterLabel(query, check));
    upUnderWorst(asked, check);
    asked.stream()
        .filter(query -> LEADER_ONLY.contains(query.metric()))
        .filter(query -> isVotedByAll(check))
        .forEach(query ->
            check.report(
                Code.LEADER_ONLY,
                query.place(),
                "only the leader reports %s, but all voters are expected to; write 'combine: best', so that one is enough"
                    .formatted(query.metric())));
    asked.stream()
        .filter(query -> SELF_COUNT.contains(query.metric()))
        .forEach(query -> selfCount(query, check));
  }

  private void voterLabel(QueryLocation query, LintedCheck check) {
    List<String> by = check.check().voters().by();
    List<String> joined = query.isFirst() ? by : check.check().question().joinOn().orElse(by);
    Aggregation.of(query.query().text())
        .filter(aggregation -> query.isFirst() || !aggregation.isTotal()) // holds for every voter
        .flatMap(aggregation ->
            joined.stream()
                .map(label -> label.equals(HOST) ? hostLabel : label)
                .filter(label -> !aggregation.has(label))
                .findFirst()
                .map(label -> lost(label, aggregation, query.isFirst())))
        .ifPresent(message -> check.report(Code.NO_VOTER_LABEL, query.place(), message));
  }

  private static String lost(String label, Aggregation aggregation, boolean isFirst) {
    String alternative = isFirst ? ", or write `by: []` if there is one sample for all voters" : "";
    return aggregation.maker().isPresent()
        ? "the sample that %s() makes has no label '%s' to identify its voter; query the samples themselves%s"
            .formatted(aggregation.maker().get(), label, alternative)
        : "after this aggregation, the samples have no label '%s' to identify their voter; keep it with `by (%s)`%s"
            .formatted(label, Names.label(label), alternative);
  }

  private static void upUnderWorst(List<QueryLocation> asked, LintedCheck check) {
    boolean isUp =
        !asked.isEmpty() && asked.stream().allMatch(query -> query.metric().matches("up|.*_up"));
    List<String> by = check.check().voters().by();
    boolean areTargets = by.contains("host") || by.contains("instance");
    if (isUp && areTargets && check.check().combination() instanceof Worst) {
      check.report(
          Code.UP_UNDER_WORST,
          check.place("combine"),
          "a single target that is down makes the whole check %s; remove 'combine', so that a majority decides"
              .formatted(check.check().bands().otherwise().word()));
    }
  }

  private static boolean isVotedByAll(LintedCheck check) {
    int expected = check.check().voters().expected();
    Combination combination = check.check().combination();
    return expected > 1
        && (combination instanceof Worst
            || (combination instanceof Ladder ladder && ladder.healthy().votesOf(expected) > 1));
  }

  private static void selfCount(QueryLocation query, LintedCheck check) {
    for (String key : List.of("healthy", "warning")) {
      check.term(key).stream()
          .flatMap(ExpressionNode::all)
          .filter(part -> part instanceof Binary binary && binary.isComparison())
          .flatMap(comparison -> comparison.parts().stream())
          .filter(part -> isWholeSize(part, check))
          .forEach(part -> selfCount(query, check.scalar(key).orElseThrow(), part, check));
    }
  }

  private static boolean isWholeSize(ExpressionNode term, LintedCheck check) {
    return term.isConstant(check.numbers())
        && term.number(check.parameters()) == check.check().voters().expected();
  }

  private static void selfCount(
      QueryLocation query, Scalar text, ExpressionNode size, LintedCheck check) {
    check.report(
        Code.SELF_COUNT,
        ExpressionLint.place(text, size),
        "%s does not count the instance that reports it, so it is at most %s of %s; compare with one less"
            .formatted(
                query.metric(),
                SampleText.number(check.check().voters().expected() - 1.0),
                SampleText.number(check.check().voters().expected())));
  }
}
