package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.rules.internal.inventory.Copies;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An existing cluster file.
 *
 * @param cluster its rules, with the current members of its families
 * @param parts its enabled components
 * @param ids the ids of all its components, including those that are disabled
 * @param unwrittenMembers the members of families that have no entry. A component with their id
 *     adds to them
 * @param mentions the places at which other components name each id
 * @param parameters the parameters that it sets for all components
 * @param where the labels that select its site
 * @param coverage the jobs that it ignores
 * @param hasHostLabel whether it names the label of machines
 * @param isOlder whether it uses neither {@code extends} nor {@code downgrade-unneeded}. If it
 *     does, a missing pack or dependency is taken as the user's choice
 * @param followsWorkloads whether it has templates for workloads, whose members are not among its
 *     parts
 */
record WrittenFile(
    Cluster cluster,
    List<WrittenPart> parts,
    Set<String> ids,
    Set<String> unwrittenMembers,
    Map<String, List<String>> mentions,
    Map<String, String> parameters,
    List<LabelMatcher> where,
    Coverage coverage,
    boolean hasHostLabel,
    boolean isOlder,
    boolean followsWorkloads) {

  WrittenFile {
    parts = List.copyOf(parts);
    ids = Collections.unmodifiableSet(new LinkedHashSet<>(ids));
    unwrittenMembers = Collections.unmodifiableSet(new LinkedHashSet<>(unwrittenMembers));
    mentions = Copies.ofLists(mentions);
    parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    where = List.copyOf(where);
  }

  boolean hasFamilies() {
    return cluster
        .discovery()
        .filter(all -> all.members().size() > (followsWorkloads ? 1 : 0))
        .isPresent();
  }
}
