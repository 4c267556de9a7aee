package dev.panopticon.rules.live;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a {@code behind} whose labels match no backend. Its checks would be healthy whatever the
 * proxy sees.
 */
record UnmatchedBackends(Snapshot snapshot, SampleSource source) {
  private record Suspect(LoadedComponent service, String proxy, Set<String> selectors) {}

  void report(List<LoadedComponent> components, Findings findings) {
    List<Suspect> suspects = components.stream().flatMap(this::suspects).toList();
    Set<String> unseen =
        NoData.unseen(source, suspects.stream().flatMap(one -> one.selectors().stream()), "1d");
    for (Suspect one : suspects) {
      if (unseen.containsAll(one.selectors())) {
        Mapping keys = one.service().source().map();
        findings
            .within(keys)
            .add(
                Code.NO_SAMPLES,
                keys.section("behind").keyPlace(one.proxy()),
                "these labels have matched no backend of '%s' for a day, so its counts do not rate '%s'; compare them with the metrics of the proxy"
                    .formatted(one.proxy(), one.service().component().id()));
      }
    }
  }

  private Stream<Suspect> suspects(LoadedComponent service) {
    List<Suspect> suspects = new ArrayList<>();
    for (var proxy : service.component().position().proxies()) {
      List<Query> queries =
          service.component().checks().stream()
              .filter(check -> proxy.checks().contains(check.id()))
              .flatMap(check -> check.queries().stream())
              .toList();
      if (!queries.isEmpty() && queries.stream().map(snapshot::answer).allMatch(Answers::isEmpty)) {
        suspects.add(
            new Suspect(
                service,
                proxy.id(),
                queries.stream()
                    .flatMap(query -> Selectors.in(query.text()).stream())
                    .collect(Collectors.toSet())));
      }
    }
    return suspects.stream();
  }
}
