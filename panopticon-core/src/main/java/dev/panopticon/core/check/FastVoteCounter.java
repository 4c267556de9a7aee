package dev.panopticon.core.check;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the votes of simple checks, without the details of each voter. It makes large clusters
 * fast to rate: most checks have one query whose samples are rated one by one. Mutable.
 *
 * <p>Leaves to {@link CheckEvaluator} every case that needs a remark.
 */
final class FastVoteCounter {
  private final Snapshot snapshot;
  private final HostLabel hosts;

  /** The voters of the previous check, which the next check usually shares. */
  private VoteTable voters = new VoteTable(0, true);

  /** Counts votes of checks on one snapshot, one check after the other. */
  FastVoteCounter(Snapshot snapshot, HostLabel hosts) {
    this.snapshot = snapshot;
    this.hosts = hosts;
  }

  /** Returns the votes, or empty if the check needs the general evaluation. */
  Optional<Votes> of(Check check) {
    Query query = check.question().inputs().get(0).alternatives().get(0);
    return isPlain(check)
            && snapshot.answer(query) instanceof Answer.Samples answer
            && !answer.isPartial()
        ? count(check, SampleList.copyOf(answer.samples()), answer.lost())
        : Optional.empty();
  }

  /** Returns the number of voters that reported to the most recently counted check. */
  int reporting() {
    return voters.size();
  }

  private static boolean isPlain(Check check) {
    Question question = check.question();
    Input first = question.inputs().get(0);
    return question.inputs().size() == 1
        && first.alternatives().size() == 1
        && first.split().isEmpty()
        && first.maxAge().isEmpty()
        && check.exclusion().targets().isEmpty()
        && question.fold().isEmpty()
        && question.joinOn().isEmpty()
        && check.voters().by().size() == 1
        && check.bands().expect().isEmpty();
  }

  private Optional<Votes> count(Check check, SampleList samples, List<Sample> lost) {
    boolean areHosts = check.voters().by().get(0).equals(HostLabel.HOST);
    boolean areKnown = voters.isFor(samples.size(), areHosts) && isCounted(check, samples);
    if (!areKnown) {
      voters = new VoteTable(samples.size(), areHosts);
    }
    return areKnown || isCounted(check, samples)
        ? votes(check, lost(check, lost))
        : Optional.empty();
  }

  /** Counts all votes, and returns false if the fast path cannot handle these samples. */
  private boolean isCounted(Check check, SampleList samples) {
    voters.begin(check.silence());
    VoterEvaluator.RowEvaluator rater = new VoterEvaluator.RowEvaluator(check, hosts, snapshot);
    String column = hosts.source(check.voters().by().get(0));
    for (int i = 0; i < samples.size(); i++) {
      rater.row().sample(samples, i);
      if (voters.add(samples.label(i, column), rater.vote()) > VoterEvaluator.MAX_ROWS) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the number of voters that are expected only because a what-if removed their samples.
   */
  private int lost(Check check, List<Sample> samples) {
    if (samples.isEmpty()) {
      return 0;
    }
    Set<String> lost = new HashSet<>();
    samples.forEach(sample -> lost.add(hosts.label(sample.labels(), check.voters().by().get(0))));
    lost.removeIf(voters::contains);
    check.voters().names().forEach(lost::remove);
    return lost.size();
  }

  private Optional<Votes> votes(Check check, int lost) {
    int missing = 0;
    for (String name : check.voters().names()) {
      missing += voters.contains(name) ? 0 : 1;
    }
    int unexpected = voters.size() + missing - check.voters().names().size();
    int expected = check.voters().expected();
    boolean isSurprising =
        voters.size() > expected || (!check.voters().names().isEmpty() && unexpected > 0);
    boolean isOneForAll = voters.size() == 1 && expected > 1;
    if (isOneForAll || (isSurprising && !check.voters().mayBeMore())) {
      return Optional.empty();
    }
    int silent = Math.max(expected, voters.size() + missing + lost) - voters.size();
    return Optional.of(
        new Votes(
            voters.count(Vote.HEALTHY),
            voters.count(Vote.WARNING),
            voters.count(Vote.UNKNOWN),
            voters.count(Vote.CRITICAL),
            voters.count(Vote.SILENT) + silent));
  }
}
