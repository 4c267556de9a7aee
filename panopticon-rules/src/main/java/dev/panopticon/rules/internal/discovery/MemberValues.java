package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.lazy.MappedList;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names in which one member differs from others of its template. Such members are read once,
 * with a placeholder for each name, and then only get their values. Not thread-safe.
 */
final class MemberValues {
  private static final String MARK = "zq0qz";

  /** A placeholder is the mark and one letter. */
  private static final int MAX_VALUES = 26;

  /** Needs no escape in a query, a regular expression or a command. */
  private static final Pattern PLAIN = Pattern.compile("[a-z][a-z0-9/@_-]*");

  /** Sorted, so that lists of placeholders have the order of their values. */
  private final List<String> values;

  /** Equal queries of several checks share their memory. */
  private final Map<String, String> texts = new HashMap<>();

  private final Map<Query, Query> queries = new HashMap<>();
  private final Map<List<LabelMatcher>, List<LabelMatcher>> matchers = new HashMap<>();

  /** Takes the names that may be replaced. Those that need escapes stay as they are. */
  MemberValues(Collection<String> names) {
    this.values =
        names.stream().anyMatch(name -> name.contains(MARK))
            ? List.of()
            : names.stream()
                .filter(PLAIN.asMatchPredicate())
                .distinct()
                .sorted()
                .limit(MAX_VALUES)
                .toList();
  }

  /** Returns the placeholder for a name, or the name if it has none. */
  String hide(String name) {
    int index = values.indexOf(name);
    return index < 0 ? name : MARK + (char) ('a' + index);
  }

  /** A member that was read with placeholders. */
  static final class Template {
    private final Member member;

    private Template(Member member) {
      this.member = member;
    }

    /** Returns nothing if the rules have an error, or use a name where it cannot be replaced. */
    static Optional<Template> of(Member member) {
      return member
          .loaded()
          .filter(one ->
              one.checks().stream()
                  .flatMap(check -> compiledStrings(check, one))
                  .noneMatch(text -> text.contains(MARK)))
          .filter(one -> one.component().group().isEmpty())
          .map(any -> new Template(member));
    }

    /** Returns the strings that are compiled into a check, where no name can be filled in later. */
    private static Stream<String> compiledStrings(LoadedCheck loaded, LoadedComponent component) {
      Set<String> words =
          LoadedCheck.EXPRESSIONS.stream()
              .flatMap(key -> Stream.of(loaded.map().text(key).split("\\W+", -1)))
              .collect(Collectors.toSet());
      Check check = loaded.check();
      return Stream.of(
              check.voters().by().stream(),
              check.voters().names().stream(),
              check.unit().map(Unit::name).stream(),
              loaded.guard().stream()
                  .flatMap(one -> one.series().conditions())
                  .flatMap(one -> one.matchers().stream())
                  .flatMap(one -> Stream.of(one.label(), one.value())),
              component.parameters().valuesOf(loaded.id().text(), loaded.map()).entrySet().stream()
                  .filter(one -> words.contains(one.getKey()))
                  .flatMap(one ->
                      one.getValue() instanceof List<?> list
                          ? list.stream()
                          : Stream.of(one.getValue()))
                  .filter(String.class::isInstance)
                  .map(String.class::cast))
          .flatMap(strings -> strings);
    }
  }

  /** Returns the member that reading the rules with these values would give. */
  Member fill(Template template) {
    LoadedComponent loaded = template.member.loaded().orElseThrow();
    List<LoadedCheck> checks =
        loaded.checks().stream()
            .map(one -> new LoadedCheck(check(one.check()), one.id(), keys(one.map())))
            .toList();
    Map<String, WrittenQuery> written = new HashMap<>();
    template.member.written().forEach((query, before) -> written.put(text(query), written(before)));
    return new Member(
        Optional.of(
            new LoadedComponent(
                component(loaded, checks),
                source(loaded.source()),
                loaded.parameters().mapTexts(this::text),
                checks)),
        "",
        written);
  }

  /** Many texts depend only on the namespace, so its members share them. */
  private String text(String template) {
    return template.contains(MARK)
        ? texts.computeIfAbsent(template, key -> filled(key, values).intern())
        : template;
  }

  private static String filled(String template, List<String> values) {
    StringBuilder text = new StringBuilder(template.length() + 64);
    int copied = 0;
    for (int at = template.indexOf(MARK); at >= 0; at = template.indexOf(MARK, copied)) {
      text.append(template, copied, at)
          .append(values.get(template.charAt(at + MARK.length()) - 'a'));
      copied = at + MARK.length() + 1;
    }
    return text.append(template, copied, template.length()).toString();
  }

  private static Node filled(Node template, List<String> values) {
    if (template instanceof Mapping map) {
      return map.mapValues(value -> filled(value, values));
    }
    if (template instanceof Scalar scalar) {
      return scalar.text().contains(MARK)
          ? new Scalar(filled(scalar.text(), values), scalar.plain(), scalar.layout())
          : scalar;
    }
    return new Node.Sequence(
        template.items().stream().map(item -> filled(item, values)).toList(), template.place());
  }

  private List<String> texts(List<String> all) {
    return all.stream().map(this::text).toList();
  }

  private Map<String, String> texts(Map<String, String> all) {
    Map<String, String> filled = new LinkedHashMap<>(all);
    filled.replaceAll((key, value) -> text(value));
    return filled;
  }

  private Query query(Query template) {
    return queries.computeIfAbsent(template, key -> new Query(text(key.text()), key.isTimed()));
  }

  private List<Query> queries(Collection<Query> all) {
    return all.stream().map(this::query).toList();
  }

  private WrittenQuery written(WrittenQuery template) {
    List<String> own = values; // the result must not keep the caches of this object
    return new WrittenQuery(
        () -> filled(template.text(), own),
        matchers.computeIfAbsent(template.where(), this::matchers));
  }

  private List<LabelMatcher> matchers(List<LabelMatcher> all) {
    return List.copyOf(
        all.stream().map(one -> new LabelMatcher(one.label(), texts(one.values()))).toList());
  }

  private About about(About about) {
    return new About(
        text(about.title()),
        text(about.description()),
        text(about.runbook()),
        texts(about.links()));
  }

  /** Only a cause needs its reasons, whose queries would take much of a large site's memory. */
  private static List<Reason> reasons(List<Reason> templates, List<String> values) {
    return new MappedList<>(
        templates,
        old ->
            new Reason(
                old.id(),
                Query.of(filled(old.query().text(), values)),
                old.checks(),
                filled(old.fault(), values),
                filled(old.runbook(), values)));
  }

  private Check check(Check template) {
    Question old = template.question();
    List<Input> inputs =
        old.inputs().stream()
            .map(one ->
                new Input(one.name(), queries(one.alternatives()), one.split(), one.maxAge()))
            .toList();
    Question question =
        new Question(
            inputs, old.value().map(this::measure), old.joinOn(), old.fold(), old.absent());
    Check.Builder check = template.toBuilder();
    template.listedBy().ifPresent(query -> check.listedBy(Query.of(text(query.text()))));
    Map<String, Query> metrics = new HashMap<>(template.lastingMetrics());
    metrics.replaceAll((metric, targets) -> query(targets));
    if (!metrics.equals(template.lastingMetrics())) {
      check.lastingMetrics(metrics);
    }
    return check
        .question(question)
        .about(about(template.about()))
        .fault(text(template.fault()))
        .exclusion(template.exclusion().withTargets(texts(template.exclusion().targets())))
        .trends(queries(template.trends()))
        .build();
  }

  /** Only a request check has queries in its measure. */
  private Measure measure(Measure template) {
    return template.requests().isEmpty()
        ? template
        : new Measure(
            template.text(),
            template.formula(),
            template.requests().map(one -> one.mapQueries(this::text)));
  }

  private Component component(LoadedComponent loaded, List<LoadedCheck> checks) {
    Component old = loaded.component();
    Map<String, Check> known = new HashMap<>();
    checks.forEach(one -> known.put(one.check().id(), one.check()));
    Map<RecentChange.Kind, Query> changes = new HashMap<>(old.changes());
    changes.replaceAll((kind, query) -> query(query));
    List<Position.Proxy> proxies =
        old.position().proxies().stream()
            .map(one ->
                new Position.Proxy(
                    one.id(), one.checks(), queries(one.unreached()), queries(one.interrupted())))
            .toList();
    return old.toBuilder()
        .id(text(old.id()))
        .about(about(old.about()))
        .displayGroup(text(old.displayGroup()))
        .labels(texts(old.labels()))
        .withoutReasonsAndChanges()
        .changes(changes)
        .reasons(reasons(old.reasons(), values))
        .position(new Position(texts(old.position().stacks()), proxies))
        .checks(
            old.checks().stream()
                .map(one -> known.computeIfAbsent(one.id(), id -> check(one)))
                .toList())
        .dependencies(
            old.dependencies().stream()
                .map(edge -> new Dependency(text(edge.on()), edge.impact()))
                .toList())
        .build();
  }

  private ComponentSource source(ComponentSource old) {
    return new ComponentSource(
        text(old.id()),
        keys(old.map()),
        old.written(),
        old.place(),
        old.with(),
        old.bind(),
        old.bases().stream()
            .map(base -> new ExtendedFile(keys(base.keys()), base.checks(), base.passed()))
            .toList(),
        old.ambiguous());
  }

  /** The keys of a member are rarely read, and would take much of a large site's memory. */
  private Mapping keys(Mapping template) {
    return (Mapping) filled(template, values);
  }
}
