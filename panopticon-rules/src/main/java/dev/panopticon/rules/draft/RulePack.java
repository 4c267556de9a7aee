package dev.panopticon.rules.draft;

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
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Describes a rule pack: a reusable rule file on the class path that defines the checks for one
 * kind of software, such as Redis. The description includes the exporter that the pack needs and
 * the parameters that it takes.
 *
 * @param file the file name; a cluster file includes the pack as {@code classpath:} followed by
 *     this name
 * @param component the id of the component that the pack defines
 * @param title a short display name
 * @param description a description of the component
 * @param exporter the exporter whose metrics the pack needs; empty if the pack has no queries
 * @param voters how many instances the pack expects, as written under its key {@code voters}. This
 *     is normally the name of a parameter. It is empty if the pack has no such key
 * @param parameters the parameters, in the order in which the file declares them
 * @param roles the dependencies of the pack that a cluster file can assign to its own components,
 *     such as {@code host} for the machines that the software runs on. Each is mapped to the names
 *     of the packs that can provide it
 */
public record RulePack(
    String file,
    String component,
    String title,
    String description,
    String exporter,
    String voters,
    List<Parameter> parameters,
    Map<String, List<String>> roles) {
  /** Creates a description of a pack, with immutable copies of the collections. */
  public RulePack {
    Objects.requireNonNull(file, "file");
    Objects.requireNonNull(component, "component");
    Objects.requireNonNull(title, "title");
    Objects.requireNonNull(description, "description");
    Objects.requireNonNull(exporter, "exporter");
    Objects.requireNonNull(voters, "voters");
    parameters = List.copyOf(parameters);
    roles = Map.copyOf(roles);
  }

  /**
   * A parameter that a cluster file can set when it includes the rule pack.
   *
   * @param name the name of the parameter
   * @param type {@code number}, {@code text}, {@code list} or {@code duration}
   * @param description what the parameter is for; empty if the pack does not say
   * @param hasDefault whether the parameter has a default value and is therefore optional
   * @param byDefault the default value as written in the file; empty if there is none or if it is a
   *     list
   * @param foundBy the selector or query that {@link ClusterDraft} runs to discover the value;
   *     empty if there is none
   */
  public record Parameter(
      String name,
      String type,
      String description,
      boolean hasDefault,
      String byDefault,
      String foundBy) {
    /** Creates a description of a parameter. No argument may be null. */
    public Parameter {
      Objects.requireNonNull(name, "name");
      Objects.requireNonNull(type, "type");
      Objects.requireNonNull(description, "description");
      Objects.requireNonNull(byDefault, "byDefault");
      Objects.requireNonNull(foundBy, "foundBy");
    }

    private static Parameter of(String name, Mapping parameters) {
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

  /**
   * Returns all rule packs on the class path, sorted by file name. Packs that cannot be read are
   * skipped.
   */
  public static List<RulePack> all() {
    return withDetails().stream().map(Pack::about).toList();
  }

  /** Returns the same packs as {@link #all()}, with the details that a draft needs. */
  static List<Pack> withDetails() {
    List<String> names = List.copyOf(new TreeSet<>(Packs.names()));
    List<Optional<Pack>> packs = names.parallelStream().map(RulePack::read).toList();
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
        .map(
            file ->
                new Pack(
                    of(name, file),
                    List.copyOf(file.section("checks").keys()),
                    checksWith(file, keys -> names(keys, "by").equals(List.of("instance"))),
                    impacts(file),
                    InitHints.read(file, problems),
                    file.get("checks").filter(RulePack::selectsJob).isPresent(),
                    !checksWith(file, keys -> keys.get("failed").isPresent()).isEmpty(),
                    counters(file),
                    file.section("each").text("label"),
                    file.get("calls").isPresent(),
                    file.section("backends").text("found-by"),
                    names(file.section("backends"), "by")))
        .filter(pack -> !problems.hasErrors());
  }

  /** Parameters get their defaults, so the job becomes an empty string. */
  private static List<String> counters(Mapping file) {
    List<String> counters =
        new ArrayList<>(names(file.section("checks").section("requests"), "requests"));
    for (String name : file.section("parameters").keys()) {
      List<String> value = names(file.section("parameters").section(name), "default");
      counters.replaceAll(text -> text.replace("${" + name + "}", String.join("|", value)));
    }
    return counters;
  }

  private static boolean selectsJob(Node node) {
    if (node instanceof Mapping map) {
      return map.entries().values().stream().anyMatch(entry -> selectsJob(entry.value()));
    }
    return node instanceof Sequence list
        ? list.items().stream().anyMatch(RulePack::selectsJob)
        : node instanceof Scalar text && text.text().contains("job=");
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

  private static RulePack of(String name, Mapping file) {
    Mapping parameters = file.section("parameters");
    Mapping roles = file.section("roles");
    Map<String, List<String>> players = new LinkedHashMap<>();
    roles.keys().forEach(role -> players.put(role, names(roles.section(role), "played-by")));
    String least = file.section("voters").text("at-least");
    return new RulePack(
        name,
        file.text("component"),
        file.text("title"),
        file.text("description"),
        file.section("needs").text("exporter"),
        least.isEmpty() ? file.text("voters") : least,
        parameters.keys().stream().map(key -> Parameter.of(key, parameters)).toList(),
        players);
  }

  private static List<String> names(Mapping map, String key) {
    return map.get(key).stream().flatMap(Node::scalars).map(one -> one.text().strip()).toList();
  }
}
