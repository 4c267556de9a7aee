package dev.panopticon.rules.internal.draft.pack;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.loader.source.Packs;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The packs on the class path.
 *
 * @param packs those that can be read, sorted by file name
 * @param skipped the reason why each of the others cannot
 */
public record Catalogue(List<Pack> packs, Map<String, String> skipped) {

  private static volatile SoftReference<Parsed> last = new SoftReference<>(null);

  private record Parsed(Map<String, String> texts, Catalogue catalogue) {}

  /** Copies the collections. */
  public Catalogue {
    packs = List.copyOf(packs);
    skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
  }

  /** Reads the packs. They are only parsed again if their texts have changed. */
  public static Catalogue read() {
    Map<String, String> texts = Packs.texts();
    Parsed known = last.get();
    if (known == null || !known.texts().equals(texts)) {
      List<Pack> packs = PackReader.all();
      known = new Parsed(texts, new Catalogue(packs, PackReader.skipped(packs)));
      last = new SoftReference<>(known);
    }
    return known.catalogue();
  }

  /** Returns the pack of a name. */
  public Optional<Pack> named(String name) {
    return packs.stream().filter(pack -> pack.name().equals(name)).findFirst();
  }

  /** Returns the selectors that find a system, rather than any service. */
  public Set<String> ofSystems() {
    Set<String> all = ofSingles();
    packs.stream().filter(Pack::isSystem).map(Pack::selectors).forEach(all::addAll);
    return all;
  }

  /** Returns the selectors that find probes. */
  public List<String> ofProbes() {
    return packs.stream()
        .filter(pack -> pack.kind() == Kind.PROBE)
        .flatMap(pack -> pack.selectors().stream())
        .toList();
  }

  /** Returns the selectors that only find single servers, so that another pack may suit better. */
  public Set<String> ofSingles() {
    return packs.stream()
        .map(pack -> pack.hints().single())
        .filter(one -> !one.isEmpty())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns the selectors that find services whose requests a pack rates. */
  public List<String> ofRequests() {
    return packs.stream().flatMap(pack -> pack.hints().requests().stream()).toList();
  }

  /** Returns all selectors by which packs are chosen. */
  public List<String> selectors() {
    return Stream.of(
            packs.stream().flatMap(pack -> pack.selectors().stream()),
            ofSingles().stream(),
            ofRequests().stream())
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  /** Returns a pack, followed by those that add to it. */
  public List<Pack> withAdditions(Pack base) {
    return Stream.concat(
            Stream.of(base),
            packs.stream().filter(pack -> pack.base(packs).equals(Optional.of(base))))
        .toList();
  }
}
