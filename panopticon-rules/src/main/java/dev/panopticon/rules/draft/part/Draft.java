package dev.panopticon.rules.draft.part;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.draft.pack.Ids;
import dev.panopticon.rules.draft.pack.Pack;
import dev.panopticon.rules.draft.pack.Shapes;
import dev.panopticon.rules.draft.site.Site;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The content of a cluster file.
 *
 * @param site what it was made from
 * @param parts its components
 * @param families its families
 * @param exclusions the ids of the members that have a part for each of their namespaces instead
 * @param remarks what else the user is told
 */
public record Draft(
    Site site, List<Part> parts, List<Family> families, Set<String> exclusions, Remarks remarks) {

  /** Copies the collections. */
  public Draft {
    parts = List.copyOf(parts);
    families = List.copyOf(families);
    exclusions = Collections.unmodifiableSet(new LinkedHashSet<>(exclusions));
  }

  /** Returns a draft that has only parts. */
  public static Draft of(Site site, List<Part> parts) {
    return new Draft(
        site,
        parts,
        List.of(),
        Set.of(),
        new Remarks(site.omissions(), List.of(), List.of(), List.of()));
  }

  /** Returns a copy in which each part is changed, also those that a family has replaced. */
  public Draft map(UnaryOperator<Part> change) {
    return withParts(parts.stream().map(change).toList())
        .withFamilies(
            families.stream()
                .map(
                    one ->
                        new Family(
                            one.template(),
                            one.members(),
                            one.replaced().stream().map(change).toList()))
                .toList());
  }

  /** Returns the parts, followed by those that a family has replaced. */
  public List<Part> withReplaced() {
    return Stream.concat(parts.stream(), families.stream().flatMap(one -> one.replaced().stream()))
        .toList();
  }

  /** Returns a copy that tells the user of something that is not rated. */
  public Draft omitting(String what, String why) {
    Map<String, String> all = new TreeMap<>(remarks.omissions());
    all.put(what, why);
    return withRemarks(remarks.withOmissions(all));
  }

  /** Returns a copy with one more line for the summary. */
  public Draft noting(String line) {
    return withRemarks(
        remarks.withNotes(Stream.concat(remarks.notes().stream(), Stream.of(line)).toList()));
  }

  /** Returns the family of a service graph or mesh. */
  public Optional<Family> familyOfCalls() {
    return families.stream().filter(one -> one.members().areCalled()).findFirst();
  }

  /** Returns whether a member with this id gets checks on the calls to it. */
  public boolean ratesCallsTo(String id) {
    return familyOfCalls().stream()
        .flatMap(one -> one.members().names().stream())
        .map(Ids::of)
        .anyMatch(id::equals);
  }

  /** Returns whether a component may serve requests, but has no metrics that a pack can rate. */
  public boolean lacksRequests(Part part) {
    if (part.links().isBehindProxy()) {
      return false;
    }
    if (part.has(Shapes.PACK)) {
      return part.lacksCounter() && !ratesCallsTo(part.id());
    }
    if (part.kind() == Kind.PROXY) {
      return part.packs().stream().noneMatch(Pack::ratesFailures);
    }
    return (part.kind() == Kind.SERVICE || part.kind() == Kind.UNKNOWN)
        && !ratesCallsTo(part.id())
        && part.jobs().stream().noneMatch(job -> job.usesGateway() || site.hasRequests(job));
  }

  /** Returns whether the requests of any part are rated. */
  public boolean hasServices() {
    return parts.stream()
        .anyMatch(one -> one.kind() == Kind.SERVICE || one.links().isBehindProxy());
  }

  /** Returns a copy with another site. */
  public Draft withSite(Site other) {
    return new Draft(other, parts, families, exclusions, remarks);
  }

  /** Returns a copy with other parts. */
  public Draft withParts(List<Part> other) {
    return new Draft(site, other, families, exclusions, remarks);
  }

  /** Returns a copy with other families. */
  public Draft withFamilies(List<Family> other) {
    return new Draft(site, parts, other, exclusions, remarks);
  }

  /** Returns a copy with other exclusions. */
  public Draft withExclusions(Set<String> other) {
    return new Draft(site, parts, families, other, remarks);
  }

  /** Returns a copy with other remarks. */
  public Draft withRemarks(Remarks other) {
    return new Draft(site, parts, families, exclusions, other);
  }
}
