package dev.panopticon.core.check;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Labels;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The voters of a check whose series several equal servers stored: those of the server whose rating
 * counts. A voter with another vote elsewhere has the label of this server.
 */
final class ReplicaVoters implements Supplier<List<VoterStatus>> {
  private final Map<Labels, CheckStatus> byReplica;
  private final Labels replica;
  private final CheckStatus counting;
  private final Supplier<List<VoterStatus>> voters = new Memoized<>(this::compare);

  /**
   * Keeps the statuses; votes are compared when they are first read.
   *
   * @param replica the server whose rating counts
   * @param counting its status
   */
  ReplicaVoters(Map<Labels, CheckStatus> byReplica, Labels replica, CheckStatus counting) {
    this.byReplica = byReplica;
    this.replica = replica;
    this.counting = counting;
  }

  @Override
  public List<VoterStatus> get() {
    return voters.get();
  }

  private List<VoterStatus> compare() {
    Set<Map<String, Vote>> votes = votes();
    return counting.voters().stream()
        .map(voter -> isAgreed(voter, votes) ? voter : voter.storedBy(replica))
        .toList();
  }

  private static boolean isAgreed(VoterStatus voter, Set<Map<String, Vote>> votes) {
    return votes.stream().allMatch(each -> each.get(voter.voter()) == voter.vote());
  }

  /** Returns whether the voters and their votes are the same in all servers. */
  boolean areEqual() {
    return votes().size() == 1;
  }

  private Set<Map<String, Vote>> votes() {
    Set<Map<String, Vote>> votes = new HashSet<>();
    for (CheckStatus status : byReplica.values()) {
      Map<String, Vote> ofReplica = new HashMap<>();
      status.voters().forEach(voter -> ofReplica.put(voter.voter(), voter.vote()));
      votes.add(ofReplica);
    }
    return votes;
  }
}
