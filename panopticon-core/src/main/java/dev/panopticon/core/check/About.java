package dev.panopticon.core.check;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The title, description, runbook and links of a cluster, component or check. They are only
 * displayed, and never affect a rating.
 *
 * @param title a short name for reports; may be empty
 * @param description a longer explanation of its purpose; may be empty
 * @param runbook a link to a runbook, or the first command to run when it fails; may be empty
 * @param links further links by name, in the order of the rule file
 */
public record About(String title, String description, String runbook, Map<String, String> links) {
  private static final About NOTHING = new About("", "", "", Map.of());

  /**
   * Creates the texts and links that reports show for a cluster, component or check. The map of
   * links is copied. No argument may be null.
   */
  public About {
    Objects.requireNonNull(title, "title");
    Objects.requireNonNull(description, "description");
    // All clusters of a fleet have the same runbooks.
    runbook = Objects.requireNonNull(runbook, "runbook").intern();
    links =
        links.isEmpty()
            ? Collections.emptyMap()
            : Collections.unmodifiableMap(new LinkedHashMap<>(links));
  }

  /** Returns an instance with an empty title, description and runbook, and no links. */
  public static About nothing() {
    return NOTHING;
  }

  /** Returns an instance that has only a title. */
  public static About titled(String title) {
    return new About(title, "", "", Map.of());
  }
}
