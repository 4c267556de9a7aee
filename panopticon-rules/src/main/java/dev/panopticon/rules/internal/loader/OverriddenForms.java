package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.AmbiguousOverride;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Chooses the form of a shipped check that an override applies to. A file does not say which
 * release it was written for, so it gets the newest form that does not change its meaning.
 */
final class OverriddenForms {
  private static final String CHECKS = "checks";

  private OverriddenForms() {}

  /**
   * Returns a component that is ready for changes to its checks.
   *
   * @param mayAdd whether the changes stand where a file can also define checks of its own
   */
  static ComponentSource prepare(ComponentSource component, Mapping changes, boolean mayAdd) {
    ComponentSource prepared = component;
    for (Entry change : changes) {
      Entry old = component.map().section(CHECKS).entries().get(change.name());
      if (old != null
          && old.value() instanceof Mapping check
          && change.value() instanceof Mapping keys) {
        Optional<Mapping> early = early(old.key(), check, keys);
        prepared =
            early.isPresent()
                ? with(prepared, old.key(), early.get())
                : choose(prepared, old.key(), check, keys, mayAdd);
      }
    }
    return prepared;
  }

  /** Any change to the formula of a check that an early release rewrote gets its first form. */
  private static Optional<Mapping> early(Scalar id, Mapping check, Mapping changes) {
    if (!OverrideFit.changesFormula(changes)) {
      return Optional.empty();
    }
    if (ReleasedChecks.isLater(id, check)) {
      return hasQuery(changes) && changes.has("healthy")
          ? Optional.of(Mapping.empty(changes.place()))
          : Optional.empty();
    }
    return ReleasedChecks.earlyForm(id, check);
  }

  private static ComponentSource choose(
      ComponentSource component, Scalar id, Mapping check, Mapping changes, boolean mayAdd) {
    List<Mapping> forms = ReleasedChecks.earlierForms(id, check);
    OverrideFit override = new OverrideFit(changes, check, forms);
    Mapping chosen = check;
    for (Mapping form : forms) {
      if (form.keys().isEmpty()) {
        if (override.isComplete() && (mayAdd || !override.loadsWith(chosen))) {
          return with(component, id, keptByOwnCheck(chosen, changes, override))
              .withBases(component.bases().stream().map(base -> base.without(id.text())).toList());
        }
      } else if (override.loadsWith(form)
          && (!override.loadsWith(chosen) || !override.unsettled(chosen, form).isEmpty())) {
        chosen = form;
      }
    }
    if (RequestReader.isRequestCheck(chosen) && hasQuery(changes)) {
      return with(component, id, Mapping.empty(changes.place()));
    }
    if (chosen.equals(check)) {
      return component;
    }
    List<String> lines = override.loadsWith(check) ? override.unsettled(check, chosen) : List.of();
    return with(component, id, chosen)
        .withAmbiguous(
            lines.isEmpty()
                ? List.of()
                : List.of(new AmbiguousOverride(id.text(), changes.place(), lines)));
  }

  /**
   * A check of the user takes nothing from the pack. But it has no need for {@code else: critical},
   * so with that line it may also be an override that pages for a single instance, and must do so.
   */
  private static Mapping keptByOwnCheck(Mapping check, Mapping changes, OverrideFit override) {
    Mapping nothing = Mapping.empty(changes.place());
    Entry combine = check.entries().get("combine");
    return combine != null
            && check.text("combine").equals("worst")
            && changes.text("else").equals("critical")
            && override.loadsWith(check)
        ? nothing.with(combine.key(), combine.value())
        : nothing;
  }

  private static boolean hasQuery(Mapping changes) {
    return changes.has("query") || changes.has("queries");
  }

  private static ComponentSource with(ComponentSource component, Scalar id, Mapping check) {
    Mapping keys = component.map();
    Scalar checks = Objects.requireNonNull(keys.entries().get(CHECKS)).key();
    return component.withMap(keys.with(checks, keys.section(CHECKS).with(id, check)));
  }
}
