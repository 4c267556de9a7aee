package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.rules.internal.expression.ExpressionMutants;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.parameter.Quantities;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists small mistakes that an author could make in rules: another threshold, vote count, word or
 * hold time, fewer voters, a wrong query, and a limit, a label, {@code idle} or {@code symptom}
 * that is left out.
 */
final class MutationFinder {
  private static final String DEPENDS_ON = "depends-on";
  private static final String COMBINE = "combine";

  private static final List<String> CONDITIONS = List.of("valid", "healthy", "warning");
  private static final List<String> IMPACTS = List.of("none", "soft", "warn", "hard");
  private static final List<String> LONG_IMPACTS = List.of("none", "soft", "warning", "hard");
  private static final List<String> RATINGS =
      Arrays.stream(Rating.values()).map(Rating::word).toList();
  private static final List<String> COMBINATIONS = List.of("best", "quorum", "worst");
  private static final List<String> RUNGS = List.of("any", "majority", "all");

  /** The replacement for each rating. One is enough: a test that notices it notices any other. */
  private static final Map<String, String> OTHER_RATING =
      Map.of("warning", "critical", "unknown", "critical", "critical", "warning");

  /** The sum and the largest are easily confused; they differ as soon as there are two samples. */
  private static final Map<String, String> OTHER_FOLD =
      Map.of("sum", "max", "max", "min", "min", "max", "count", "max");

  private static final Pattern LIMIT = Pattern.compile("[0-9]+(\\.[0-9]+)? ?[%s]?");

  /** The limits of request checks as they are written, among them the names of parameters. */
  private final Set<String> limits = new HashSet<>();

  private final List<Mutation> found = new ArrayList<>();
  private final Set<String> parameters = new HashSet<>();

  private final DroppedMatchers droppedMatchers;

  /**
   * Whether any test runs the queries. Otherwise, no test can tell a right one from a wrong one.
   */
  private final boolean changesQueries;

  private MutationFinder(LoadedCluster rules, boolean changesQueries) {
    this.changesQueries = changesQueries;
    droppedMatchers = new DroppedMatchers(rules.cluster().queries());
    rules.components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(check -> RequestQueries.rule(check.check()).isPresent())
        .flatMap(check -> CONDITIONS.stream().flatMap(key -> check.map().get(key).stream()))
        .filter(Scalar.class::isInstance)
        .forEach(limit -> limits.add(((Scalar) limit).text().strip()));
  }

  static List<Mutation> in(LoadedCluster rules, boolean changesQueries) {
    MutationFinder finder = new MutationFinder(rules, changesQueries);
    finder.parameters(rules.root());
    rules.sources().stream().map(ComponentSource::map).forEach(finder::parameters);
    finder.inherited(Mutation.CLUSTER, rules.root());
    rules.components().forEach(finder::component);
    return finder.found;
  }

  /** Returns the changes of functions, aggregations and ranges, which {@link #in} leaves out. */
  static List<Mutation> ofFunctions(LoadedCluster rules) {
    List<Mutation> found = new ArrayList<>();
    for (LoadedComponent component : rules.components()) {
      Mapping checks = component.source().map().section(Mutation.CHECKS);
      for (LoadedCheck loaded : component.checks()) {
        String id = loaded.id().text();
        List<String> keys = List.of(component.component().id(), Mutation.CHECKS, id);
        Mapping check = checks.section(id);
        check.get("query").ifPresent(one -> found.addAll(ofFunctions(with(keys, "query"), one)));
        for (Entry one : check.section("queries")) {
          found.addAll(ofFunctions(with(with(keys, "queries"), one.name()), one.value()));
        }
      }
    }
    return found;
  }

  private static List<Mutation> ofFunctions(List<String> keys, Node query) {
    return query instanceof Scalar text
        ? mutations(keys, text, QueryMutants.ofFunctions(text.text()))
        : List.of();
  }

  private static List<Mutation> mutations(
      List<String> keys, Scalar query, List<QueryMutants.Changed> changes) {
    return changes.stream()
        .map(one ->
            new Mutation(
                keys,
                one.text(),
                query.place(one.start(), one.length()),
                one.before(),
                one.after()))
        .toList();
  }

  /** The cluster file comes first, because its value overrides defaults. */
  private void parameters(Mapping map) {
    for (Entry entry : map.section(Mutation.PARAMETERS)) {
      String name = entry.name();
      Node value = entry.value();
      boolean isNumber =
          !(value instanceof Mapping declared)
              || !declared.has("type")
              || declared.text("type").equals("number");
      Node number = ParameterValues.declaredValue(value).orElse(value);
      boolean isShare = number instanceof Scalar text && Quantities.share(text.text()).isPresent();
      if ((isShare || limits.contains(name)) && number instanceof Scalar && parameters.add(name)) {
        limit(List.of(Mutation.PARAMETERS, name), number);
      } else if (isNumber && number instanceof Scalar && parameters.add(name)) {
        expression(List.of(Mutation.PARAMETERS, name), number);
      }
    }
  }

  private void component(LoadedComponent component) {
    String id = component.component().id();
    Mapping map = component.source().map();
    inherited(id, map);
    component.checks().forEach(check -> check(List.of(id, Mutation.CHECKS), check, map));
    map.section(DEPENDS_ON).forEach(edge -> dependency(id, edge));
    component
        .component()
        .group()
        .ifPresent(group -> combination(List.of(id), map, group.members().size()));
    removed(List.of(id), map, "at-most");
  }

  /** The keys of a component or cluster that its checks inherit. */
  private void inherited(String id, Mapping map) {
    holdTimes(List.of(id), map);
    word(List.of(id), map, Mutation.SILENT, OTHER_RATING);
    voters(List.of(id), map);
  }

  /** Expects one voter fewer. A list of names stays as it is. */
  private void voters(List<String> keys, Mapping map) {
    List<String> voters = with(keys, Mutation.VOTERS);
    fewer(voters, map.get(Mutation.VOTERS).orElse(map));
    fewer(with(voters, "at-least"), map.section(Mutation.VOTERS).get("at-least").orElse(map));
  }

  private void fewer(List<String> keys, Node node) {
    if (node instanceof Scalar text && !text.text().strip().equals("0")) {
      String written = text.text().strip();
      String fewer = (written.matches("\\w+") ? written : "(" + written + ")") + " - 1";
      if (written.equals("any")) {
        fewer = "0";
      } else if (written.matches("[0-9]{1,9}")) {
        fewer = String.valueOf(Integer.parseInt(written) - 1);
      }
      add(keys, text, fewer, fewer);
    }
  }

  private void check(List<String> checks, LoadedCheck loaded, Mapping component) {
    String id = loaded.id().text();
    if (!(component.section(Mutation.CHECKS).get(id).orElse(null) instanceof Mapping check)) {
      return;
    }
    List<String> keys = with(checks, id);
    queries(keys, check);
    boolean isOfRequests = RequestQueries.rule(loaded.check()).isPresent();
    for (String condition : CONDITIONS) {
      Node text = check.get(condition).orElse(check);
      if (isOfRequests) {
        limit(with(keys, condition), text);
      } else {
        expression(with(keys, condition), text);
      }
    }
    combination(keys, check, Math.max(1, loaded.check().voters().expected()));
    holdTimes(keys, check);
    voters(keys, check);
    removed(keys, check, "max-age"); // more likely to be forgotten than to be slightly wrong
    removed(keys, check, "at-most");
    removed(keys, check, "idle", "never idle");
    if (loaded.check().isSymptom() && !isOfRequests) {
      removed(keys, check, "symptom", "no symptom");
    }
    word(keys, check, "else", OTHER_RATING);
    word(keys, check, Mutation.SILENT, OTHER_RATING);
    word(keys, check, "fold", OTHER_FOLD);
  }

  /** Half and twice the limit: a request check allows for chance, so it ignores small changes. */
  private void limit(List<String> keys, Node node) {
    if (!(node instanceof Scalar text)) {
      return;
    }
    String written = text.text().strip();
    Stream<String> others = Stream.empty();
    if (LIMIT.matcher(written).matches()) {
      BigDecimal limit = new BigDecimal(written.replaceFirst("[^0-9.]+", ""));
      others =
          Stream.of(new BigDecimal("0.5"), new BigDecimal("2"))
              .filter(factor -> limit.signum() > 0)
              .map(factor -> limit.multiply(factor).stripTrailingZeros().toPlainString())
              .map(number -> number + written.replaceFirst("[0-9.]+", ""));
    }
    Optional<Duration> time = Durations.parse(written).filter(one -> !one.isZero());
    if (time.isPresent()) {
      others =
          Stream.of(time.get().dividedBy(2), time.get().multipliedBy(2))
              .map(Durations::printSetting);
    }
    others.forEach(other -> add(keys, text, other, other));
  }

  private void removed(List<String> keys, Mapping map, String key) {
    removed(keys, map, key, "no limit");
  }

  private void removed(List<String> keys, Mapping map, String key, String told) {
    if (map.get(key).orElse(map) instanceof Scalar value) {
      add(with(keys, key), value, Mutation.REMOVED, told);
    }
  }

  private void word(List<String> keys, Mapping map, String key, Map<String, String> others) {
    if (map.get(key).orElse(map) instanceof Scalar word) {
      String other = others.get(word.text().strip());
      if (other != null) {
        add(with(keys, key), word, other, other);
      }
    }
  }

  /** A tenth less, and a tenth more; none of a parameter's name. */
  private void holdTimes(List<String> keys, Mapping map) {
    for (String hold : Mutation.HOLD_TIMES) {
      if (map.get(hold).orElse(map) instanceof Scalar text) {
        Duration duration = Durations.parse(text.text().strip()).orElse(Duration.ZERO);
        for (int tenths : new int[] {9, 11}) {
          Duration other = duration.multipliedBy(tenths).dividedBy(10);
          if (!other.equals(duration)) {
            add(
                with(keys, hold),
                text,
                Durations.printSetting(other),
                Durations.printSetting(other));
          }
        }
      }
    }
  }

  private void combination(List<String> keys, Mapping map, int voters) {
    List<String> combine = with(keys, COMBINE);
    map.get(COMBINE).ifPresent(word -> neighbours(combine, word, COMBINATIONS));
    map.section(COMBINE)
        .entries()
        .forEach((rating, entry) -> rung(with(combine, rating), entry.value(), voters));
  }

  private void rung(List<String> keys, Node node, int voters) {
    if (node instanceof Scalar text && text.text().strip().endsWith("%")) {
      share(keys, text, voters);
    } else if (node instanceof Scalar word && RUNGS.contains(word.text().strip())) {
      neighbours(keys, node, RUNGS);
    } else {
      expression(keys, node);
    }
  }

  /** One vote less, and one more: of few voters, most other shares need just as many votes. */
  private void share(List<String> keys, Scalar text, int voters) {
    String percent = text.text().strip();
    int needed =
        Rung.percent(Double.parseDouble(percent.substring(0, percent.length() - 1).strip()))
            .votesOf(voters);
    Stream.of(needed - 1, needed + 1)
        .filter(votes -> votes >= 1 && votes <= voters)
        .map(votes -> "" + votes)
        .forEach(votes -> add(keys, text, votes, votes));
  }

  private void dependency(String component, Entry edge) {
    List<String> keys = List.of(component, DEPENDS_ON, edge.name());
    if (edge.value() instanceof Mapping map) {
      map.entries()
          .forEach((rating, entry) -> neighbours(with(keys, rating), entry.value(), RATINGS));
    } else {
      boolean isWarning = edge.value() instanceof Scalar word && word.text().equals("warning");
      neighbours(keys, edge.value(), isWarning ? LONG_IMPACTS : IMPACTS);
    }
  }

  private void neighbours(List<String> keys, Node node, List<String> scale) {
    if (node instanceof Scalar word && scale.contains(word.text().strip())) {
      int at = scale.indexOf(word.text().strip());
      Stream.of(at - 1, at + 1)
          .filter(other -> other >= 0 && other < scale.size())
          .map(scale::get)
          .forEach(other -> add(keys, word, other, other));
    }
  }

  private void add(List<String> keys, Scalar text, String instead, String told) {
    found.add(new Mutation(keys, instead, text.place(), text.text().strip(), told));
  }

  private void expression(List<String> keys, Node node) {
    if (node instanceof Scalar text) {
      for (ExpressionMutants.Mutant mutant : ExpressionMutants.of(text.text())) {
        found.add(
            new Mutation(
                keys,
                mutant.text(),
                text.place(mutant.offset(), mutant.before().length()),
                mutant.before(),
                mutant.after()));
      }
    }
  }

  private void queries(List<String> keys, Mapping check) {
    Entry query = check.entries().get("query");
    if (query != null && !isAdded(query)) {
      query(with(keys, "query"), query.value(), "");
    }
    Mapping queries = check.section("queries");
    boolean joinsWhatAllHave = check.get("absent").isEmpty();
    for (String name : queries.keys()) {
      String others = joinsWhatAllHave ? texts(queries.without(name)) : "";
      query(with(with(keys, "queries"), name), queries.get(name).orElseThrow(), others);
    }
  }

  private static String texts(Mapping queries) {
    return queries.stream()
        .map(entry -> entry.value() instanceof Scalar text ? text.text() : "")
        .collect(Collectors.joining("\n"));
  }

  /** The query of {@code jobs} is nowhere written: all of its keys are where the job is. */
  private static boolean isAdded(Entry query) {
    return query.key().place().withLength(1).equals(query.value().place().withLength(1));
  }

  /**
   * Leaves out one matcher at a time, and changes each metric, matcher and operator.
   *
   * @param others the queries that samples are joined with: where one has the same matcher, it
   *     still keeps other series out
   */
  private void query(List<String> keys, Node node, String others) {
    if (node instanceof Scalar text) {
      for (Matcher matcher : droppedMatchers.of(text.text())) {
        ParsedQuery query = ParsedQuery.parse(text.text());
        String written = query.text(matcher);
        if (!others.contains(written)) {
          found.add(
              new Mutation(
                  keys,
                  query.without(matcher::equals),
                  text.place(matcher.start(), written.length()),
                  written,
                  "any " + matcher.label()));
        }
      }
      if (changesQueries) {
        found.addAll(mutations(keys, text, QueryMutants.of(text.text())));
      }
    }
  }

  private static List<String> with(List<String> keys, String more) {
    return Stream.concat(keys.stream(), Stream.of(more)).toList();
  }
}
