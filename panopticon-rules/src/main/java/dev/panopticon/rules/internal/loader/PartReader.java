package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.HashMap;
import java.util.Optional;

/**
 * Reads one part of a loaded cluster again, with other keys. The rest stays as it is. For one
 * thread.
 */
public final class PartReader {
  private Problems problems = new Problems();

  /** Kept for all parts, since it takes longer to make one than to read a check. */
  private ExpressionCompiler compiler = new ExpressionCompiler(problems);

  /** Returns a check with other keys, or nothing if they are wrong or disable it. */
  public Optional<Check> check(LoadedComponent component, LoadedCheck check, Mapping keys) {
    Context context = context(component).of(component.parameters().ofCheck(check.check().id()));
    VotersReader.Size size =
        VotersReader.isNobody(keys) || VotersReader.mayBeNobody(keys)
            ? VotersReader.Size.NOBODY
            : size(check.check());
    return ifRight(new CheckReader(check.id(), keys, context, size).read());
  }

  private static VotersReader.Size size(Check check) {
    if (check.voters().expected() == 0) {
      return VotersReader.Size.NOBODY;
    }
    return check.voters().mayBeMore() ? VotersReader.Size.OR_MORE : VotersReader.Size.FIXED;
  }

  /** Returns a component with other keys but the same checks, or nothing if the keys are wrong. */
  public Optional<Component> component(LoadedComponent component, Mapping keys) {
    Component read =
        new ComponentReader(
                component.source().withMap(keys.without("checks")),
                Mapping.empty(keys.place()),
                context(component),
                new Dependencies(problems))
            .read();
    return ifRight(Optional.of(Components.withChecks(component.component().checks(), read)));
  }

  private Context context(LoadedComponent component) {
    return new Context(
        problems,
        compiler,
        component.parameters(),
        new SizeBudget(problems),
        new HashMap<>(),
        HostGroupings.INSTANCE,
        /* hasUnknownVoters= */ false);
  }

  /** Returns the result, or empty after an error. Errors are cleared for the next part. */
  private <T> Optional<T> ifRight(Optional<T> read) {
    if (!problems.hasErrors()) {
      return read;
    }
    problems = new Problems();
    compiler = new ExpressionCompiler(problems);
    return Optional.empty();
  }
}
