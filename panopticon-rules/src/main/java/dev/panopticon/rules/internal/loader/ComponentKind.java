package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.loader.source.PackHistory;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kind of a component: the one that it states, or else the one that its keys suggest.
 *
 * @param mayBePlatform whether it has {@code needs} and states no kind. Some teams write their
 *     platforms that way, and others their stores. It is guessed to need others and to be needed,
 *     but no such guess lowers a rating
 */
public record ComponentKind(Kind kind, boolean isStated, boolean mayBePlatform) {
  /** Returns the kind of a component. */
  public static ComponentKind of(LoadedComponent loaded) {
    Mapping keys = loaded.source().map();
    Optional<Kind> stated =
        new MappingReader(keys.section("init"), new Problems())
            .oneOf("kind", List.of(Kind.values()));
    if (stated.isPresent()) {
      return new ComponentKind(stated.get(), true, false);
    }
    Kind suggested = suggested(loaded);
    return new ComponentKind(suggested, false, suggested != Kind.PLATFORM && keys.has("needs"));
  }

  /** Returns whether an outage may count for more than it would if the file stated the kind. */
  public boolean isInDoubt() {
    return mayBePlatform || (!isStated && kind == Kind.UNKNOWN);
  }

  /**
   * A pack that finds its job by a metric describes a whole system. If it states no kind, nothing
   * shows that users can do without that system. The shipped packs stated none for a platform, and
   * their older copies still do not.
   */
  private static Kind suggested(LoadedComponent loaded) {
    ComponentSource source = loaded.source();
    boolean isOfSystem =
        source.map().section("parameters").stream()
            .anyMatch(
                parameter -> parameter.value() instanceof Mapping keys && keys.has("found-by"));
    boolean isOlderCopy =
        isOfSystem
            && Stream.concat(
                    Stream.of(source.map()), source.bases().stream().map(ExtendedFile::keys))
                .anyMatch(keys -> PackHistory.of(keys.text("component")).isPresent());
    if (loaded.component().representsMachines() || isOlderCopy) {
      return Kind.PLATFORM;
    }
    if (loaded.component().checks().stream().anyMatch(Check::isSymptom)) {
      return Kind.SERVICE;
    }
    return isOfSystem ? Kind.UNKNOWN : Kind.STORE;
  }
}
