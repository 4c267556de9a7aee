package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces the families of a cluster by their current members, because exported rules cannot
 * discover any.
 *
 * @param source has the members; empty if the user gave none
 * @param match the matchers that the export adds to every query
 * @param errors receives the reasons why a cluster cannot be exported
 * @param warnings receives a line about the members of each family
 */
record ExportedFamilies(
    Optional<SampleSource> source,
    String match,
    Consumer<Problem> errors,
    Consumer<String> warnings) {
  private static final int MAX_NAMED = 20;

  /** Returns the cluster with its members, or empty after reporting why they are not known. */
  Optional<LoadedCluster> discover(LoadedCluster loaded) {
    if (loaded.fleet().isPresent()) {
      errors.accept(
          new NotExportableException(
                  "it is a fleet; select one of its clusters with --set cluster=NAME")
              .problem(loaded.cluster().id(), loaded.root().keyPlace("fleet")));
      return Optional.empty();
    }
    if (loaded.cluster().discovery().isEmpty()) {
      return Optional.of(loaded);
    }
    try {
      LoadedCluster found =
          Discoveries.discover(loaded, matching(source.orElseThrow(ExportedFamilies::noSource)));
      Discovery discovery = found.cluster().discovery().orElseThrow();
      if (!discovery.problems().isEmpty()) {
        throw new NotExportableException(String.join("; ", discovery.problems()));
      }
      discovery.members().forEach((family, ids) -> warnings.accept(describe(family, ids)));
      return Optional.of(withDiscoveryChecks(found, loaded, discovery.members().keySet()));
    } catch (NotExportableException refusal) {
      errors.accept(refusal.problem(loaded.cluster().id(), loaded.root().keyPlace("cluster")));
      return Optional.empty();
    }
  }

  /**
   * Adds the component of each family, whose check notices further members. No file has the keys of
   * this check, so it gets the place of the key {@code each}.
   */
  private static LoadedCluster withDiscoveryChecks(
      LoadedCluster found, LoadedCluster withTemplates, Set<String> families) {
    List<LoadedComponent> all = new ArrayList<>(found.components());
    for (LoadedComponent template : withTemplates.components()) {
      if (families.contains(template.source().id())) {
        Component family = found.cluster().component(template.source().id()).orElseThrow();
        Scalar each = Objects.requireNonNull(template.source().map().entries().get("each")).key();
        List<LoadedCheck> checks =
            family.checks().stream()
                .map(check -> new LoadedCheck(check, each, Mapping.empty(each.place())))
                .toList();
        all.add(new LoadedComponent(family, template.source(), template.parameters(), checks));
      }
    }
    return new LoadedCluster(
        found.cluster(),
        found.root(),
        found.parameters(),
        all,
        found.sources(),
        found.written(),
        found.where());
  }

  private static NotExportableException noSource() {
    return new NotExportableException(
        "it has families, whose members must be discovered; name a server with --prometheus or --client");
  }

  private static String describe(String family, List<String> members) {
    return "the family '%s' is exported with the %s that it has now%s; export again when they change"
        .formatted(
            family,
            Text.count(members.size(), "member"),
            members.isEmpty() ? "" : " (" + Text.list(members, MAX_NAMED) + ")");
  }

  /** Returns a source that sees the same series as the exported rules. */
  private SampleSource matching(SampleSource server) {
    if (match.isEmpty()) {
      return server;
    }
    return queries -> {
      Map<Query, Query> limited = new LinkedHashMap<>();
      queries.forEach(
          query -> limited.put(query, Query.of(UserQuery.of(query.text(), match).text())));
      Snapshot snapshot = server.fetch(limited.values());
      Map<Query, Answer> answers = new HashMap<>();
      limited.forEach((query, asked) -> answers.put(query, snapshot.answer(asked)));
      return new Snapshot(snapshot.at(), answers);
    };
  }
}
