package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The members that the family of a pack would have.
 *
 * @param pack the pack
 * @param names the names of the members
 * @param namespaces their namespaces
 * @param jobs the jobs that have their series
 */
public record Members(Pack pack, Set<String> names, Set<String> namespaces, Set<String> jobs) {

  /** Copies the collections. */
  public Members {
    names = Collections.unmodifiableSet(new LinkedHashSet<>(names));
    namespaces = Collections.unmodifiableSet(new LinkedHashSet<>(namespaces));
    jobs = Collections.unmodifiableSet(new LinkedHashSet<>(jobs));
  }

  /** Returns the label for the namespace of a pack's members. */
  public static String namespaceLabel(Pack pack) {
    return Words.MEMBER_NAMESPACES.getOrDefault(pack.memberLabel(), "namespace");
  }

  /** Returns whether each member is a job. */
  public boolean areJobs() {
    return pack.memberLabel().equals("job");
  }

  /** Returns whether they are the services of a service graph or mesh. */
  public boolean areCalled() {
    return pack.findsCalls() && !areJobs();
  }

  /** Returns a copy with other names. */
  public Members withNames(Set<String> other) {
    return new Members(pack, other, namespaces, jobs);
  }
}
