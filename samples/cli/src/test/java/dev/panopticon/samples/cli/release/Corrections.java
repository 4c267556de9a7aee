package dev.panopticon.samples.cli.release;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which differences from a release correct a wrong result.
 *
 * @param inputs the folder of the inputs
 * @param traits the traits of each generated input, by its name
 * @param released the facts that the release has reported
 */
record Corrections(
    List<Intended> intended,
    Path inputs,
    Map<String, Set<String>> traits,
    Map<String, String> released) {

  /** Empty this list when there is a new release. */
  static final List<Intended> INTENDED =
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
  static final List<Long> RARE_SEEDS =
      List.of(
          (41873905L << 32) + 30,
          (41873905L << 32) + 1036,
          (76148372L << 32) + 191,
          (52464573L << 32) + 247);

  enum Change {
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
  record Intended(String trait, String subjects, Change change, String wrongResult) {}

  /** Returns the intended changes that no difference shows. */
  List<Intended> missingFrom(List<Difference> all) {
    return intended.stream()
        .filter(one -> all.stream().noneMatch(found -> isIntended(found, List.of(one))))
        .toList();
  }

  /** Alerts and exit codes may differ where the ratings or causes behind them do. */
  boolean allows(Difference difference, List<Difference> all) {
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
        && difference.isBetter()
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
    Path files = inputs.resolve(difference.input());
    return difference.input().startsWith("team-")
        && ids.length == 2
        && outage != null
        && difference.isBetter()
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
        yield hasOnly(difference, changes)
            || (changes.contains(Change.ENDS_WITH_ITS_OUTAGE) && endsWithItsOutage(difference));
      }
      default -> false;
    };
  }

  private static boolean hasOnly(Difference rating, List<Change> changes) {
    return rating.was().isEmpty()
        ? changes.contains(Change.NEWLY_RATED)
        : rating.changesOnly(changes.contains(Change.BETTER), changes.contains(Change.WORSE));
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

  String describe(Difference one) {
    return "%n%s %s: %s of %s%n  was %s%n  is  %s"
        .formatted(one.input(), traitsOf(one), one.kind(), one.subject(), one.was(), one.is());
  }
}
