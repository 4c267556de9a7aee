package dev.panopticon.core.check;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Stops expecting the voters that a check leaves out. Each must be named by the rules or have a
 * sample now, so that a misspelt or retired name cannot hide another instance that has vanished.
 */
record LeftOutVoters(Check check, Snapshot snapshot, HostLabel hosts) {
  /** Returns the other voters. If they are too few for a quorum, those left out count as silent. */
  ExpectedVoters removeFrom(ExpectedVoters all, Set<String> remarks) {
    if (check.exclusion().targets().isEmpty()) {
      return all;
    }
    Set<String> names = names();
    all.heard().forEach(names::remove);
    if (names.isEmpty()) {
      return all;
    }
    List<VoterStatus> others =
        all.listed().stream().filter(one -> !names.contains(one.voter())).toList();
    int known = all.known() - (all.listed().size() - others.size());
    int count = Math.max(others.size(), Math.max(known, check.voters().expected() - names.size()));
    int whole = count + names.size();
    if (count == 0 || lackQuorum(others, whole)) {
      remarks.add(
          "the instances under 'except' count as lost, because "
              + (count == 0 ? "there is no other" : "the others are no quorum"));
      return all.with(all.listed(), whole);
    }
    return all.with(others, count);
  }

  private boolean lackQuorum(List<VoterStatus> others, int whole) {
    return check.exclusion().mayBeQuorum()
        && check.combination() instanceof Combination.Ladder ladder
        && (ladder.warning().equals(Rung.majority()) || ladder.warning() instanceof Rung.Count)
        && ladder
            .rate(CheckEvaluator.count(others, whole), check.silence())
            .isWorseThan(Rating.WARNING);
  }

  private Set<String> names() {
    Set<String> names = new HashSet<>(check.exclusion().names());
    for (String query : check.exclusion().targets()) {
      if (snapshot.answer(Query.of(query)) instanceof Answer.Samples found) {
        found.samples().forEach(one -> add(one, names));
        found.lost().forEach(one -> add(one, names));
      }
    }
    return names;
  }

  private void add(Sample sample, Set<String> names) {
    List<String> identity =
        check.voters().by().stream().map(label -> hosts.label(sample.labels(), label)).toList();
    if (!identity.contains("")) {
      names.add(VoterEvaluator.name(check, identity.size() == 1 ? identity.get(0) : identity));
    }
  }
}
