package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A key with its value and the comments above it, as lines and as parsed. */
record Block(String text, Node value) {

  boolean isLike(@Nullable Block other) {
    return other != null && value.flow().equals(other.value().flow());
  }

  /** Returns whether both are the same apart from their whole numbers. */
  boolean differsOnlyInSize(Block other) {
    return withoutNumbers().equals(other.withoutNumbers());
  }

  private String withoutNumbers() {
    return value.flow().replaceAll("\"[0-9]+\"", "");
  }

  /**
   * Returns the block that has this effect in the entry of a cluster. The changes of a workload are
   * merged with the shared ones, so they must also take back those that the cluster does not have.
   */
  Block replacing(String id, @Nullable Block shared) {
    if (shared == null || shared.isWhole() || isWhole() || isLike(shared)) {
      return this;
    }
    Node all = removingOthers(value, shared.value());
    String flow = all.flow().replace("\"~\"", "~").replaceAll("\"([\\w-]+)\":", "$1:");
    return new Block("  %s: %s\n".formatted(id, flow), all);
  }

  private static Node removingOthers(Node own, Node shared) {
    if (!(own instanceof Mapping keys && shared instanceof Mapping others)) {
      return own;
    }
    Mapping all = keys;
    for (Node.Entry other : others) {
      Node value =
          keys.get(other.name())
              .map(one -> removingOthers(one, other.value()))
              .orElse(Scalar.of("~", keys.place()));
      all = all.with(other.key(), value);
    }
    return all;
  }

  boolean isTemplate() {
    return value
        .scalars()
        .anyMatch(one -> one.text().equals("classpath:" + Following.PACK + ".yaml"));
  }

  boolean isWhole() {
    return value instanceof Mapping keys && (keys.has("extends") || keys.has("jobs"));
  }

  /** Returns the number of checks that are unmeasured, or have a raised latency limit. */
  long relaxed() {
    Set<String> parameters = value instanceof Mapping keys ? keys.section("with").keys() : Set.of();
    return value.scalars().filter(one -> one.text().equals("unmeasured")).count()
        + parameters.stream().filter(name -> name.endsWith("_latency")).count();
  }

  /** Returns the sum of its whole numbers, most of which count instances. */
  long size() {
    return value
        .scalars()
        .map(Scalar::text)
        .filter(one -> one.matches("[0-9]{1,6}"))
        .mapToLong(Long::parseLong)
        .sum();
  }

  Stream<String> needs() {
    return value instanceof Mapping keys
        ? Stream.of(
                keys.section("depends-on").keys().stream(),
                keys.section("behind").keys().stream(),
                keys.section("bind").scalars().map(Scalar::text))
            .flatMap(ids -> ids)
        : Stream.of();
  }
}
