package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The discovery of a cluster without families, which only adds {@link BasicChecks}.
 *
 * @param survey empty until a source was asked, because the same rules may be used with several
 *     sources
 */
record GapDiscovery(RuleGaps rules, Optional<GapSurvey> survey, BasicRating rating)
    implements Discovery {
  @Override
  public boolean hasFamilies() {
    return false;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // each load of the files has its own rules
  public Discovery refresh(SampleSource source, Discovery previous) {
    GapDiscovery last =
        previous instanceof GapDiscovery known && known.survey.isPresent() ? known : this;
    GapSurvey running = last.survey.orElseGet(GapSurvey::new);
    BasicRating found =
        running.refresh(rules, new TargetCensus(running.listings(rules.scope()), source), source);
    return last.survey.isPresent() && last.rules == rules && found.equals(last.rating)
        ? last
        : new GapDiscovery(rules, Optional.of(running), found);
  }

  @Override
  public Set<Query> queries() {
    return Set.copyOf(TargetCensus.queries(rules.scope().where()));
  }

  @Override
  public Map<String, List<String>> members() {
    return Map.of();
  }

  @Override
  public List<String> problems() {
    return List.of();
  }

  @Override
  public List<Component> components() {
    return rating.addTo(rules.components());
  }

  @Override
  public boolean isRetired(String path) {
    return rating.isRetired(path);
  }
}
