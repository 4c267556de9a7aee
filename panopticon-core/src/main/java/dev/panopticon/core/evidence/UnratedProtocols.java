package dev.panopticon.core.evidence;

import java.util.List;
import java.util.Map;

/** A discovery that also finds requests which the rules do not read. */
public interface UnratedProtocols {
  /**
   * Returns the ids of the components whose checks only count other requests, by the name of the
   * protocol.
   */
  Map<String, List<String>> unratedProtocols();
}
