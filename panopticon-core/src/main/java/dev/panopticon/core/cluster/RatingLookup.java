package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import java.util.List;
import java.util.Optional;

/** Finds the rating of {@code cluster}, {@code COMPONENT} or {@code COMPONENT/CHECK}. */
final class RatingLookup {
  private static final int MAX_NAMES = 20;

  private RatingLookup() {}

  static Rating find(ClusterStatus status, String id) {
    if (id.equals("cluster")) {
      return status.rating();
    }
    int slash = id.indexOf('/');
    String name = slash < 0 ? id : id.substring(0, slash);
    Optional<ComponentStatus> component = status.component(name);
    if (component.isEmpty() && status.cluster().discovery().isPresent()) {
      return Rating.UNKNOWN;
    }
    if (component.isEmpty()) {
      List<String> ids = status.cluster().components().stream().map(Component::id).toList();
      throw missing(status.cluster().toString(), "component", name, ids);
    }
    return slash < 0 ? component.get().rating() : ofCheck(component.get(), id.substring(slash + 1));
  }

  private static Rating ofCheck(ComponentStatus component, String id) {
    for (CheckStatus check : component.checks()) {
      if (check.check().id().equals(id)) {
        return check.rating();
      }
    }
    List<String> ids = component.component().checks().stream().map(Check::id).toList();
    if (ids.contains(id)) {
      return Rating.UNKNOWN; // The component's rating is assumed, so its checks were not evaluated.
    }
    throw missing("component " + component.component().id(), "check", id, ids);
  }

  private static IllegalArgumentException missing(
      String owner, String kind, String id, List<String> ids) {
    String known = ids.isEmpty() ? "none" : Text.list(ids, MAX_NAMES);
    return new IllegalArgumentException(
        "%s has no %s '%s'; it has %s".formatted(owner, kind, VisibleText.of(id), known));
  }
}
