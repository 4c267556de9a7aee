package dev.panopticon.rules.internal.draft.pack;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.loader.Extensions;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the packs on the class path. */
final class PackReader {

  private PackReader() {}

  /** Returns the packs that can be read, sorted by file name. */
  static List<Pack> all() {
    List<String> names = List.copyOf(new TreeSet<>(Packs.names()));
    List<Optional<Pack>> packs = names.parallelStream().map(PackReader::read).toList();
    // The threads of the common pool do not have the class loader of this one.
    return IntStream.range(0, names.size())
        .mapToObj(i -> packs.get(i).or(() -> read(names.get(i))))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the listed packs that are not among those that were read, each with the reason. */
  static Map<String, String> skipped(Collection<Pack> packs) {
    List<String> files = packs.stream().map(pack -> pack.about().file()).toList();
    Map<String, String> skipped = new TreeMap<>();
    for (String name : Packs.names()) {
      Problems problems = new Problems();
      if (!files.contains(name) && read(name, problems).isEmpty()) {
        String why =
            problems.sorted().stream().findFirst().map(one -> ": " + one.message()).orElse("");
        skipped.put(name, "correct it or its line in packs.txt" + why);
      }
    }
    return skipped;
  }

  private static Optional<Pack> read(String name) {
    return read(name, new Problems());
  }

  private static Optional<Pack> read(String name, Problems problems) {
    return Extensions.ofPack("classpath:" + name, problems)
        .map(file ->
            new Pack(
                of(name, file),
                List.copyOf(file.section("checks").keys()),
                checksWith(file, keys -> names(keys, "by").equals(List.of("instance"))),
                impacts(file),
                InitHints.read(file, problems),
                file.get("checks").filter(PackReader::selectsJob).isPresent(),
                !checksWith(file, keys -> keys.get("failed").isPresent()).isEmpty(),
                !checksWith(file, keys -> keys.text("exporter").equals("scrape")).isEmpty(),
                selectors(file, "requests", "requests"),
                List.copyOf(selectors(file, "latency", "durations").keySet()),
                file.section("each").text("label"),
                file.get("calls").isPresent(),
                file.section("backends").text("found-by"),
                names(file.section("backends"), "by"),
                listDefaults(file.section("parameters")),
                metrics(file.section("checks"))))
        .filter(pack -> !problems.hasErrors());
  }

  /**
   * Returns the selectors under a key of a check, by their metric. Parameters get their defaults,
   * so the job becomes an empty string.
   */
  private static Map<String, List<String>> selectors(Mapping file, String check, String key) {
    List<String> counters = new ArrayList<>(names(file.section("checks").section(check), key));
    for (String name : file.section("parameters").keys()) {
      List<String> value = names(file.section("parameters").section(name), "default");
      counters.replaceAll(text -> text.replace("${" + name + "}", String.join("|", value)));
    }
    Map<String, List<String>> byMetric = new TreeMap<>();
    for (String text : counters) {
      QueryFacts.of(text).selectors().stream()
          .findFirst()
          .filter(one -> one.braces().isPresent())
          .flatMap(PromqlExpression.Selector::name)
          .ifPresent(
              metric -> byMetric.computeIfAbsent(metric, first -> new ArrayList<>()).add(text));
    }
    return byMetric;
  }

  private static Map<String, List<String>> listDefaults(Mapping parameters) {
    return parameters.keys().stream()
        .filter(name -> parameters.section(name).get("default").orElse(null) instanceof Sequence)
        .collect(
            Collectors.toMap(name -> name, name -> names(parameters.section(name), "default")));
  }

  private static Map<String, Set<String>> metrics(Mapping checks) {
    Map<String, Set<String>> byJob = new TreeMap<>();
    List<PromqlExpression.Selector> selectors =
        checks.keys().stream()
            .map(checks::section)
            .flatMap(check ->
                Stream.of("query", "queries", "requests")
                    .flatMap(key -> names(check, key).stream()))
            .flatMap(query -> QueryFacts.of(query).selectors().stream())
            .toList();
    for (PromqlExpression.Selector selector : selectors) {
      String job = selector.jobs().stream().map(Matcher::value).findFirst().orElse("");
      selector.name().ifPresent(byJob.computeIfAbsent(job, key -> new TreeSet<>())::add);
    }
    return byJob;
  }

  private static boolean selectsJob(Node node) {
    if (node instanceof Mapping map) {
      return map.entries().values().stream().anyMatch(entry -> selectsJob(entry.value()));
    }
    return node instanceof Sequence list
        ? list.items().stream().anyMatch(PackReader::selectsJob)
        : node instanceof Scalar text
            && QueryFacts.of(text.text()).selectors().stream()
                .flatMap(one -> one.matchers().stream())
                .anyMatch(one -> one.selectsBy("job"));
  }

  private static List<String> checksWith(Mapping file, Predicate<Mapping> condition) {
    Mapping checks = file.section("checks");
    return checks.keys().stream().filter(id -> condition.test(checks.section(id))).toList();
  }

  private static Map<String, String> impacts(Mapping file) {
    Map<String, String> impacts = new LinkedHashMap<>();
    Mapping edges = file.section("depends-on");
    edges.keys().forEach(role -> impacts.put(role, edges.text(role)));
    impacts.keySet().retainAll(file.section("roles").keys());
    return impacts;
  }

  private static Pack.About of(String name, Mapping file) {
    Mapping parameters = file.section("parameters");
    Mapping roles = file.section("roles");
    Map<String, List<String>> players = new LinkedHashMap<>();
    roles.keys().forEach(role -> players.put(role, names(roles.section(role), "played-by")));
    String least = file.section("voters").text("at-least");
    return new Pack.About(
        name,
        file.text("component"),
        file.text("title"),
        file.text("description"),
        file.section("needs").text("exporter"),
        least.isEmpty() ? file.text("voters") : least,
        parameters.keys().stream().map(key -> parameter(key, parameters)).toList(),
        players);
  }

  private static List<String> names(Mapping map, String key) {
    return map.get(key).stream().flatMap(Node::scalars).map(one -> one.text().strip()).toList();
  }

  private static Parameter parameter(String name, Mapping parameters) {
    if (!(parameters.get(name).orElseThrow() instanceof Mapping map)) {
      return new Parameter(name, "number", "", true, parameters.text(name), "");
    }
    String type = map.text("type");
    return new Parameter(
        name,
        type.isEmpty() ? "number" : type,
        map.text("description"),
        map.has("default"),
        map.text("default"),
        map.text("found-by"));
  }
}
