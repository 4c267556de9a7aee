package dev.panopticon.core.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that Kubernetes generates for the pods of a workload. */
public final class PodNames {
  /** The labels that name the pod of a target. */
  public static final List<String> LABELS =
      List.of("pod", "kubernetes_pod_name", "k8s_pod_name", "k8s.pod.name");

  /** In a rule file, {@code cart-*} stands for the pods of the workload cart. */
  public static final String WILDCARD = "-*";

  /** The hash of a replica set. It is no word, unlike "exporter" in node-exporter-x2x4b. */
  public static final String HASH = "(?:[a-z]*[0-9][a-z0-9]*|[a-f]{3,}|[^aeiou-]{5,})";

  /** The workloads with these endings replace each other in a release. */
  private static final String VARIANT = "(?:-canary|-stable|-primary|-blue|-green)?";

  /** The regular expression for the wildcard. */
  public static final String SUFFIX = VARIANT + "-(?:" + HASH + "-[^-]{5}|[^-]+)";

  /** A regular expression for a pod, whose first group is the name before the wildcard. */
  public static final String PARTS = "(.+?)" + SUFFIX;

  private static final Pattern NAME = Pattern.compile(PARTS);

  /**
   * A cron job puts the minutes since 1970 where a deployment has a hash, which never starts with
   * these digits.
   */
  private static final Pattern OF_CRON_JOB = Pattern.compile(".+-[23][0-9]{7}-[a-z0-9]{5}");

  private PodNames() {}

  /** Returns whether a pod is one run of a cron job. */
  public static boolean isOfCronJob(String pod) {
    return OF_CRON_JOB.matcher(pod).matches();
  }

  /** Returns the shortest name that selects a pod with the wildcard; empty if there is none. */
  public static String stem(String pod) {
    Matcher parts = NAME.matcher(pod);
    return parts.matches() ? parts.group(1) : "";
  }

  /** Returns the regular expression for the pods of a workload, whose name is escaped already. */
  public static String pattern(String name) {
    return "(" + name + ")" + SUFFIX;
  }

  /** Returns the name in such a pattern; empty for any other string. */
  public static String ofPattern(String pattern) {
    return pattern.startsWith("(") && pattern.endsWith(SUFFIX)
        ? pattern.substring(1, pattern.indexOf(')'))
        : "";
  }

  /** Shortens the patterns in a selector that is only shown to people. */
  public static String abbreviate(String selector) {
    return selector.replace(SUFFIX, "-.+");
  }

  /** Returns whether a name is the stem of all pods that it selects with the wildcard. */
  public static boolean isStem(String name) {
    return stem(name + "-bcdfg").equals(name);
  }
}
