package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.words.Ids;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The content of a cluster file.
 *
 * @param site what it was made from
 * @param parts its components
 * @param families its families
 * @param following the parts that are left to discovery; empty unless Kubernetes lists workloads
 * @param remarks what else the user is told
 */
public record Draft(
    Site site,
    List<Part> parts,
    List<FamilyPart> families,
    Optional<Following> following,
    Remarks remarks) {

  /** Copies the collections. */
  public Draft {
    parts = List.copyOf(parts);
    families = List.copyOf(families);
  }

  /** Returns a draft that has only parts. */
  public static Draft of(Site site, List<Part> parts) {
    return new Draft(
        site,
        parts,
        List.of(),
        Optional.empty(),
        new Remarks(site.omissions(), List.of(), List.of(), List.of(), Map.of()));
  }

  /** Returns a copy in which each part is changed, also those that a family has replaced. */
  public Draft map(UnaryOperator<Part> change) {
    return withParts(parts.stream().map(change).toList())
        .withFamilies(
            families.stream()
                .map(one ->
                    new FamilyPart(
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
  public Optional<FamilyPart> familyOfCalls() {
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

  /** Returns whether a part is left to discovery. */
  public boolean follows(Part part) {
    return following.filter(all -> all.has(part)).isPresent();
  }

  /** Returns a copy with another site. */
  public Draft withSite(Site other) {
    return new Draft(other, parts, families, following, remarks);
  }

  /** Returns a copy with other parts. */
  public Draft withParts(List<Part> other) {
    return new Draft(site, other, families, following, remarks);
  }

  /** Returns a copy with other families. */
  public Draft withFamilies(List<FamilyPart> other) {
    return new Draft(site, parts, other, following, remarks);
  }

  /** Returns a copy that leaves other parts to discovery. */
  public Draft withFollowing(Following other) {
    return new Draft(site, parts, families, Optional.of(other), remarks);
  }

  /** Returns a copy with other remarks. */
  public Draft withRemarks(Remarks other) {
    return new Draft(site, parts, families, following, other);
  }

  /** Returns the component that stands for a part in the loaded file. */
  public Optional<Component> componentOf(Part part, Cluster loaded) {
    return follows(part)
        ? following.orElseThrow().member(part, loaded)
        : loaded.component(part.id());
  }
}
