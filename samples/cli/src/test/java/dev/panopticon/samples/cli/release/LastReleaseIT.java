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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
  private static final String LAST_RELEASE = "5b362167";

  /** Empty this list when {@link #LAST_RELEASE} changes. */
  private static final List<Intended> INTENDED =
      List.of(
          new Intended(
              "team-of-its-own",
              ".*cause=.*, severity=critical, team=\\w+",
              Change.NEW_ALERT,
              "the team of a service did not hear of an outage that another team had caused"),
          new Intended(
              "instances-come-and-go",
              ".*severity=critical.*",
              Change.ONE_ALERT_FOR_ONE_CHECK,
              "one check that kept failing and passing had two firing alerts, in two groups"),
          new Intended(
              "instances-come-and-go",
              "\\w+/(queue|errors)",
              Change.ENDS_WITH_ITS_OUTAGE,
              "a check that had only lacked samples stayed critical after its outage had ended"));

  /**
   * The seeds of files that every run includes, because few others have the same result. The first
   * has the intended alert, the second an alert that is reopened, the third one that the release
   * sent twice, and the fourth a check that ends with its outage.
   */
  private static final List<Long> RARE_SEEDS =
      List.of(
          (41873905L << 32) + 30,
          (41873905L << 32) + 1036,
          (76148372L << 32) + 191,
          (52464573L << 32) + 247);

  /** The letters of the ratings, from the best to the worst. */
  private static final String ORDER = ".wuc";

  private enum Change {
    BETTER,
    WORSE,
    NEWLY_RATED,
    NEW_ALERT,
    ONE_ALERT_FOR_ONE_CHECK,
    ENDS_WITH_ITS_OUTAGE
  }

  /**
   * A wrong result of the release that has been corrected.
   *
   * @param trait what an input must have to be affected, or its name if it has no traits
   * @param subjects a regular expression for the checks and components whose ratings change, or for
   *     the labels of an alert
   */
  private record Intended(String trait, String subjects, Change change, String wrongResult) {}

  /** A fact that the builds disagree on. Its kind is rating, alerts, exit or causes. */
  private record Difference(String input, String kind, String subject, String was, String is) {
    boolean hasOnly(List<Change> changes) {
      if (was.isEmpty()) {
        return changes.contains(Change.NEWLY_RATED);
      }
      return was.length() == is.length()
          && IntStream.range(0, was.length())
              .map(round -> ORDER.indexOf(is.charAt(round)) - ORDER.indexOf(was.charAt(round)))
              .allMatch(
                  step -> step == 0 || changes.contains(step > 0 ? Change.WORSE : Change.BETTER));
    }

    /** Returns the rounds in which two ratings of equal length differ. */
    IntStream rounds() {
      return IntStream.range(0, was.length()).filter(i -> was.charAt(i) != is.charAt(i));
    }

    /** Returns whether all alerts are kept, and the labels of each further one match a pattern. */
    boolean onlyAdds(String labels) {
      List<String> rest = new ArrayList<>(alerts(is));
      return alerts(was).stream().allMatch(rest::remove)
          && rest.stream().allMatch(one -> one.matches(labels));
    }

    /** Returns whether the only change is that some alerts are no longer sent twice. */
    boolean onlyDropsCopiesOf(Predicate<String> isOfOneFault) {
      List<String> dropped = new ArrayList<>(alerts(was));
      return alerts(is).stream().allMatch(dropped::remove)
          && alerts(is).containsAll(dropped)
          && dropped.stream().allMatch(isOfOneFault);
    }

    private static List<String> alerts(String list) {
      return Pattern.compile("\\{(.*?)}").matcher(list).results().map(one -> one.group(1)).toList();
    }
  }

  private final Map<String, Set<String>> traits = new HashMap<>();
  private final Map<String, String> released = new TreeMap<>();

  @TempDir private Path folder;

  @Test
  void checkout_onFilesOfTeams_behavesLikeTheLastRelease() throws Exception {
    String commit = System.getProperty("candidate", "");
    Build release = Build.ofCommit(System.getProperty("release", LAST_RELEASE), folder);
    Build candidate = commit.isEmpty() ? Build.ofCheckout() : Build.ofCommit(commit, folder);
    List<Intended> intended = commit.isEmpty() ? INTENDED : List.of();
    Path inputs = writeInputs();
    ChangedChecks.write(release, candidate, inputs);

    List<Difference> differences;
    try (EditedTemplates site = new EditedTemplates(folder.resolve("server"))) {
      released.putAll(release.observe(inputs, site.history()));
      if (commit.isEmpty()) {
        assertThat(refusedInputs(released))
            .as("inputs that the release refuses")
            .allMatch(
                input -> input.startsWith("check-") && !input.endsWith("/" + ChangedChecks.PLAIN));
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
        .allMatch(one -> differences.stream().anyMatch(found -> isIntended(found, List.of(one))));
  }

  private Path writeInputs() throws Exception {
    Path inputs = folder.resolve("inputs");
    long seed = Long.getLong("seed", 1) << 32;
    for (int i = 0; i < (TestSize.isQuick() ? 40 : 300); i++) {
      traits.put("team-" + i, TeamFiles.write(seed + i, inputs.resolve("team-" + i)));
    }
    for (long rare : RARE_SEEDS) {
      traits.put("team-" + rare, TeamFiles.write(rare, inputs.resolve("team-" + rare)));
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
      if (!was.equals(is)
          && !words[1].equals(Observer.ADVICE)
          && !differsAsThePack(key, release, candidate)
          && !hasNewAdvice(words[0] + " " + Observer.ADVICE + " " + words[2], release, candidate)
          && !refused.contains(words[0])) {
        differences.add(new Difference(words[0], words[1], words[2], was, is));
      }
    }
    return differences;
  }

  /**
   * The tests of a pack judge its corrections. An override may follow them, in the same rounds. But
   * a team's own limit may only follow a correction to the pack's new and better rating.
   */
  private static boolean differsAsThePack(
      String key, Map<String, String> release, Map<String, String> candidate) {
    String plain = key.replaceFirst("/\\S+", "/" + ChangedChecks.PLAIN);
    String was = release.getOrDefault(key, "");
    String is = candidate.getOrDefault(key, "");
    String packWas = release.getOrDefault(plain, "");
    String packIs = candidate.getOrDefault(plain, "");
    IntPredicate mayFollow =
        i ->
            !key.contains("/" + ChangedChecks.LIMIT)
                || (is.charAt(i) == packIs.charAt(i)
                    && ORDER.indexOf(is.charAt(i)) < ORDER.indexOf(was.charAt(i)));
    return key.startsWith("check-")
        && Stream.of(is, packWas, packIs).allMatch(one -> one.length() == was.length())
        && IntStream.range(0, was.length())
            .filter(i -> was.charAt(i) != is.charAt(i))
            .allMatch(i -> packWas.charAt(i) != packIs.charAt(i) && mayFollow.test(i));
  }

  /** A limit may get another meaning if {@code check} tells the team. */
  private static boolean hasNewAdvice(
      String key, Map<String, String> release, Map<String, String> candidate) {
    String advice = candidate.getOrDefault(key, "");
    return !advice.isEmpty() && !advice.equals(release.get(key));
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
              || isIntended(difference, intended);
      case "exit" -> difference.subject().equals("status") && otherKinds.contains("rating");
      default -> isIntended(difference, intended) || followsItsChecks(difference, all);
    };
  }

  /** A team's component or cluster may be better in the rounds in which a check has ended. */
  private boolean followsItsChecks(Difference difference, List<Difference> all) {
    Set<Integer> rounds =
        all.stream()
            .filter(one -> one.input().equals(difference.input()) && endsWithItsOutage(one))
            .flatMap(one -> one.rounds().boxed())
            .collect(Collectors.toSet());
    return !rounds.isEmpty()
        && !difference.subject().contains("/")
        && difference.hasOnly(List.of(Change.BETTER))
        && difference.rounds().allMatch(rounds::contains);
  }

  /**
   * Returns whether a check is only better in rounds in which all instances of its component are
   * up, and the release had already ended their outage.
   */
  private boolean endsWithItsOutage(Difference difference) {
    String[] ids = difference.subject().split("/", 2);
    String prefix = "%s rating %s/".formatted(difference.input(), ids[0]);
    String outage = released.getOrDefault(prefix + "up", released.get(prefix + "scrapes"));
    Path files = folder.resolve("inputs").resolve(difference.input());
    return difference.input().startsWith("team-")
        && ids.length == 2
        && outage != null
        && difference.hasOnly(List.of(Change.BETTER))
        && difference
            .rounds()
            .allMatch(round ->
                outage.charAt(round) == '.' && TeamFiles.isFaultless(files, ids[0], round));
  }

  private boolean isIntended(Difference difference, List<Intended> intended) {
    Stream<Intended> ofInput =
        intended.stream().filter(one -> traitsOf(difference).contains(one.trait()));
    return switch (difference.kind()) {
      case "alerts" ->
          ofInput.anyMatch(one ->
              switch (one.change()) {
                case NEW_ALERT -> difference.onlyAdds(one.subjects());
                case ONE_ALERT_FOR_ONE_CHECK ->
                    difference.onlyDropsCopiesOf(alert ->
                        alert.matches(one.subjects()) && hasOneCriticalCheck(difference, alert));
                case BETTER, WORSE, NEWLY_RATED, ENDS_WITH_ITS_OUTAGE -> false;
              });
      case "rating" -> {
        List<Change> changes =
            ofInput
                .filter(one -> difference.subject().matches(one.subjects()))
                .map(Intended::change)
                .toList();
        yield difference.hasOnly(changes)
            || (changes.contains(Change.ENDS_WITH_ITS_OUTAGE) && endsWithItsOutage(difference));
      }
      default -> false;
    };
  }

  /** Returns whether only one check of an alert's component has been critical in any round. */
  private boolean hasOneCriticalCheck(Difference difference, String alert) {
    String component = alert.replaceFirst(".*component=([^,]+).*", "$1");
    String prefix = "%s rating %s/".formatted(difference.input(), component);
    return released.entrySet().stream()
            .filter(fact -> fact.getKey().startsWith(prefix) && fact.getValue().contains("c"))
            .count()
        == 1;
  }

  private Set<String> traitsOf(Difference difference) {
    return traits.getOrDefault(difference.input(), Set.of(difference.input().split("/", 2)[0]));
  }

  private String describe(Difference one) {
    return "%n%s %s: %s of %s%n  was %s%n  is  %s"
        .formatted(one.input(), traitsOf(one), one.kind(), one.subject(), one.was(), one.is());
  }
}
