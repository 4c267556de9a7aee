package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.rules.internal.inventory.Copies;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the series of one job say, apart from its requests.
 *
 * @param connection the metric that says whether it reaches its system, such as {@code ldap_up}
 * @param lastSuccesses its metrics with the time at which a batch job last succeeded
 * @param clientOf the packs of the stores whose clients have series like its own
 * @param conditions the packs whose condition {@code when} it meets
 * @param lists the values that its packs find for their list parameters
 * @param retired its instances that were renamed or given up
 * @param wasNeverUp whether every scrape of the last week has failed
 * @param areResolvers whether it probes name servers that stand in for each other
 */
public record JobFacts(
    Optional<String> connection,
    List<String> lastSuccesses,
    Set<String> clientOf,
    Set<String> conditions,
    Map<String, List<String>> lists,
    List<String> retired,
    boolean wasNeverUp,
    boolean areResolvers) {
  static final JobFacts NONE =
      new JobFacts(
          Optional.empty(), List.of(), Set.of(), Set.of(), Map.of(), List.of(), false, false);

  /** Copies the collections. */
  public JobFacts {
    retired = List.copyOf(retired);
    lastSuccesses = List.copyOf(lastSuccesses);

    clientOf = Collections.unmodifiableSet(new LinkedHashSet<>(clientOf));
    lists = Copies.ofLists(lists);

    conditions = Collections.unmodifiableSet(new LinkedHashSet<>(conditions));
  }
}
