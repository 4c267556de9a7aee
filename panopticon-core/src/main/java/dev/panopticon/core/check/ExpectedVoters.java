package dev.panopticon.core.check;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The voters that a check expects in one snapshot: those in its rules, and any others that report.
 *
 * <p>A voter removed by a what-if change is still expected. A voter with only old samples is not,
 * unless the rules name it, because it may have been replaced.
 *
 * @param listed the voters that are known by name, never more than are expected
 * @param count the number of expected voters
 * @param known the number of those that are named, report, or were removed by a what-if change
 * @param heard the names of the voters with a sample that is not too old
 * @param outdated the names of the unlisted voters that have only old samples
 * @param isOneAlone whether exactly one voter reported and no other is known
 */
record ExpectedVoters(
    List<VoterStatus> listed,
    int count,
    int known,
    List<String> heard,
    Set<String> outdated,
    boolean isOneAlone) {
  private static final int MAX_NAMED = 5;

  /**
   * Returns the expected voters.
   *
   * @param rated the status of each voter with samples, however old
   */
  static ExpectedVoters of(
      Check check, Snapshot snapshot, VoterSamples samples, Map<Object, VoterStatus> rated) {
    List<String> by = check.voters().by();
    Map<Object, VoterStatus> heard = new LinkedHashMap<>(rated);
    Set<Object> old = samples.outdated(by, snapshot);
    heard.keySet().removeAll(old);
    List<String> heardNames = heard.values().stream().map(VoterStatus::voter).toList();
    Set<String> silentNames = new LinkedHashSet<>(check.voters().names());
    heardNames.forEach(silentNames::remove);

    Set<Object> others = new HashSet<>(samples.lost(by, snapshot));
    others.removeAll(heard.keySet());
    others.removeIf(voter -> silentNames.contains(VoterEvaluator.name(check, voter)));
    int known = heard.size() + silentNames.size() + others.size();
    int count = Math.max(check.voters().expected(), known);

    others.addAll(old);
    others.removeIf(voter -> silentNames.contains(VoterEvaluator.name(check, voter)));
    boolean isOneAlone = heard.size() == 1 && silentNames.isEmpty() && others.isEmpty();
    boolean areAllListed = heard.size() + silentNames.size() + others.size() <= count;
    List<VoterStatus> listed = new ArrayList<>();
    Set<String> outdated = new TreeSet<>();
    rated.forEach((voter, status) -> {
      if (heard.containsKey(voter)) {
        listed.add(status);
      } else if (silentNames.remove(status.voter()) || areAllListed) {
        listed.add(status.outdated());
      } else {
        outdated.add(status.voter());
      }
    });
    silentNames.forEach(name -> listed.add(VoterStatus.withoutSample(check, name)));
    return new ExpectedVoters(listed, count, known, heardNames, outdated, isOneAlone);
  }

  /** Returns a copy that expects other voters. */
  ExpectedVoters with(List<VoterStatus> others, int expected) {
    return new ExpectedVoters(others, expected, known, heard, outdated, isOneAlone && expected > 1);
  }

  /** Returns the remarks on voters that are not as the rules expect them. */
  List<String> remarks(Check check, VoterSamples samples) {
    Voters rules = check.voters();
    List<String> remarks = new ArrayList<>();
    Set<String> unexpected = new TreeSet<>(rules.mayBeMore() ? Set.of() : heard);
    rules.names().forEach(unexpected::remove);
    if (!rules.mayBeMore() && heard.size() > rules.expected()) {
      remarks.add(
          "%d voters answered, %d expected%s"
              .formatted(
                  heard.size(),
                  rules.expected(),
                  rules.names().isEmpty() ? new LabelHint(check, samples, heard).ofTooMany() : ""));
    } else if (!rules.names().isEmpty() && !unexpected.isEmpty()) {
      remarks.add("unexpected voters answered: " + String.join(", ", unexpected));
    }
    if (isOneAlone && rules.expected() > 1) {
      new LabelHint(check, samples, heard)
          .ofTooFew()
          .map(label ->
              "1 voter answered, %d expected: write %s"
                  .formatted(rules.expected(), LabelHint.keyFor(label, rules.by())))
          .ifPresent(remarks::add);
    }
    if (heard.size() > 1) {
      samples
          .strayed()
          .forEach(name ->
              remarks.add(
                  "the only sample of '%s' belongs to no voter: write 'join-on: []' to give it to all"
                      .formatted(name)));
    }
    if (!outdated.isEmpty()) {
      remarks.add(
          Text.count(outdated.size(), "voter has", "voters have")
              + " old samples only: "
              + Text.list(outdated, MAX_NAMED));
    }
    return remarks;
  }
}
