package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.Lookup;
import dev.panopticon.rules.internal.loader.Overrides;
import dev.panopticon.rules.internal.loader.Targets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The discovery of a cluster that was loaded from rule files. Each round takes one {@link
 * TargetCensus}. {@link Lookups} adds the past, {@link FamilyFindings} judges the answers, and
 * {@link Expansion} builds the components if the findings have changed.
 */
final class FamilyDiscovery implements Discovery {
  private final FamilyRules rules;
  private final Map<String, FamilyFindings> findings;
  private final Optional<WorkloadDiscovery> workloads;
  private final Expansion expansion;
  private final Map<String, List<String>> members;

  /** Empty until a source was asked, because the same rules may be used with several sources. */
  private final Optional<Lookups> lookups;

  private final List<Component> expanded;
  private final List<LoadedComponent> loaded;
  private final GapSurvey survey;
  private final BasicRating basicChecks;

  private FamilyDiscovery(
      FamilyRules rules,
      Map<String, FamilyFindings> findings,
      Optional<FamilyDiscovery> previous,
      Optional<Lookups> lookups,
      Optional<WorkloadDiscovery> workloads) {
    this.workloads = workloads;
    this.rules = rules;
    this.findings = findings;
    this.expansion =
        new Expansion(
            rules,
            findings,
            workloads.map(WorkloadDiscovery::components),
            previous.map(last -> last.expansion));
    this.members = expansion.memberIds();
    this.expanded = expansion.components();
    this.loaded = expansion.loaded();
    this.lookups = lookups;
    this.survey = new GapSurvey();
    this.basicChecks = BasicRating.NONE;
  }

  private FamilyDiscovery(FamilyDiscovery base, GapSurvey survey, BasicRating basicChecks) {
    this.rules = base.rules;
    this.findings = base.findings;
    this.workloads = base.workloads;
    this.expansion = base.expansion;
    this.members = base.members;
    this.expanded = base.expanded;
    this.loaded = base.loaded;
    this.lookups = base.lookups;
    this.survey = survey;
    this.basicChecks = basicChecks;
  }

  /** Returns the discovery of rules that have just been loaded. */
  static FamilyDiscovery of(FamilyRules rules) {
    Map<String, FamilyFindings> findings = new LinkedHashMap<>();
    rules.families().keySet().forEach(id -> findings.put(id, FamilyFindings.NOTHING_YET));
    return new FamilyDiscovery(
        rules, findings, Optional.empty(), Optional.empty(), WorkloadDiscovery.of(rules));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // each load of the files has its own rules
  public Discovery refresh(SampleSource source, Discovery previous) {
    FamilyDiscovery last =
        previous instanceof FamilyDiscovery known && known.lookups.isPresent() ? known : this;
    Optional<FamilyDiscovery> ofSameRules = Optional.of(last).filter(one -> one.rules == rules);
    Lookups asker = ofSameRules.flatMap(one -> one.lookups).orElseGet(Lookups::new);
    GapSurvey running = last.lookups.isPresent() ? last.survey : new GapSurvey();
    TargetCensus census = new TargetCensus(firstQueries(running::listings), source);
    Map<Lookup, Lookups.Result> results =
        rules.families().isEmpty()
            ? Map.of()
            : asker.run(rules.lookups(), rules.calls(), census.snapshot(), source);
    Map<String, FamilyFindings> found = new LinkedHashMap<>();
    int room = Overrides.MAX_CHECKS;
    for (Family family : rules.families().values()) {
      int size = family.size();
      int max = Math.max(0, Math.min(Family.MAX_MEMBERS, room / size));
      FamilyFindings before = last.findings.getOrDefault(family.id(), FamilyFindings.NOTHING_YET);
      // A changed query may leave members out on purpose.
      Family earlier = last.rules.families().get(family.id());
      boolean isSame = earlier != null && earlier.each().equals(family.each());
      Map<String, Map<String, String>> known = isSame ? before.members() : Map.of();
      Map<String, Map<String, String>> kept =
          family
              .targets()
              .map(targets -> withTargets(family, targets, known, results, asker, census, source))
              .orElse(Map.of());
      FamilyFindings now = FamilyFindings.of(family, max, results, kept, before);
      found.put(family.id(), now);
      room -= size * now.members().size();
    }
    Optional<WorkloadDiscovery> followed =
        workloads.map(own -> own.refresh(census, source, last.workloads.orElse(own)));
    FamilyDiscovery next =
        ofSameRules.isPresent()
                && found.equals(last.findings)
                && followed.orElse(null) == last.workloads.orElse(null)
            ? last
            : new FamilyDiscovery(rules, found, ofSameRules, Optional.of(asker), followed);
    return next.withBasicChecks(running, census, source);
  }

  private FamilyDiscovery withBasicChecks(
      GapSurvey running, TargetCensus census, SampleSource source) {
    JobScope scope = rules.basicallyRated().orElse(null);
    if (scope == null) {
      return this;
    }
    Set<String> ids = members.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    BasicRating found =
        running.refresh(
            new RuleGaps(
                rules, scope, expanded, loaded, ids, workloads.map(WorkloadDiscovery::components)),
            census,
            source);
    return running.equals(survey) && found.equals(basicChecks)
        ? this
        : new FamilyDiscovery(this, running, found);
  }

  /**
   * Returns the labels of the former members that still have a target. A target that is down may
   * belong to a member from before this process started, so the source is asked about its past. If
   * that fails, the result of the family's lookup is replaced by one that says so.
   */
  private Map<String, Map<String, String>> withTargets(
      Family family,
      Targets targets,
      Map<String, Map<String, String>> known,
      Map<Lookup, Lookups.Result> results,
      Lookups asker,
      TargetCensus census,
      SampleSource source) {
    Optional<Query> ofSite = sharedListing(targets);
    Query listing = ofSite.orElseGet(targets::worstOfEach);
    Inventory site = census.inventory(listing);
    List<Target> all = ofSite.isPresent() ? targets.in(site) : site.targets();
    boolean isListed = census.failure(listing).isEmpty();
    Lookups.Result each = Objects.requireNonNull(results.get(family.each()));
    Map<String, Map<String, String>> kept = new HashMap<>(known);
    if (isListed) {
      kept.keySet().retainAll(targets.names(all.stream()));
    }
    Set<String> strangers = targets.names(all.stream().filter(one -> !one.isUp()));
    Set<String> up = targets.names(all.stream());
    up.removeAll(strangers);
    strangers.removeAll(kept.keySet());
    each.rows().forEach(row -> strangers.remove(row.get(0)));
    if (!each.isAsWritten() && each.failure().isEmpty() && isListed) {
      Lookups.Result past = asker.search(family, strangers, up, each.at(), source);
      Map<String, Map<String, String>> former = FamilyFindings.members(family, past.rows());
      former.keySet().retainAll(strangers);
      kept.putAll(former);
      strangers.removeIf(name -> rules.written().containsKey(name) || rules.excludes(name));
      if (!past.failure().isEmpty() && !strangers.isEmpty()) {
        String failure =
            "targets of %s are down, and the search for former members failed: %s"
                .formatted(Text.visible(Text.and(List.copyOf(strangers))), past.failure());
        results.put(family.each(), new Lookups.Result(each.at(), each.rows(), failure, false));
      }
    }
    return kept;
  }

  private Optional<Query> sharedListing(Targets targets) {
    return rules.listedSite().filter(targets::areAmong).map(TargetCensus::scraped);
  }

  @Override
  public Set<Query> firstQueries() {
    return firstQueries(scope -> TargetCensus.queries(scope.where()));
  }

  private Set<Query> firstQueries(Function<JobScope, List<Query>> listings) {
    return Stream.of(
            rules.lookups().stream().map(Lookup::current),
            rules.families().values().stream()
                .flatMap(family -> family.targets().stream())
                .map(targets -> sharedListing(targets).orElseGet(targets::worstOfEach)),
            rules.basicallyRated().map(listings).orElse(List.of()).stream(),
            workloads.stream().flatMap(one -> one.questions().frequent().stream()))
        .flatMap(queries -> queries)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public Set<Query> queries() {
    Set<Query> queries = new LinkedHashSet<>();
    for (Lookup lookup : rules.lookups()) {
      queries.add(lookup.current());
      lookup.past().ifPresent(queries::add);
    }
    queries.addAll(firstQueries());
    workloads.ifPresent(one -> queries.addAll(one.questions().all()));
    return queries;
  }

  @Override
  public Map<String, List<String>> members() {
    return members;
  }

  @Override
  public Map<String, List<String>> unratedProtocols() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    for (Protocol protocol : Protocol.values()) {
      workloads
          .map(one -> one.components().notRating(protocol))
          .filter(ids -> !ids.isEmpty())
          .ifPresent(ids -> all.put(protocol.title(), ids));
    }
    return all;
  }

  @Override
  public List<String> problems() {
    return expansion.allProblems();
  }

  @Override
  public List<Component> components() {
    return rules
        .unratedWithin()
        .map(scope ->
            scope.isOnlyFailing()
                ? basicChecks.addTo(expanded)
                : UnratedJobs.withCheck(expanded, members, scope))
        .orElse(expanded);
  }

  @Override
  public boolean isRetired(String path) {
    return basicChecks.isRetired(path);
  }

  Expansion expansion() {
    return expansion;
  }
}
