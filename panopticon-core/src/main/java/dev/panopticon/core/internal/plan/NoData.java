package dev.panopticon.core.internal.plan;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;

/** Recognises the past instants of which a server has said that it has no data. */
public final class NoData {
  private NoData() {}

  /**
   * Returns whether no query of a snapshot has data, apart from any that are wrong. A server that
   * did not answer has not said so.
   */
  public static boolean fills(Snapshot snapshot) {
    boolean isSaid = false;
    for (Answer answer : snapshot.answers().values()) {
      if (!(answer instanceof Answer.Failed failed)) {
        return false;
      }
      if (failed.trouble() == Answer.Trouble.NO_DATA) {
        isSaid = true;
      } else if (!failed.isWrongQuery()) {
        return false;
      }
    }
    return isSaid;
  }
}
