package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.sample.VisibleText;

/**
 * A voter in the history. The name of a pod is stored with it, because nothing else remembers which
 * pod had an address.
 *
 * @param voter what identifies it in its check
 * @param name what people see
 */
public record StoredVoter(String voter, String name) {
  /** Returns one line: the voter, and after a tab its name if that differs. */
  static String print(VoterStatus status) {
    String name = status.displayName();
    return VisibleText.of(status.voter())
        + (name.equals(status.voter()) ? "" : "\t" + VisibleText.of(name));
  }

  /** Reads a stored line. */
  public static StoredVoter parse(String line) {
    String[] parts = line.split("\t", 2);
    return new StoredVoter(parts[0], parts[parts.length - 1]);
  }
}
