package dev.panopticon.rules.problem;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * The kinds of problems that can be found in rule files. Each has an {@linkplain #id() id}, such as
 * {@code PAN-012}, that stays the same in all versions.
 *
 * <p>The descriptions of the constants use these terms:
 *
 * <ul>
 *   <li>A <em>voter</em> is one of the instances that a check rates, such as one of three etcd
 *       servers.
 *   <li>A <em>vote</em> is the rating of one voter. The {@code combine} key of a check says how the
 *       votes become the rating of the check.
 *   <li>The <em>source</em> answers the queries. It is a Prometheus server or a set of saved
 *       samples.
 * </ul>
 */
public enum Code {
  /** The file is not valid YAML. */
  SYNTAX(1, Severity.ERROR),
  /** A file is missing or unreadable, or is outside the folder of the cluster file. */
  FILE(2, Severity.ERROR),
  /** A map has the same key twice. */
  DUPLICATE_KEY(3, Severity.ERROR),
  /** A rule file contains an unknown key, for example a misspelled one. */
  UNKNOWN_KEY(4, Severity.ERROR),
  /** A required key is missing. */
  MISSING_KEY(5, Severity.ERROR),
  /** A value has the wrong type, such as a map instead of a string. */
  SHAPE(6, Severity.ERROR),
  /** A key has a value that it does not accept. */
  VALUE(7, Severity.ERROR),
  /** An id or name contains characters that are not allowed, or is a reserved word. */
  NAME(8, Severity.ERROR),
  /** Two components, checks or other items have the same id. */
  DUPLICATE_ID(9, Severity.ERROR),
  /** A name refers to a component, check, group member or role that does not exist. */
  UNKNOWN_NAME(10, Severity.ERROR),
  /** A parameter is used or given a value, but is not declared. */
  UNKNOWN_PARAMETER(11, Severity.ERROR),
  /** A parameter has no default, and no value was set for it. */
  MISSING_PARAMETER(12, Severity.ERROR),
  /**
   * The value of a parameter has the wrong type, or is outside its declared {@code min} and {@code
   * max}.
   */
  PARAMETER_VALUE(13, Severity.ERROR),
  /** Two declarations of the same parameter conflict in type, default or range. */
  PARAMETER_CLASH(14, Severity.ERROR),
  /**
   * A check has a condition for the rating critical, which is not allowed. Conditions can be given
   * only for healthy and warning; a value that meets neither is critical.
   */
  CRITICAL_CONDITION(15, Severity.ERROR),
  /**
   * The {@code voters} key, which gives the instances that a check expects, is missing or invalid.
   */
  VOTERS(16, Severity.ERROR),
  /**
   * The {@code combine} key of a check requires an impossible number of instances, for example 4
   * healthy instances when there are only 3.
   */
  RUNG(17, Severity.ERROR),
  /**
   * A dependency in {@code depends-on} maps ratings inconsistently: a worse rating of the
   * dependency would give the component a better rating. An example is a map that turns warning
   * into critical, but critical into warning.
   */
  IMPACT(18, Severity.ERROR),
  /**
   * Components or parameters depend on each other in a cycle, or files extend each other in a
   * cycle.
   */
  CYCLE(19, Severity.ERROR),
  /** Two keys cannot be used together, or a key has no effect without another one. */
  CONFLICT(20, Severity.ERROR),
  /**
   * A query is not valid PromQL, or a parameter is inserted at a position in the query where its
   * type is not allowed.
   */
  QUERY(21, Severity.ERROR),
  /** An expression has a syntax error. */
  EXPRESSION_SYNTAX(30, Severity.ERROR),
  /** A reserved word is used as a name. */
  RESERVED_WORD(31, Severity.ERROR),
  /**
   * An expression, such as the {@code healthy} condition of a check, uses a name that is not
   * defined.
   */
  EXPRESSION_NAME(32, Severity.ERROR),
  /**
   * An expression uses a value of the wrong type, for example by comparing a number with a string.
   */
  EXPRESSION_TYPE(33, Severity.ERROR),
  /** An expression uses unsupported syntax. */
  EXPRESSION_FEATURE(34, Severity.ERROR),
  /**
   * A check can never give one of its ratings. For example, every value that meets the {@code
   * warning} condition also meets the {@code healthy} condition, so no value is a warning.
   */
  UNREACHABLE_BAND(41, Severity.WARNING),
  /**
   * As a value increases, its rating gets worse and then better again. This usually means a gap
   * between two conditions.
   */
  NOT_MONOTONE(42, Severity.WARNING),
  /**
   * The {@code warning} condition is written like an alert: it describes the bad values instead of
   * those that are still acceptable.
   */
  ALARM_CONDITION(43, Severity.WARNING),
  /**
   * An expression computes a majority by division, such as {@code n / 2 + 1}, instead of calling
   * {@code quorum(n)}.
   */
  HAND_WRITTEN_QUORUM(44, Severity.WARNING),
  /**
   * A check requires a majority of an even number of instances. This adds no fault tolerance: 4
   * instances tolerate one failure, just as 3 do.
   */
  EVEN_QUORUM(45, Severity.WARNING),
  /** A check requires a majority of only two instances, so neither of them may fail. */
  QUORUM_OF_TWO(46, Severity.WARNING),
  /**
   * A condition hard-codes the number of expected instances, such as 3. It should probably use the
   * parameter that holds this number.
   */
  LITERAL_SIZE(47, Severity.WARNING),
  /** A component queries metrics, but does not check that its exporters are up. */
  NO_JOBS(48, Severity.WARNING),
  /** A component depends on no other component, and no other component depends on it. */
  ORPHAN(49, Severity.WARNING),
  /** A parameter is never used, or its value reaches no component. */
  UNUSED_PARAMETER(50, Severity.WARNING),
  /** A check has no title. */
  NO_TITLE(51, Severity.WARNING),
  /** A query drops the label that identifies the instance, for example by aggregation. */
  NO_VOTER_LABEL(52, Severity.WARNING),
  /** Two checks have the same query. */
  SHARED_QUERY(53, Severity.WARNING),
  /**
   * A check applies {@code combine: worst} to an {@code up} metric, so a single target that is down
   * makes the whole check critical.
   */
  UP_UNDER_WORST(54, Severity.WARNING),
  /** No longer reported. It marked a direct dependency that an indirect one implies. */
  REDUNDANT_EDGE(55, Severity.WARNING),
  /** A check that can be critical has no runbook. */
  NO_RUNBOOK(56, Severity.WARNING),
  /** A condition, or part of one, has the same result for every sample. */
  CONSTANT_CONDITION(57, Severity.WARNING),
  /** A check expects every instance to report a metric that only the leader exports. */
  LEADER_ONLY(58, Severity.WARNING),
  /**
   * A condition compares a peer count with the total number of instances. An instance does not
   * count itself as a peer, so in a cluster of 3 it reports only 2.
   */
  SELF_COUNT(59, Severity.WARNING),
  /** The {@code until} date of a {@code suppress} entry has passed. */
  EXPIRED_SUPPRESSION(60, Severity.WARNING),
  /**
   * A {@code suppress} entry is unnecessary, because the problem that it suppresses does not occur.
   */
  STALE_SUPPRESSION(61, Severity.WARNING),
  /** A rule test has no expectations, so it cannot fail. */
  TEST_EXPECTS_NOTHING(70, Severity.ERROR),
  /** An expectation in a rule test names a component, check or instance that does not exist. */
  TEST_PATH(71, Severity.ERROR),
  /** A rule test changes or removes samples that are not in its test data. */
  TEST_SERIES(72, Severity.ERROR),
  /** A rule test changes samples that no query selects, so the change has no effect. */
  TEST_SERIES_UNASKED(73, Severity.ERROR),
  /**
   * The {@code fail} or {@code answer} key of a rule test names a query that the rules do not
   * contain.
   */
  TEST_QUERY(74, Severity.ERROR),
  /** The samples of a rule test cannot be read or parsed. */
  TEST_SAMPLES(75, Severity.ERROR),
  /** The Prometheus server or other sample source rejected a query. */
  QUERY_REJECTED(76, Severity.ERROR),
  /**
   * The Prometheus server or other sample source did not answer, so the queries could not be
   * checked.
   */
  UNANSWERED(77, Severity.ERROR),
  /** The result of a query is not an instant vector. */
  NO_VECTOR(78, Severity.ERROR),
  /** A query returns no samples. */
  NO_SAMPLES(79, Severity.WARNING),
  /** The samples returned by a query lack the label that identifies their instance. */
  VOTER_LABEL(80, Severity.ERROR),
  /** A query returned samples for fewer instances than the check expects. */
  TOO_FEW_VOTERS(81, Severity.WARNING),
  /** A query returned samples for instances that the check does not expect. */
  TOO_MANY_VOTERS(82, Severity.WARNING),
  /** The {@code split-by} key of a check lists a label value that no sample has. */
  SPLIT_UNSEEN(83, Severity.WARNING),
  /**
   * A query returned samples, but none of them can be rated, for example because all are NaN or
   * fail the {@code valid} condition.
   */
  NEVER_USABLE(84, Severity.WARNING),
  /** The rule files exceed a built-in limit, such as the maximum size of a file. */
  LIMIT(85, Severity.ERROR),
  /** An expression or the key {@code failed} needs a label or a value that no sample has. */
  LABEL_UNSEEN(86, Severity.WARNING),
  /** A check defines a named query or value, but does not use it for its rating. */
  UNRATED_NUMBER(87, Severity.WARNING),
  /** A component has no checks and no dependency that affects it, so it is always healthy. */
  NOTHING_ASKED(88, Severity.WARNING),
  /** A component file is not included by any cluster file in the checked folder. */
  NOT_INCLUDED(89, Severity.WARNING),
  /**
   * The {@code fold} key aggregates the samples of each query before an expression combines them,
   * which gives a wrong result. For example, the minimum free space is divided by the minimum size
   * of a different disk.
   */
  FOLDED_FIRST(90, Severity.WARNING),
  /**
   * An expression divides by a queried number, and the check does not handle the case that this
   * number is 0.
   */
  UNGUARDED_DIVISOR(91, Severity.WARNING),
  /** A query is written like an alert: it returns samples only while something is wrong. */
  ALERT_AS_QUERY(92, Severity.WARNING),
  /** A check cannot be exported as Prometheus recording rules. */
  NOT_EXPORTABLE(93, Severity.ERROR),
  /**
   * A file of trend checks (one whose name ends in {@code -trends}) is included as a separate
   * component instead of being merged with the component of the system that it monitors. Its faults
   * therefore do not affect the components that depend on that system.
   */
  SEPARATE_TRENDS(94, Severity.WARNING),
  /**
   * A check rates a {@code histogram_quantile} but has no {@code idle} condition. The quantile is
   * NaN when there is no traffic, so the check fails although nothing is wrong.
   */
  QUANTILE_WITHOUT_IDLE(95, Severity.WARNING),
  /**
   * The key {@code exporter}, {@code undercount}, {@code machines} or {@code voters} is set on a
   * check or component where it cannot work. An example is {@code machines} on a component that has
   * no check of single instances.
   */
  INEFFECTIVE_KEY(96, Severity.WARNING),

  /**
   * A query selects a label value that probably matches nothing. The value either looks like a
   * variable of another tool, such as {@code $region}, or contains a no-break space. It is sent to
   * the server unchanged.
   */
  FOREIGN_VARIABLE(97, Severity.WARNING),

  /**
   * A counter is compared with a limit. A counter only grows, so the check would keep failing until
   * the process restarts.
   */
  RAW_COUNTER(98, Severity.WARNING),

  /**
   * The server answered a query, but added advice on how the query is written. For example,
   * Prometheus points out when {@code rate()} is applied to a metric that might not be a counter.
   */
  SOURCE_HINT(99, Severity.WARNING),

  /**
   * The Prometheus recording rules that are exported from a check cannot rate it. Either the check
   * has several queries whose samples PromQL cannot match with each other, or its series are stored
   * by several servers, or its job pushes its samples.
   */
  NOT_JOINABLE(100, Severity.WARNING),

  /** A limit seems to be in another unit than its value, such as 90 for a share from 0 to 1. */
  WRONG_UNIT(101, Severity.WARNING),

  /** The key {@code failed} of a request check misses the status codes of an outage. */
  UNCOUNTED_FAILURES(102, Severity.WARNING),

  /** An override replaces a request check of a pack with the formula of an earlier release. */
  RELEASED_FORMULA(103, Severity.WARNING),

  /** A query is valid, but seems to measure something else than was meant. */
  WRONG_QUANTITY(104, Severity.WARNING),

  /** A component of a stack states no kind, although that decides how much its outage counts. */
  MISSING_KIND(105, Severity.WARNING),

  /**
   * A file that was written for an earlier release misses an improvement, or has a limit that is
   * now rated differently. Only the command {@code panopticon check} reports this, without changing
   * its exit code.
   */
  UPGRADE_STEP(106, Severity.WARNING);

  private static final Set<Code> OF_SOURCE =
      EnumSet.of(
          QUERY_REJECTED,
          UNANSWERED,
          NO_VECTOR,
          NO_SAMPLES,
          VOTER_LABEL,
          TOO_FEW_VOTERS,
          TOO_MANY_VOTERS,
          SPLIT_UNSEEN,
          NEVER_USABLE,
          LABEL_UNSEEN,
          RAW_COUNTER,
          SOURCE_HINT,
          NOT_JOINABLE);

  private static final String REFERENCE =
      "https://github.com/panopticon-dev/panopticon/blob/main/rules/PROBLEMS.md";

  private final String id;
  private final Severity severity;

  Code(int number, Severity severity) {
    String digits = Integer.toString(number);
    this.id = "PAN-" + "0".repeat(3 - digits.length()) + digits;
    this.severity = severity;
  }

  /**
   * Returns whether problems with the given id are found by running the queries, and not by reading
   * the rule files alone. {@link dev.panopticon.rules.live.LiveCheck} finds such problems, using a
   * Prometheus server or saved samples.
   *
   * @param id the id of a problem code, such as {@code PAN-079}
   */
  public static boolean isOfSource(String id) {
    return OF_SOURCE.stream().anyMatch(code -> code.id().equals(id));
  }

  /** Returns whether the given string is the id of a problem code, such as {@code PAN-012}. */
  public static boolean isKnown(String id) {
    return Arrays.stream(values()).anyMatch(code -> code.id().equals(id));
  }

  /** Returns whether problems of this kind are errors or warnings. */
  public Severity severity() {
    return severity;
  }

  /** Returns the id of this code, such as {@code PAN-012}. It stays the same in all versions. */
  public String id() {
    return id;
  }

  /** Returns the explanation of this code, with a wrong and a corrected example. */
  public Explanation explanation() {
    return Explanation.of(id());
  }

  /**
   * Returns a link to the web page that explains this kind of problem and how to fix it. For
   * example, the link for {@code PAN-012} ends in {@code PROBLEMS.md#pan-012}.
   */
  public String reference() {
    return REFERENCE + '#' + id().toLowerCase(Locale.ROOT);
  }
}
