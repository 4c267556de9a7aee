package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses the packs that know the metrics of a server, and the values of their parameters. */
final class PackChoice {
  private static final int USUAL_REPLICAS = 3;

  /** The packs for one system, with the base pack first. */
  private record Choice(String id, List<Pack> packs, List<Job> jobs) {
    Pack base() {
      return packs.get(0);
    }

    Kind kind() {
      return base().kind();
    }

    /** Returns each parameter once, as the first pack declares it. */
    Collection<Parameter> parameters() {
      Map<String, Parameter> parameters = new LinkedHashMap<>();
      packs.forEach(pack -> pack.parameters().forEach(p -> parameters.putIfAbsent(p.name(), p)));
      return parameters.values();
    }

    boolean isVoters(Parameter parameter) {
      return packs.stream()
          .filter(pack -> !pack.name().equals(Shapes.PACK)) // it only knows how many are needed
          .anyMatch(pack -> pack.about().voters().equals(parameter.name()));
    }
  }

  private final Inventory inventory;
  private final Sizes sizes;
  private final Collection<Pack> packs;
  private final List<Choice> choices = new ArrayList<>();
  private final Set<Job> taken = new TreeSet<>();

  private PackChoice(Inventory inventory, Sizes sizes, Collection<Pack> packs) {
    this.inventory = inventory;
    this.sizes = sizes;
    this.packs = packs;
  }

  /** Returns a component for each system and each service that a pack knows. */
  static List<DraftComponent> of(Inventory inventory, Sizes sizes, Collection<Pack> packs)
      throws DraftException {
    PackChoice choice = new PackChoice(inventory, sizes, packs);
    packs.stream()
        .filter(pack -> !pack.isAddition() && pack.kind() != Kind.SERVICE)
        .forEach(choice::addSystems);
    packs.forEach(choice::addSingleServers);
    choice.addServices();
    return choice.components();
  }

  private void addSystems(Pack pack) {
    Optional<Parameter> first = pack.parameters().stream().filter(Inventory::isJob).findFirst();
    if (first.isEmpty() || inventory.jobs(first.get()).isEmpty()) {
      return;
    }
    Set<Job> jobs = inventory.jobs(first.get());
    pack.parameters().forEach(parameter -> taken.addAll(inventory.jobs(parameter)));
    String name = pack.id();
    if (first.get().type().equals("list")) {
      add(name, withAdditions(pack), List.copyOf(jobs));
      return;
    }
    Collection<List<Job>> clusters =
        jobs.stream()
            .collect(Collectors.groupingBy(Job::title, TreeMap::new, Collectors.toList()))
            .values();
    for (List<Job> roles : clusters) {
      Job job = roles.get(0);
      boolean isUsual = clusters.size() == 1 || job.title().equals(first.get().byDefault());
      add(isUsual ? name : Ids.ofJob(name, job.name()), withAdditions(pack), roles);
    }
  }

  /** A pack that is found by the metrics of replicas may also suit a server that has none. */
  private void addSingleServers(Pack pack) {
    Set<Job> jobs = inventory.jobs(pack.hints().single());
    for (Job job : jobs) {
      if (inventory.targets(Set.of(job)).size() == 1 && taken.add(job)) {
        String id = jobs.size() == 1 ? pack.id() : Ids.ofJob(pack.id(), job.name());
        add(id, withAdditions(pack), List.of(job));
      }
    }
  }

  /** The packs of services suit any program, so they only get jobs that no other pack knows. */
  private void addServices() {
    List<List<Pack>> candidates =
        packs.stream()
            .filter(pack -> pack.kind() == Kind.SERVICE && !pack.isAddition())
            .map(this::withAdditions)
            .toList();
    for (Job job : inventory.jobs()) {
      Optional<Pack> rating =
          candidates.stream()
              .flatMap(List::stream)
              .filter(pack -> inventory.hasAny(job, pack.hints().requests()))
              .max(Comparator.comparing(Pack::isAddition));
      List<Pack> chosen = new ArrayList<>();
      for (List<Pack> group : candidates) {
        if (rating.filter(group::contains).isPresent()) {
          chosen.addAll(0, group);
        } else if (group.stream().anyMatch(pack -> inventory.isKnown(job, pack))) {
          group.stream()
              .filter(pack -> rating.isEmpty() || pack.hints().requests().isEmpty())
              .forEach(chosen::add);
        }
      }
      inventory.applications().pack().ifPresent(pack -> addByShape(pack, job, rating, chosen));
      if (!chosen.isEmpty() && taken.add(job)) {
        add(Ids.of(job.name()), chosen, List.of(job));
      }
    }
  }

  /**
   * Adds the pack that is told its counter, unless another one rates the job's requests rightly.
   *
   * @param known the pack that knows a request counter of the job by name
   */
  private void addByShape(Pack pack, Job job, Optional<Pack> known, List<Pack> chosen) {
    Applications applications = inventory.applications();
    boolean isFound = applications.counter(job).isPresent();
    // A pack's own counter may appear with the first request, so it does not give way to a guess.
    boolean isBetter = chosen.isEmpty() ? isFound : inventory.hasRequests(job);
    if (known.map(one -> applications.countsProbes(one, job)).orElse(isBetter)) {
      chosen.removeIf(one -> !one.hints().requests().isEmpty());
      chosen.add(0, pack);
    } else if (known
        .filter(one -> applications.worksElsewhere(one, job) || inventory.hasRenamedCounter(job))
        .isPresent()) {
      chosen.add(pack);
    }
  }

  private List<Pack> withAdditions(Pack base) {
    List<Pack> all = new ArrayList<>(List.of(base));
    packs.stream().filter(pack -> pack.base(packs).equals(Optional.of(base))).forEach(all::add);
    return all;
  }

  private void add(String id, List<Pack> chosen, List<Job> jobs) {
    if (!chosen.isEmpty()) {
      choices.add(
          new Choice(Ids.free(id, choices.stream().map(Choice::id).toList()), chosen, jobs));
    }
  }

  /** Returns the components with all parameters: every size is asked for at once. */
  private List<DraftComponent> components() throws DraftException {
    Set<String> queries = new LinkedHashSet<>();
    for (Choice choice : choices) {
      if (choice.kind() == Kind.SERVICE && sizes.expectsAll(choice.jobs())) {
        queries.add(sizes.countOf(choice.jobs()));
      }
      choice.parameters().forEach(parameter -> count(choice, parameter).ifPresent(queries::add));
    }
    sizes.ask(queries);
    List<DraftComponent> components = new ArrayList<>();
    for (Choice choice : choices) {
      components.add(withHosts(choice.kind() == Kind.SERVICE ? service(choice) : system(choice)));
    }
    return components;
  }

  /** Adds the host to the checks that go by instance, if the machines have the same instance. */
  private DraftComponent withHosts(DraftComponent component) {
    if (inventory.targets(component.jobs()).stream().anyMatch(one -> one.host().isEmpty())) {
      return component;
    }
    DraftComponent changed = component;
    for (String check : component.packs().get(0).checksByInstance()) {
      changed = changed.withCheckKey(check, TargetKeys.BY, Line.of(TargetKeys.HOST_AND_INSTANCE));
    }
    return changed;
  }

  /** Returns the query that counts what a parameter stands for, if it is such a number. */
  private Optional<String> count(Choice choice, Parameter parameter) {
    if (choice.kind() == Kind.SERVICE || !isCount(choice, parameter)) {
      return Optional.empty();
    }
    if (parameter.foundBy().isEmpty()) {
      return Optional.of(inItsNamespace(choice, sizes.countOf(choice.jobs())));
    }
    String query = parameter.foundBy();
    for (Parameter other : choice.parameters()) {
      String job =
          jobs(choice, other).stream().findFirst().map(Job::label).orElse(other.byDefault());
      query =
          query.replace("${" + other.name() + "}", job.replace("\\", "\\\\").replace("\"", "\\\""));
    }
    List<Job> named = namedJobs(choice);
    return Optional.of(
        named.size() == 1 && (!named.get(0).where().isEmpty() || !choice.base().selectsJob())
            ? MatcherInserter.insert(named.get(0).matchers(), query)
            : inItsNamespace(choice, query));
  }

  /**
   * The servers of a namesake that has vanished from another namespace are not missing from a
   * store.
   */
  private String inItsNamespace(Choice choice, String count) {
    return Target.common(
            inventory.targets(namedJobs(choice)), one -> one.labels().value("namespace"))
        .filter(any -> choice.kind() == Kind.STORE && sizes.arePods(choice.jobs()))
        .map(namespace -> MatcherInserter.insert("namespace=" + Names.quoted(namespace), count))
        .orElse(count);
  }

  /** Returns the jobs that any parameter names. */
  private List<Job> namedJobs(Choice choice) {
    return choice.parameters().stream()
        .flatMap(parameter -> jobs(choice, parameter).stream())
        .distinct()
        .toList();
  }

  private static boolean isCount(Choice choice, Parameter parameter) {
    return parameter.type().equals("number")
        && (!parameter.foundBy().isEmpty()
            || !parameter.hasDefault()
            || choice.isVoters(parameter));
  }

  /** Returns the jobs that a parameter should name; none if it keeps its default. */
  private List<Job> jobs(Choice choice, Parameter parameter) {
    if (!Inventory.isJob(parameter)) {
      return List.of();
    }
    Parameter first =
        choice.parameters().stream().filter(Inventory::isJob).findFirst().orElseThrow();
    Set<Job> known = inventory.jobs(parameter);
    if (parameter.equals(first) || known.containsAll(choice.jobs())) {
      return choice.jobs();
    }
    String cluster = choice.jobs().get(0).title();
    List<Job> roles = known.stream().filter(job -> job.title().equals(cluster)).toList();
    if (!roles.isEmpty()) {
      return roles;
    }
    return known.stream()
        .sorted(Comparator.comparing(job -> !job.label().equals(parameter.byDefault())))
        .limit(1)
        .toList();
  }

  /** A service may be scaled, so it expects only a majority of the instances that it has now. */
  private DraftComponent service(Choice choice) {
    List<Target> targets = inventory.targets(choice.jobs());
    Line least = sizes.minimum(choice.jobs());
    Map<String, Line> parameters = new LinkedHashMap<>();
    for (Parameter parameter : choice.parameters()) {
      if (parameter.name().endsWith("_job") || Inventory.isJob(parameter)) {
        parameters.put(parameter.name(), Line.of(YamlValues.names(Job.labels(choice.jobs()))));
      } else if (choice.isVoters(parameter)) {
        parameters.put(parameter.name(), least);
      }
    }
    Map<String, Line> keys = new LinkedHashMap<>(TargetKeys.selecting(inventory, choice.jobs()));

    if (choice.parameters().stream().anyMatch(choice::isVoters)) {
      keys.put("voters", atLeast(choice));
    } else if (choice.base().name().equals(Shapes.PACK)) {
      keys.put("voters", new Line("{ at-least: %s }".formatted(least.yaml()), least.remark()));
    }
    keys.putAll(TargetKeys.identifying(inventory, targets));
    return new DraftComponent(
        choice.id(),
        Kind.SERVICE,
        choice.packs(),
        choice.jobs(),
        Integer.parseInt(least.yaml()),
        parameters,
        keys,
        Map.of());
  }

  private static Line atLeast(Choice choice) {
    List<String> counts =
        choice.parameters().stream().filter(choice::isVoters).map(Parameter::name).toList();
    String count = counts.size() == 1 ? counts.get(0) : "min(" + String.join(", ", counts) + ")";
    return Line.of("{ at-least: %s }".formatted(YamlValues.name(count)));
  }

  private DraftComponent system(Choice choice) throws DraftException {
    List<Target> targets = inventory.targets(choice.jobs());
    Map<String, Line> parameters = new LinkedHashMap<>();
    for (Parameter parameter : choice.parameters()) {
      List<String> jobs = Job.labels(jobs(choice, parameter));
      if (!jobs.isEmpty() && !jobs.equals(List.of(parameter.byDefault()))) {
        parameters.put(
            parameter.name(),
            parameter.type().equals("list")
                ? Line.list(jobs, "")
                : Line.of(YamlValues.name(jobs.get(0))));
      }
    }
    boolean scales =
        choice.base().hints().scales()
            && sizes.arePods(choice.jobs())
            && choice.parameters().stream().anyMatch(choice::isVoters);
    int voters = 0;
    for (Parameter parameter : choice.parameters()) {
      Optional<String> query = count(choice, parameter);
      if (query.isPresent()) {
        int size = sizes.count(query.get(), choice.jobs());
        Line line = Line.of(Integer.toString(size));
        if (scales && choice.isVoters(parameter)) {
          line = sizes.minimum(choice.jobs());
          voters = Integer.parseInt(line.yaml());
        } else if (parameter.name().equals(choice.base().about().voters())) {
          voters = size;
          line = sizes.fixed(choice.jobs(), size);
        } else if (parameter.foundBy().isEmpty() && !choice.isVoters(parameter)) {
          line =
              new Line(
                  Integer.toString(Math.min(size, USUAL_REPLICAS)),
                  "a guess: " + parameter.description());
        }
        parameters.put(parameter.name(), line);
      }
    }
    Map<String, Line> keys =
        new LinkedHashMap<>(TargetKeys.selecting(inventory, namedJobs(choice)));
    boolean hasPeers = choices.stream().filter(one -> one.base().equals(choice.base())).count() > 1;
    if (hasPeers && choice.kind() != Kind.PROBE) {
      String namespace = Target.common(targets, Target::namespace).map(Ids::of).orElse("");
      keys.put(
          "title",
          Line.of(YamlValues.name(title(choice.base(), choice.jobs().get(0).name(), namespace))));
    }
    if (hasPeers && !choice.base().selectsJob()) {
      Job job = choice.jobs().get(0);
      List<Job> own = List.of(job.part(job.name(), Map.of("job", job.label())));
      keys.put(TargetKeys.WHERE, Line.of(TargetKeys.where(own, targets)));
    }
    boolean mayGrow =
        choice.kind() == Kind.MACHINES && voters > 0 && inventory.applications().pack().isPresent();
    if (scales || mayGrow) {
      keys.put("voters", atLeast(choice));
    }
    if (choice.kind() != Kind.PROBE) {
      keys.putAll(TargetKeys.identifying(inventory, targets));
    }
    if (choice.kind() == Kind.MACHINES && targets.size() == 2 && haveServices(choice)) {
      keys.put(
          "at-most",
          new Line("warning", "only two machines; their services show how bad a loss is"));
    }
    return new DraftComponent(
        choice.id(),
        choice.kind(),
        choice.packs(),
        choice.jobs(),
        voters,
        parameters,
        keys,
        changedChecks(choice));
  }

  /** Returns a title such as "PostgreSQL orders-db in shop". */
  static String title(Pack pack, String job, String namespace) {
    String own =
        Ids.ofUnknownJob(job.replaceFirst(".*/", ""))
            .replaceFirst("(-metrics)?(-" + Pattern.quote(namespace) + ")?$", "")
            .replaceFirst("^" + pack.id() + "(-|$)", "");
    String system = pack.about().title();
    return (own.equalsIgnoreCase(system) ? system : system + " " + own).strip()
        + (namespace.isEmpty() ? "" : " in " + namespace);
  }

  private Map<String, Map<String, Line>> changedChecks(Choice choice) throws DraftException {
    Map<String, Map<String, Line>> checks = new LinkedHashMap<>();
    List<Job> named = namedJobs(choice);
    if (named.size() > choice.jobs().size()
        && named.stream().map(Job::title).distinct().count() == 1) {
      // The other roles in the job must not stand in for those that the pack counts.
      checks.put("up", TargetKeys.selecting(inventory, choice.jobs()));
    }
    InitHints hints = choice.base().hints();
    String matchers = choice.jobs().get(0).matchers();
    if (hints.when().isEmpty()
        || inventory.hasSample(MatcherInserter.insert(matchers, hints.when()))) {
      Line off = new Line("false", hints.reason());
      hints.disable().forEach(id -> checks.put(id, Map.of("enabled", off)));
      Map<String, Line> all = new LinkedHashMap<>();
      all.put("combine", new Line("worst", hints.reason()));
      all.put("silent", Line.of("critical"));
      all.put("suppress", Line.of("{ PAN-054: each of them is needed }"));
      hints.requireAll().forEach(id -> checks.put(id, all));
    }
    return checks;
  }

  /** Returns whether each machine has a target of another job, which would miss it. */
  private boolean haveServices(Choice machines) {
    return inventory.targets().stream()
        .filter(target -> !machines.jobs().contains(target.job()))
        .map(Target::machine)
        .toList()
        .containsAll(inventory.targets(machines.jobs()).stream().map(Target::machine).toList());
  }
}
