package dev.panopticon.samples.cli.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A fact that two builds disagree on. Its kind is rating, alerts, exit or causes. */
record Difference(String input, String kind, String subject, String was, String is) {

  /** The letters of the ratings, from the best to the worst. */
  private static final String ORDER = ".wuc";

  /** Compares the facts of two builds, for the inputs that the release can load. */
  static List<Difference> between(Map<String, String> release, Map<String, String> candidate) {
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

  static Set<String> refusedInputs(Map<String, String> facts) {
    return facts.entrySet().stream()
        .filter(fact -> fact.getValue().equals("refused"))
        .map(fact -> fact.getKey().split(" ", 2)[0])
        .collect(Collectors.toSet());
  }

  /** Returns whether a rating is better in some rounds, and the same in all others. */
  boolean isBetter() {
    return changesOnly(/* mayBeBetter= */ true, /* mayBeWorse= */ false);
  }

  /** Returns whether a rating has the same rounds, and changes only in the allowed directions. */
  boolean changesOnly(boolean mayBeBetter, boolean mayBeWorse) {
    return was.length() == is.length()
        && rounds()
            .map(round -> ORDER.indexOf(is.charAt(round)) - ORDER.indexOf(was.charAt(round)))
            .allMatch(step -> step == 0 || (step > 0 ? mayBeWorse : mayBeBetter));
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
