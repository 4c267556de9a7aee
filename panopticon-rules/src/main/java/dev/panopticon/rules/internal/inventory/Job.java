package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.PodNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A job of the server, or one application in a job that several share.
 *
 * @param label the value of the label {@code job}
 * @param name the name of the application; for a whole job, the same as the label
 * @param where the label values that select the application; empty for a whole job
 * @param presence the selectors, joined by {@code or}, of which each running instance has series
 */
public record Job(String label, String name, Map<String, List<String>> where, String presence)
    implements Comparable<Job>, Call.Caller {
  public static final String UP = "up";
  public static final String TARGET_INFO = "target_info";
  public static final String PUSH_TIME = "push_time_seconds";

  /** Holds the job of a group if the Pushgateway is scraped without {@code honor_labels}. */
  public static final String EXPORTED = "exported_job";

  /** The Prometheus operator scrapes a second port of its own pods, in the same job. */
  public static final String SIDECAR = "endpoint=\"reloader-web\"";

  public static final String NO_SIDECAR = SIDECAR.replace("=", "!=");

  public static final String ANY = "job!=\"\"";

  // A query may repeat its matchers in many selectors.
  private static final int MAX_INCLUDED_LENGTH =
      StoreLimits.MAX_QUERY_BYTES / StoreLimits.MAX_LISTED;
  private static final int MAX_EXCLUDED_LENGTH = 1200;

  private static final Comparator<Job> ORDER =
      Comparator.comparing(Job::title)
          .thenComparing(job -> job.where().toString())
          .thenComparing(Job::presence);

  public Job {
    where = where.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(where));
  }

  /** Returns a job that is not split. */
  public static Job whole(String label, String presence) {
    return new Job(label, label, Map.of(), presence);
  }

  /** Returns the distinct job labels of some jobs. */
  public static List<String> labels(Collection<Job> jobs) {
    return jobs.stream().map(Job::label).distinct().toList();
  }

  /** Returns the part of this job that has these label values as well. */
  public Job part(String partName, Map<String, String> values) {
    Map<String, List<String>> lists = new LinkedHashMap<>();
    values.forEach((key, value) -> lists.put(key, List.of(value)));
    return selecting(partName, lists);
  }

  /** Returns the part of this job that has one of these values for each label. */
  public Job selecting(String partName, Map<String, List<String>> values) {
    Map<String, List<String>> all = new LinkedHashMap<>(where);
    all.putAll(values);
    return new Job(label, partName, all, presence);
  }

  /**
   * Returns a matcher for the series of some jobs. A server limits the length of a query, so for
   * many jobs it matches all jobs, and the caller must filter the results.
   */
  public static String among(List<String> labels) {
    String matcher = new LabelMatcher("job", labels).toString();
    return matcher.length() > MAX_INCLUDED_LENGTH ? ANY : matcher;
  }

  /** Returns matchers that exclude as many of some jobs as fit. The caller must skip the others. */
  public static String except(Collection<String> labels) {
    List<String> fitting = new ArrayList<>();
    int length = 0;
    for (String label : labels) {
      length += label.length() + 1;
      if (length <= MAX_EXCLUDED_LENGTH) {
        fitting.add(label);
      }
    }
    return fitting.isEmpty() ? ANY : ANY + "," + new LabelMatcher("job", fitting).negated();
  }

  /** Returns whether it is selected by the names of its instances, which new ones do not have. */
  public boolean listsInstances() {
    return where.containsKey("instance")
        || where.getOrDefault("pod", List.of()).stream()
            .anyMatch(pod -> !pod.endsWith(PodNames.WILDCARD));
  }

  /** Returns whether it is selected by the names of its pods. */
  public boolean selectsPods() {
    return where.keySet().stream().anyMatch(Workload::selectsPods);
  }

  /** Returns whether its instances push their samples, and so have no {@code up}. */
  public boolean pushes() {
    return !presence.equals(UP);
  }

  /** Returns whether it pushes, and nothing but its own metrics shows that it runs. */
  public boolean hasOnlyOwnMetrics() {
    return pushes() && !usesGateway() && !presence.equals(TARGET_INFO);
  }

  /** Returns whether it pushes to a Pushgateway. */
  public boolean usesGateway() {
    return presence.equals(PUSH_TIME);
  }

  /** Returns its name for the user, such as {@code kubernetes-pods/cart}. */
  public String title() {
    return name.equals(label) ? label : label + "/" + name;
  }

  /** Returns the matchers that select its series. */
  public String matchers() {
    List<LabelMatcher> matchers = new ArrayList<>(List.of(new LabelMatcher("job", List.of(label))));
    where.forEach((key, value) -> matchers.add(new LabelMatcher(key, value)));
    return matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(","));
  }

  /** Returns the query for the series that show which of its instances run. */
  public String series() {
    return ParsedQuery.addMatchers(matchers(), presence);
  }

  @Override
  public int compareTo(Job other) {
    return ORDER.compare(this, other);
  }

  /** Limits a query to the label {@code job}. A component adds its {@code where} by itself. */
  public String limit(String query) {
    return ParsedQuery.addMatchers(List.of(new LabelMatcher("job", List.of(label))), query);
  }
}
