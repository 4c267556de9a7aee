package dev.panopticon.samples.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.month.EditedTemplates;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the last release and the checkout the same files and samples. Their ratings, ids, alert
 * labels and exit codes must be equal, unless {@link #INTENDED} says why not. Different root causes
 * are only written to {@code target/last-release.txt}, because the recorded days judge those.
 *
 * <p>{@code -Drelease=COMMIT -Dcandidate=COMMIT} compares any two commits, on the files that the
 * first can load, and allows no difference.
 */
class LastReleaseIT {
  private static final String LAST_RELEASE = "83a17421";
  private static final Pattern ALERT = Pattern.compile("\\{[^}]*}");

  /** Empty this list when {@link #LAST_RELEASE} changes. */
  private static final List<Intended> INTENDED =
      List.of(
          new Intended(
              "slow-server",
              "cluster",
              Change.BETTER,
              "a loop that fetches cluster.queries() was unknown for ever on a slow server"),
          new Intended(
              "peaks-of-a-value",
              ".*",
              Change.BETTER,
              "`for` did not ignore the repeated peaks of a value"),
          new Intended(
              "workloads",
              "kps-prometheus-node-exporter(/.*)?",
              Change.NEWLY_RATED,
              "a workload was left out as an exporter, although no component rated its targets"),
          new Intended(
              "needs-without-kind",
              ".*",
              Change.WORSE,
              "the outage of a pack with `needs` and without `kind` was lowered by a guess"));

  private enum Change {
    BETTER,
    WORSE,
    NEWLY_RATED
  }

  /**
   * A wrong result of the release that has been corrected.
   *
   * @param trait what an input must have to be affected
   * @param subjects a regular expression for the checks and components whose ratings change
   */
  private record Intended(String trait, String subjects, Change change, String wrongResult) {}

  /** A fact that the builds disagree on. Its kind is rating, alerts, exit or causes. */
  private record Difference(String input, String kind, String subject, String was, String is) {
    boolean hasOnly(List<Change> changes) {
      if (was.isEmpty()) {
        return changes.contains(Change.NEWLY_RATED);
      }
      String order = ".wuc";
      return was.length() == is.length()
          && IntStream.range(0, was.length())
              .map(round -> order.indexOf(is.charAt(round)) - order.indexOf(was.charAt(round)))
              .allMatch(
                  step -> step == 0 || changes.contains(step > 0 ? Change.WORSE : Change.BETTER));
    }
  }

  private final Map<String, Set<String>> traits =
      new HashMap<>(Map.of("slow-server", Set.of("slow-server")));

  @TempDir private Path folder;

  @Test
  void checkout_onFilesOfTeams_behavesLikeTheLastRelease() throws Exception {
    String commit = System.getProperty("candidate", "");
    Build release = Build.ofCommit(System.getProperty("release", LAST_RELEASE), folder);
    Build candidate = commit.isEmpty() ? Build.ofCheckout() : Build.ofCommit(commit, folder);
    List<Intended> intended = commit.isEmpty() ? INTENDED : List.of();
    Path inputs = writeInputs();

    List<Difference> differences;
    try (EditedTemplates site = new EditedTemplates(folder.resolve("server"))) {
      Map<String, String> released = release.observe(inputs, site.history());
      if (commit.isEmpty()) {
        assertThat(refusedInputs(released)).as("inputs that the release refuses").isEmpty();
      }
      differences = compare(released, candidate.observe(inputs, site.history()));
    }

    Files.write(
        Path.of("target", "last-release.txt"), differences.stream().map(this::describe).toList());
    assertThat(
            differences.stream()
                .filter(one -> !isAllowed(one, intended, differences))
                .map(this::describe))
        .as("differences from %s that correct no wrong result", release.name())
        .isEmpty();
    assertThat(intended)
        .as("each intended difference occurs, so the inputs can show it")
        .allMatch(
            one ->
                differences.stream()
                    .anyMatch(
                        found ->
                            found.kind().equals("rating")
                                && isAllowed(found, List.of(one), differences)));
  }

  private Path writeInputs() throws Exception {
    Path inputs = folder.resolve("inputs");
    long seed = Long.getLong("seed", 1) << 32;
    for (int i = 0; i < (TestSize.isQuick() ? 80 : 300); i++) {
      traits.put("team-" + i, TeamFiles.write(seed + i, inputs.resolve("team-" + i)));
    }
    for (int i = 0; i < (TestSize.isQuick() ? 4 : 30); i++) {
      EditedTemplates.write(seed + i, inputs.resolve("workloads-" + i));
      traits.put("workloads-" + i, Set.of("workloads"));
    }
    return inputs;
  }

  private static List<Difference> compare(
      Map<String, String> release, Map<String, String> candidate) {
    assertThat(release.values())
        .as("the facts of the release")
        .anyMatch(fact -> fact.contains("severity=critical"));
    Set<String> refused = refusedInputs(release);
    Set<String> keys = new TreeSet<>(release.keySet());
    keys.addAll(candidate.keySet());
    List<Difference> differences = new ArrayList<>();
    for (String key : keys) {
      String was = release.getOrDefault(key, "");
      String is = candidate.getOrDefault(key, "");
      String[] words = key.split(" ", 3);
      if (!was.equals(is) && !refused.contains(words[0])) {
        differences.add(new Difference(words[0], words[1], words[2], was, is));
      }
    }
    return differences;
  }

  private static Set<String> refusedInputs(Map<String, String> facts) {
    return facts.entrySet().stream()
        .filter(fact -> fact.getValue().equals("refused"))
        .map(fact -> fact.getKey().split(" ", 2)[0])
        .collect(Collectors.toSet());
  }

  /** Alerts and exit codes may differ where the ratings or causes behind them do. */
  private boolean isAllowed(Difference difference, List<Intended> intended, List<Difference> all) {
    List<String> otherKinds =
        all.stream()
            .filter(one -> one.input().equals(difference.input()))
            .map(Difference::kind)
            .toList();
    return switch (difference.kind()) {
      case "causes" -> true;
      case "alerts" ->
          otherKinds.contains("causes")
              || otherKinds.contains("rating")
              || hasOnlyJoinedItsCause(difference);
      case "exit" ->
          difference.subject().equals("check")
              ? isAskedForItsKind(difference)
              : difference.subject().equals("status") && otherKinds.contains("rating");
      default ->
          difference.hasOnly(
              intended.stream()
                  .filter(one -> traitsOf(difference).contains(one.trait()))
                  .filter(one -> difference.subject().matches(one.subjects()))
                  .map(Intended::change)
                  .toList());
    };
  }

  /** In the release, a symptom that was noticed before its cause kept a group of its own. */
  private static boolean hasOnlyJoinedItsCause(Difference alerts) {
    Set<String> expected = new TreeSet<>();
    for (String alert : alertsIn(alerts.is())) {
      expected.add(
          alertsIn(alerts.was()).contains(alert) || !alert.contains("cause=")
              ? alert
              : inItsOwnGroup(alert));
    }
    return expected.equals(alertsIn(alerts.was()));
  }

  private static Set<String> alertsIn(String list) {
    return ALERT.matcher(list).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  private static String inItsOwnGroup(String alert) {
    String cause = alert.replaceAll(".*cause=([^,]*),.*", "$1");
    String component = alert.replaceAll(".*component=([^,]*),.*", "$1");
    return alert
        .replace("cause=" + cause + ", ", "")
        .replace("/" + cause + ",", "/" + component + ",");
  }

  /** The only new warning of {@code check} is PAN-105. */
  private boolean isAskedForItsKind(Difference exitCode) {
    return exitCode.is().equals("1")
        && traitsOf(exitCode).stream().anyMatch(trait -> trait.endsWith("-without-kind"));
  }

  private Set<String> traitsOf(Difference difference) {
    return traits.getOrDefault(difference.input(), Set.of());
  }

  private String describe(Difference one) {
    return "%n%s %s: %s of %s%n  was %s%n  is  %s"
        .formatted(one.input(), traitsOf(one), one.kind(), one.subject(), one.was(), one.is());
  }
}
