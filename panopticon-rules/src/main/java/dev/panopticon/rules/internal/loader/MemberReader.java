package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterScopes;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads one member of a family from the keys of its template. The member's name is the value of a
 * string parameter, and so is escaped wherever it is used. Thread-safe.
 *
 * @param defaults the keys that components inherit from the cluster
 * @param isLenient whether changes to what a template lacks are skipped
 */
public record MemberReader(
    MemberChanges changes,
    ParameterScopes parameters,
    Mapping defaults,
    String hostLabel,
    boolean isLenient) {
  /**
   * Returns a member, which is only usable if no error is reported.
   *
   * @param name the value of the family's label
   * @param written collects the queries that {@code where} limits
   */
  public LoadedComponent read(
      LoadedComponent template,
      String id,
      String name,
      Dependencies dependencies,
      Map<String, WrittenQuery> written,
      Problems problems) {
    ComponentSource source =
        isLenient
            ? changes.applyWhatFits(id, template.source(), problems)
            : changes.apply(id, template.source(), problems);
    ParameterScope scope =
        (changes.isChanged(id) ? parameters.ofChanged(source, problems) : template.parameters())
            .withName(name);
    return read(source, scope, dependencies, written, problems);
  }

  /** Returns the member that has these keys and parameters. */
  public LoadedComponent read(
      ComponentSource source,
      ParameterScope scope,
      Dependencies dependencies,
      Map<String, WrittenQuery> written,
      Problems problems) {
    ComponentReader reader =
        new ComponentReader(source, defaults, context(scope, written, problems), dependencies);
    return new LoadedComponent(reader.readMember(), source, scope, reader.checks());
  }

  /** Returns a context for reading one member, with a budget of its own. */
  public Context context(
      ParameterScope scope, Map<String, WrittenQuery> written, Problems problems) {
    return new Context(
        problems,
        new ExpressionCompiler(problems),
        scope,
        new SizeBudget(problems),
        written,
        hostLabel,
        /* hasUnknownVoters= */ false);
  }

  /**
   * Returns a reader for members that are workloads too, whose changes may be meant for another
   * template.
   */
  MemberReader lenient() {
    return new MemberReader(changes, parameters, defaults, hostLabel, true);
  }

  /**
   * Reports the mistakes in the changes to a member that has not been found yet. They are checked
   * against the family that they fit best.
   */
  LoadedComponent check(
      String id, List<LoadedComponent> families, Dependencies dependencies, Problems problems) {
    LoadedComponent best = families.get(0);
    int fewest = families.size() == 1 ? 0 : errors(best, id);
    for (int i = 1; i < families.size() && fewest > 0; i++) {
      int errors = errors(families.get(i), id);
      if (errors < fewest) {
        best = families.get(i);
        fewest = errors;
      }
    }
    return read(best, id, id, dependencies, new HashMap<>(), problems);
  }

  private int errors(LoadedComponent family, String id) {
    Problems problems = new Problems();
    try {
      var _ = read(family, id, id, new Dependencies(problems), new HashMap<>(), problems);
      return problems.errorCount();
    } catch (Problems.Ended limitExceeded) {
      return Integer.MAX_VALUE;
    }
  }
}
