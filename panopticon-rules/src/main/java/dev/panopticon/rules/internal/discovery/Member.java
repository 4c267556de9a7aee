package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.Dependencies;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.MemberReader;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A member of a family, before calls are added to it.
 *
 * @param loaded its component, or empty if the rules are not valid for its name
 * @param problem the first error in the rules for this member, or an empty string
 * @param written its queries that {@code where} limits
 */
record Member(Optional<LoadedComponent> loaded, String problem, Map<String, WrittenQuery> written) {
  private static final String CHECKS = "checks";

  /**
   * Everything that decides what a member is like, given the rules.
   *
   * @param name the value of the family's label
   * @param labels the labels that are copied from its series
   */
  record Identity(String family, String id, String name, Map<String, String> labels) {}

  /**
   * Reads a member.
   *
   * @param own the component with the same id that is written by hand and has its own checks
   */
  static Member read(
      Family family, Identity identity, Optional<LoadedComponent> own, MemberReader reader) {
    return attempt((written, problems) -> {
      LoadedComponent member =
          named(
              family,
              identity,
              reader.read(
                  family.template(),
                  identity.id(),
                  identity.name(),
                  new Dependencies(problems),
                  written,
                  problems));
      return own.map(one -> join(family, one, member)).orElse(member);
    });
  }

  /** Returns what a reader returns, unless it reports an error. */
  static Member attempt(BiFunction<Map<String, WrittenQuery>, Problems, LoadedComponent> reader) {
    Problems problems = new Problems();
    Map<String, WrittenQuery> written = new HashMap<>();
    Optional<LoadedComponent> read;
    try {
      read = Optional.of(reader.apply(written, problems));
    } catch (Problems.Ended limitExceeded) {
      read = Optional.empty();
    }
    Optional<Problem> error =
        problems.sorted().stream()
            .filter(problem -> problem.severity() == Severity.ERROR)
            .findFirst();
    if (error.isPresent()) {
      return new Member(
          Optional.empty(), error.get().place() + ": " + error.get().message(), Map.of());
    }
    return new Member(read, "", written);
  }

  /** Gives a member its heading and labels, and its name as the title unless it has its own. */
  private static LoadedComponent named(Family family, Identity identity, LoadedComponent member) {
    Component read = member.component();
    Component template = family.template().component();
    About about = read.about();
    boolean hasOwnTitle =
        !about.title().equals(template.about().title())
            || about.title().contains(ParameterScope.NAME_REFERENCE);
    Map<String, String> labels = new HashMap<>(read.labels());
    List<String> stacks = new ArrayList<>();
    family
        .withOtherNames(identity.labels())
        .forEach((label, found) -> {
          if (family.namesStacks(label)) {
            stacks.addAll(List.of(found.split(",", -1)));
          } else if (Objects.equals(labels.get(label), template.labels().get(label))) {
            labels.put(label, found);
          }
        });
    String title = identity.name().equals(identity.id()) ? "" : Text.visible(identity.name());
    return member.with(
        read.toBuilder()
            .about(
                new About(
                    hasOwnTitle ? about.title() : title,
                    about.description(),
                    about.runbook(),
                    about.links()))
            .displayGroup(read.displayGroup().isEmpty() ? family.id() : read.displayGroup())
            .labels(labels)
            .position(new Position(stacks, read.position().proxies()))
            .build());
  }

  /**
   * Returns a hand-written component with the checks, dependencies and labels of the member added.
   * A check that it writes itself replaces the member's check of that id. If it only inherits one
   * from a file, both are kept.
   */
  private static LoadedComponent join(Family family, LoadedComponent own, LoadedComponent member) {
    List<LoadedCheck> checks = new ArrayList<>(own.checks());
    Mapping keys =
        own.source().map().get(CHECKS).orElse(null) instanceof Mapping map
            ? map
            : Mapping.empty(own.source().place());
    for (LoadedCheck check : member.checks()) {
      String id = check.check().id();
      boolean isInherited =
          !id.equals("up")
              && own.source().bases().stream().anyMatch(base -> base.checks().contains(id));
      LoadedCheck added = isInherited ? renamed(check, family.id() + "-" + id) : check;
      if (keys.get(added.check().id()).isEmpty()) {
        checks.add(added);
        keys = keys.with(added.id(), added.map());
      }
    }
    Component first = own.component();
    Component second = member.component();
    Map<String, Dependency> edges = new LinkedHashMap<>();
    Stream.concat(first.dependencies().stream(), second.dependencies().stream())
        .forEach(edge -> edges.putIfAbsent(edge.on(), edge));
    Component.Builder both =
        first.toBuilder()
            .checks(checks.stream().map(LoadedCheck::check).toList())
            .dependencies(edges.values())
            .about(first.about().equals(About.nothing()) ? second.about() : first.about())
            .displayGroup(
                first.displayGroup().isEmpty() ? second.displayGroup() : first.displayGroup())
            .labels(second.labels())
            .labels(first.labels())
            .changes(second.changes())
            .reasons(second.reasons());
    Scalar key = Scalar.of(CHECKS, keys.place());
    return new LoadedComponent(
        both.build(),
        own.source().withMap(own.source().map().with(key, keys)),
        own.parameters(),
        checks);
  }

  static LoadedCheck renamed(LoadedCheck loaded, String id) {
    Check check = loaded.check();
    return new LoadedCheck(
        check.toBuilder().id(id).build(), new Scalar(id, true, loaded.id().layout()), loaded.map());
  }
}
