package dev.panopticon.core.internal.text;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names that Kubernetes generates for the pods of a workload.
 *
 * <p>The prefix is {@code NAME-HASH-} for a deployment, and {@code NAME-} for a daemon set. It is
 * cut to 58 characters, and 5 random ones are added. The pods of a stateful set are {@code
 * NAME-ORDINAL}.
 *
 * <p>A cut name can be ambiguous. Workloads that share their first 58 characters select each
 * other's pods. The pods of {@code NAME-WORD} can also pass for those of {@code NAME} if the cut is
 * in that word, and what is left of it has no vowel or more than 10 characters.
 */
public final class PodNames {
  /** The labels that name the pod of a target. */
  public static final List<String> LABELS =
      List.of("pod", "kubernetes_pod_name", "k8s_pod_name", "k8s.pod.name");

  /** In a rule file, {@code cart-*} stands for the pods of the workload cart. */
  public static final String WILDCARD = "-*";

  /** The hash of a replica set. It is no word, unlike "exporter" in node-exporter-x2x4b. */
  public static final String HASH = "(?:[a-z]*[0-9][a-z0-9]*|[a-f]{3,}|[^aeiou-]{5,})";

  /** The workloads with these endings replace each other in a release. */
  public static final List<String> VARIANTS =
      List.of("-canary", "-stable", "-primary", "-blue", "-green");

  private static final String VARIANT = "(?:" + String.join("|", VARIANTS) + ")?";

  private static final int MAX_PREFIX = 58;

  /** The longest name that leaves room for two hyphens and a hash of 10 characters. */
  private static final int MAX_UNCUT = MAX_PREFIX - 12;

  private static final String RANDOM = "[a-z0-9]{5}";

  /** What follows the name of a deployment in the patterns of rule files. */
  public static final String DEPLOYMENT_SUFFIX = "-[a-z0-9]+-" + RANDOM;

  /**
   * A pod whose prefix has the full length: with a hash, with its start or none, or cut in the
   * name.
   */
  private static final Pattern LONGEST =
      Pattern.compile(
          "(?=.{63}$)(?:(.{46,})-[^aeiou-]{5,}-|(.{47,})-[^aeiou-]*|(.{58}))" + RANDOM + "$");

  /** The regular expression for the wildcard, after a name that is never cut. */
  private static final String SUFFIX = VARIANT + "-(?:" + HASH + "-[^-]{5}|[^-]+)";

  /** A regular expression for a pod, whose first group is the name before the wildcard. */
  private static final String PARTS = "(.+?)" + SUFFIX;

  private static final Pattern NAME = Pattern.compile(PARTS);

  /**
   * A cron job puts the minutes since 1970 where a deployment has a hash, which never starts with
   * these digits.
   */
  private static final Pattern OF_CRON_JOB = Pattern.compile(".+-[23][0-9]{7}-[a-z0-9]{5}");

  private static final Pattern OF_EXPORTER =
      Pattern.compile("exporter(?:-[a-z0-9-]+)?-" + HASH + "-" + RANDOM + "$");

  private PodNames() {}

  /** Returns whether the name of a workload is so long that those of its pods may be cut. */
  public static boolean mayBeCut(String workload) {
    return workload.length() > MAX_UNCUT;
  }

  /** Returns whether a name ends like a pod of a deployment that only runs an exporter. */
  public static boolean isOfExporter(String name) {
    return OF_EXPORTER.matcher(name).find();
  }

  /** Returns whether a pod is one run of a cron job. */
  public static boolean isOfCronJob(String pod) {
    return OF_CRON_JOB.matcher(pod).matches();
  }

  /** Returns the shortest name that selects a pod with the wildcard; empty if there is none. */
  public static String stem(String pod) {
    String owner = ownerIfCut(pod);
    if (owner.length() == MAX_PREFIX) {
      return owner;
    }
    Matcher parts = NAME.matcher(owner.isEmpty() ? pod : owner + "-0");
    return parts.matches() ? parts.group(1) : "";
  }

  /**
   * Returns what is left of the workload's name in a pod name of the full length; otherwise empty.
   */
  public static String ownerIfCut(String pod) {
    Matcher parts = LONGEST.matcher(pod);
    return parts.matches() ? parts.replaceFirst("$1$2$3") : "";
  }

  /** Returns a name that Kubernetes could generate from a prefix. */
  public static String generated(String prefix) {
    return cut(prefix) + "bcdfg";
  }

  private static String cut(String prefix) {
    return prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX));
  }

  /** Returns the regular expression for the pods of a workload; {@code escape} quotes a name. */
  public static String pattern(String name, UnaryOperator<String> escape) {
    String whole = "(" + escape.apply(name) + ")" + suffix(name.length());
    return name.length() > MAX_PREFIX ? whole + "|" + escape.apply(cut(name)) + RANDOM : whole;
  }

  /** Returns the regular expression for the wildcard after a name of this length. */
  private static String suffix(int length) {
    if (length <= MAX_UNCUT || length > MAX_PREFIX) {
      return SUFFIX;
    }
    int room = MAX_PREFIX - length;
    Set<String> endings = new LinkedHashSet<>();
    endings.add(VARIANT + "-(?:[0-9]+|(?:[^aeiou-]{5,}-|[^aeiou-]{0," + room + "})" + RANDOM + ")");
    VARIANTS.stream()
        .filter(variant -> variant.length() >= room)
        .forEach(variant -> endings.add(variant.substring(0, room) + RANDOM));
    return "(?:" + String.join("|", endings) + ")";
  }

  /** Returns the regular expression for the pods that {@link #DEPLOYMENT_SUFFIX} misses, if any. */
  public static Optional<String> cutPattern(String deployment, UnaryOperator<String> escape) {
    String start = cut(deployment + "-");
    return deployment.length() <= MAX_UNCUT
        ? Optional.empty()
        : Optional.of(
            escape.apply(start) + "[^aeiou-]{" + (MAX_PREFIX - start.length()) + "}" + RANDOM);
  }

  /**
   * Returns a regular expression whose first group finds a name in all pods that it selects with
   * this suffix. Names with the same expression select different pods. It is empty if there is no
   * such expression.
   */
  public static Optional<String> nameFinder(String name, String suffix) {
    if (!suffix.equals(suffix(name.length())) || name.length() > MAX_PREFIX) {
      return Optional.empty();
    }
    // The end of a name such as api-v2 could pass for a hash, so it is found by its length.
    return Optional.of(
        name.length() <= MAX_UNCUT && isStem(name)
            ? PARTS
            : "(.{" + name.codePointCount(0, name.length()) + "}).+");
  }

  /** Returns the name in a result of {@link #pattern}; empty for any other string. */
  public static String ofPattern(String pattern) {
    return pattern.startsWith("(") && pattern.contains(VARIANT)
        ? pattern.substring(1, pattern.indexOf(')'))
        : "";
  }

  /** Shortens the patterns in a selector that is only shown to people. */
  public static String abbreviate(String selector) {
    String shorter = selector;
    for (int length = MAX_UNCUT; length <= MAX_PREFIX; length++) {
      shorter = shorter.replace(suffix(length), length < MAX_PREFIX ? "-.+" : ".+");
    }
    return shorter;
  }

  /** Returns whether a name is the stem of all pods that it selects with the wildcard. */
  public static boolean isStem(String name) {
    return stem(name + "-bcdfg").equals(name);
  }
}
