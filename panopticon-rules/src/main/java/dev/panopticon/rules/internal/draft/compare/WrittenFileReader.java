package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.draft.compare.WrittenPart.JobSelector;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.split.SharedJobs;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads an existing cluster file into parts. */
final class WrittenFileReader {
  private static final String REQUESTS = "service_requests";

  private final LoadedCluster file;
  private final Site site;
  private final Set<Job> jobs;

  /** The labels that select the parts of the jobs on the server. */
  private final Set<String> partLabels = new HashSet<>();

  WrittenFileReader(LoadedCluster file, Site site) {
    this.file = file;
    this.site = site;
    this.jobs = site.jobs();
    jobs.forEach(job -> partLabels.addAll(job.where().keySet()));
  }

  WrittenFile read() {
    Mapping root = file.root();
    Mapping written = root.section("components");
    Set<String> members = new HashSet<>();
    file.cluster().discovery().ifPresent(all -> all.members().values().forEach(members::addAll));
    members.removeAll(written.keys());
    Mapping parameters = root.section("parameters");
    boolean isOlder =
        !root.has("downgrade-unneeded")
            && written.keys().stream().noneMatch(id -> written.section(id).has("extends"));
    return new WrittenFile(
        file.cluster(),
        file.components().stream()
            .filter(
                one -> !Discoveries.workloads(file).orElse(Set.of()).contains(one.component().id()))
            .map(this::part)
            .toList(),
        Stream.concat(file.sources().stream().map(one -> one.id()), written.keys().stream())
            .collect(Collectors.toSet()),
        members,
        mentions(),
        parameters.keys().stream().collect(Collectors.toMap(name -> name, parameters::text)),
        file.where(),
        Coverage.ignoring(List.of(), JobScope.ignored(root)),
        root.has("host-label"),
        isOlder,
        Discoveries.workloads(file).isPresent());
  }

  private Map<String, List<String>> mentions() {
    Map<String, List<String>> places = new HashMap<>();
    for (Mapping edges :
        file.sources().stream()
            .flatMap(one -> Stream.of("depends-on", "behind", "bind").map(one.map()::section))
            .toList()) {
      for (String id : edges.keys()) {
        places.computeIfAbsent(id, key -> new ArrayList<>()).add(at(edges.keyPlace(id)));
      }
    }
    return places;
  }

  private WrittenPart part(LoadedComponent loaded) {
    Component component = loaded.component();
    Mapping keys = loaded.source().map();
    Map<String, JobSelector> selectors =
        jobMatchers(file.cluster().component(component.id()).orElse(component));
    List<Job> read =
        jobs.stream()
            .filter(job ->
                site.targets(List.of(job)).stream()
                    .anyMatch(
                        target -> selectors.values().stream().anyMatch(one -> one.matches(target))))
            .toList();
    Part part =
        Part.of(component.id(), InitHints.read(keys, new Problems()).kind(), packs(loaded), read)
            .withSize(size(component))
            .withSelection(Selection.ALL.withWhere(labels(keys.section("where"))))
            .withLinks(links(component, keys));
    return new WrittenPart(part, selectors, requests(loaded), keys.has("backends"), places(loaded));
  }

  private List<Pack> packs(LoadedComponent loaded) {
    Set<String> files =
        loaded.checks().stream()
            .map(check -> check.id().place().source().name().replaceFirst(".*[:/]", ""))
            .collect(Collectors.toSet());
    return site.catalogue().packs().stream()
        .filter(pack -> files.contains(pack.about().file()))
        .toList();
  }

  private static Size size(Component component) {
    return component.checks().stream()
        .filter(check -> check.id().equals("up"))
        .map(Check::voters)
        .filter(voters -> !voters.by().isEmpty()) // one exporter may report on all members
        .findFirst()
        .map(voters ->
            new Size(
                voters.mayBeMore() ? Size.Rule.AT_LEAST : Size.Rule.EXACTLY,
                List.of(),
                voters.expected(),
                ""))
        .orElse(Size.NONE);
  }

  private static Links links(Component component, Mapping keys) {
    Map<String, Map<String, List<String>>> proxies = new LinkedHashMap<>();
    Mapping behind = keys.section("behind");
    behind.keys().forEach(proxy -> proxies.put(proxy, labels(behind.section(proxy))));
    Map<String, Edge> edges = new LinkedHashMap<>();
    component.dependencies().forEach(edge -> edges.put(edge.on(), new Edge(edge.impact(), "")));
    return new Links(
        names(keys, "stack"),
        proxies,
        edges,
        Optional.ofNullable(component.labels().get(Links.TEAM)));
  }

  private static Map<String, List<String>> labels(Mapping map) {
    Map<String, List<String>> labels = new LinkedHashMap<>();
    map.keys().forEach(label -> labels.put(label, names(map, label)));
    return labels;
  }

  private static List<String> names(Mapping map, String key) {
    return map.get(key).stream().flatMap(Node::scalars).map(Scalar::text).toList();
  }

  private WrittenPart.Requests requests(LoadedComponent old) {
    List<String> read =
        old.checks().stream()
            .filter(one -> one.isRequestCheck() && one.check().id().matches("(service-)?requests"))
            .flatMap(one -> one.check().queries().stream())
            .flatMap(query -> QueryFacts.of(query.text()).selectors().stream())
            .flatMap(selector -> selector.name().stream())
            .filter(name -> !name.equals(Job.UP))
            .distinct()
            .toList();
    return new WrittenPart.Requests(
        read,
        old.source().with().containsKey(REQUESTS),
        lacksCounter(old),
        old.component().checks().stream().anyMatch(Check::isSymptom));
  }

  private static WrittenPart.Places places(LoadedComponent loaded) {
    Place start = loaded.source().place();
    Mapping keys = loaded.source().map();
    Entry counter = loaded.source().with().get(REQUESTS);
    return new WrittenPart.Places(
        at(start),
        at(keys.has("where") ? keys.keyPlace("where") : start),
        at(keys.has("behind") ? keys.keyPlace("behind") : start),
        at(counter == null ? start : counter.key().place()));
  }

  private static String at(Place place) {
    return place.source().name().replaceFirst(".*[/\\\\]", "") + ":" + place.line();
  }

  private boolean lacksCounter(LoadedComponent old) {
    return site.applications().pack().stream()
        .flatMap(pack -> pack.parameters().stream())
        .filter(parameter -> parameter.name().equals(REQUESTS))
        .anyMatch(one -> one.byDefault().equals(old.parameters().values().get(one.name())));
  }

  private Map<String, JobSelector> jobMatchers(Component component) {
    Map<String, JobSelector> matchers = new TreeMap<>();
    // `up` says which part of a job is rated. Other checks may also read that of its callers.
    Map<String, String> parts = new HashMap<>();
    component.checks().stream()
        .filter(check -> !component.position().isOfProxy(check))
        .sorted(Comparator.comparing(check -> !check.isUp()))
        .flatMap(check -> check.queries().stream())
        .forEach(query ->
            jobMatchers(query).forEach(job -> parts.putIfAbsent(job, partMatchers(query))));
    parts.forEach((job, part) ->
        matchers.computeIfAbsent(
            "{" + job + part + "}",
            text -> new JobSelector(job, !part.isEmpty(), Selector.parse(text))));
    return matchers;
  }

  private static Stream<String> jobMatchers(Query query) {
    return QueryFacts.of(query.text()).jobMatchers().stream();
  }

  /** Returns the matchers by which {@code where} limits a query to a part of a shared job. */
  private String partMatchers(Query query) {
    WrittenQuery written = file.written().get(query.text());
    List<LabelMatcher> where = written == null ? List.of() : written.where();
    return where.stream()
        .filter(matcher ->
            SharedJobs.selectsParts(matcher.label()) || partLabels.contains(matcher.label()))
        .filter(matcher -> !site.where().containsKey(matcher.label()))
        .map(matcher -> "," + matcher)
        .collect(Collectors.joining());
  }
}
