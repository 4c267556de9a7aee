package dev.panopticon.core.cluster;

import dev.panopticon.core.check.About;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The optional settings of a component, with their defaults. A builder changes them, and a
 * component has a copy that never changes. All values are immutable, so a new setting is copied
 * without more code.
 */
final class ComponentSettings implements Cloneable {
  About about = About.nothing();
  String displayGroup = "";
  Map<String, String> labels = Map.of();
  Optional<Group> group = Optional.empty();
  Optional<Rating> atMost = Optional.empty();
  boolean pages = true;
  boolean representsMachines;
  Position position = Position.NONE;
  Map<RecentChange.Kind, Query> changes = Map.of();
  List<Reason> reasons = List.of();

  ComponentSettings copy() {
    try {
      return (ComponentSettings) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
