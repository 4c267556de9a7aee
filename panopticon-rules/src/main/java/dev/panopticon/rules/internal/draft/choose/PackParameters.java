package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.words.Ids;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells the packs of a part its jobs, and decides what must be counted for them.
 *
 * @param all the parts for which packs were chosen
 */
record PackParameters(Site site, List<Part> all) {
  Part fill(Part part) {
    return withHosts(part.kind() == Kind.SERVICE ? service(part) : system(part));
  }

  /** Returns each parameter once, as the first pack declares it. */
  private static Collection<Parameter> parameters(Part part) {
    Map<String, Parameter> parameters = new LinkedHashMap<>();
    part.packs()
        .forEach(pack -> pack.parameters().forEach(one -> parameters.putIfAbsent(one.name(), one)));
    return parameters.values();
  }

  /** Returns the parameters for the number of instances. */
  private static List<String> voters(Part part) {
    return part.packs().stream()
        .filter(pack -> !pack.name().equals(Shapes.PACK)) // it only knows how many are needed
        .map(pack -> pack.about().voters())
        .filter(part::declares)
        .distinct()
        .toList();
  }

  private Part service(Part part) {
    Part filled =
        part.withSelection(
            Selections.identifying(
                Selections.of(site, part.jobs()), site, site.targets(part.jobs())));
    for (Parameter parameter : parameters(part)) {
      if (parameter.name().endsWith("_job") || parameter.isJob()) {
        filled = filled.withParameter(parameter.name(), Value.names(Job.labels(part.jobs())));
      }
    }
    return voters(part).isEmpty() && !part.has(Shapes.PACK)
        ? filled
        : SizeChoice.minimum(filled, site, voters(part));
  }

  private Part system(Part part) {
    Pack base = part.packs().get(0);
    List<Target> targets = site.targets(part.jobs());
    Part filled = withoutReplacedChecks(withChangedChecks(withCounts(withLists(withJobs(part)))));
    Selection selection = Selections.of(site, namedJobs(part));
    boolean hasPeers = all.stream().filter(one -> one.packs().get(0).equals(base)).count() > 1;
    Job job = part.job();
    if (hasPeers && !base.selectsJob()) {
      selection =
          selection.withWhere(
              Selections.where(List.of(job.part(job.name(), Map.of("job", job.label()))), targets));
    }
    if (hasPeers) {
      String namespace = Target.common(targets, Target::namespace).map(Ids::of).orElse("");
      filled = filled.withKey("title", Value.name(base.titleFor(job.name(), namespace)));
    }
    if (part.kind() == Kind.PROBE) {
      return withResolvers(filled).withSelection(selection);
    }
    if (part.kind() == Kind.MACHINES && targets.size() == 2 && haveServices(part)) {
      filled =
          filled.withKey(
              "at-most",
              Value.text("warning")
                  .because("only two machines; their services show how bad a loss is"));
    }
    return filled.withSelection(Selections.identifying(selection, site, targets));
  }

  private Part withResolvers(Part probes) {
    if (!site.facts(probes.job()).areResolvers()) {
      return probes;
    }
    Map<String, Value> any = new LinkedHashMap<>();
    any.put("healthy", Value.text("all"));
    any.put("warning", Value.text("any"));
    return probes.withCheckKey(
        "reachable",
        "combine",
        new Value.Fields(any).because("these name servers stand in for each other"));
  }

  private Part withJobs(Part part) {
    Part filled = part;
    for (Parameter parameter : parameters(part)) {
      List<String> jobs = Job.labels(jobs(part, parameter));
      if (!jobs.isEmpty() && !jobs.equals(List.of(parameter.byDefault()))) {
        filled =
            filled.withParameter(
                parameter.name(),
                parameter.type().equals("list") ? Value.list(jobs) : Value.name(jobs.get(0)));
      }
    }
    return filled;
  }

  /** Adds what is normal on this site to the defaults of list parameters. */
  private Part withLists(Part part) {
    Part filled = part;
    for (Map.Entry<String, List<String>> list : part.packs().get(0).listDefaults().entrySet()) {
      Set<String> values = new LinkedHashSet<>(list.getValue());
      if (values.addAll(site.facts(part.job()).lists().getOrDefault(list.getKey(), List.of()))) {
        filled =
            filled.withParameter(
                list.getKey(),
                Value.list(values).because("the default, and what has always been so here"));
      }
    }
    return filled;
  }

  private Part withCounts(Part part) {
    Pack base = part.packs().get(0);
    List<String> voters = voters(part);
    boolean scales = base.hints().scales() && site.arePods(part.jobs()) && !voters.isEmpty();
    boolean mayGrow = part.kind() == Kind.MACHINES && site.applications().pack().isPresent();
    Part filled = scales ? SizeChoice.minimum(part, site, voters) : part;
    for (Parameter parameter : parameters(part)) {
      String name = parameter.name();
      if (!isCount(part, parameter) || (scales && voters.contains(name))) {
        continue;
      }
      Count.Use use =
          parameter.foundBy().isEmpty() && !voters.contains(name)
              ? Count.Use.COPIES
              : Count.Use.OTHER;
      if (name.equals(base.about().voters())) {
        use = Count.Use.SIZE;
        filled =
            filled.withSize(
                new Size(
                    mayGrow ? Size.Rule.AT_LEAST : Size.Rule.EXACTLY,
                    List.of(name),
                    site.targets(part.jobs()).size(),
                    ""));
      }
      filled = filled.withCount(new Count(use, name, count(part, parameter), part.jobs()));
    }
    return filled;
  }

  private Part withChangedChecks(Part part) {
    Part changed = part;
    List<Job> named = namedJobs(part);
    if (named.size() > part.jobs().size()
        && named.stream().map(Job::title).distinct().count() == 1) {
      // The other roles in the job must not stand in for those that the pack counts.
      changed = changed.withCheckKey("up", "where", Selections.of(site, part.jobs()).value());
    }
    Pack base = part.packs().get(0);
    InitHints hints = base.hints();
    if (site.facts(part.job()).conditions().contains(base.name())) {
      for (String check : hints.disable()) {
        changed = changed.withoutCheck(check, hints.reason());
      }
      for (String check : hints.requireAll()) {
        changed =
            changed
                .withCheckKey(check, "combine", Value.text("worst").because(hints.reason()))
                .withCheckKey(check, "silent", Value.text("critical"))
                .withCheckKey(
                    check,
                    "suppress",
                    Value.field("PAN-054", Value.text("each of them is needed")));
      }
    }
    return changed;
  }

  /** A fault that another pack rates for the same jobs would otherwise be two causes. */
  private Part withoutReplacedChecks(Part part) {
    Part changed = part;
    for (Part other : all.stream().filter(one -> one.jobs().containsAll(part.jobs())).toList()) {
      changed =
          Families.withoutReplacedChecks(
              changed, other.packs().get(0), "%s rates this".formatted(other.id()));
    }
    return changed;
  }

  /** Adds the host to the checks that go by instance, if the machines have the same instance. */
  private Part withHosts(Part part) {
    if (site.targets(part.jobs()).stream().anyMatch(one -> one.host().isEmpty())) {
      return part;
    }
    Part changed = part;
    for (String check : part.packs().get(0).checksByInstance()) {
      changed = changed.withCheckKey(check, "by", Value.names(Selections.HOST_AND_INSTANCE));
    }
    return changed;
  }

  /** Returns the query that counts what a parameter stands for. */
  private String count(Part part, Parameter parameter) {

    if (parameter.foundBy().isEmpty()) {
      return inItsNamespace(part, SizeChoice.countOf(site, part.jobs()));
    }
    String query = parameter.foundBy();
    for (Parameter other : parameters(part)) {
      String job = jobs(part, other).stream().findFirst().map(Job::label).orElse(other.byDefault());
      query =
          query.replace("${" + other.name() + "}", job.replace("\\", "\\\\").replace("\"", "\\\""));
    }
    List<Job> named = namedJobs(part);
    return named.size() == 1
            && (!named.get(0).where().isEmpty() || !part.packs().get(0).selectsJob())
        ? ParsedQuery.addMatchers(named.get(0).matchers(), query)
        : inItsNamespace(part, query);
  }

  /**
   * The servers of a namesake that has vanished from another namespace are not missing from a
   * store.
   */
  private String inItsNamespace(Part part, String count) {
    return Target.common(site.targets(namedJobs(part)), one -> one.labels().value("namespace"))
        .filter(any -> part.kind() == Kind.STORE && site.arePods(part.jobs()))
        .map(namespace -> ParsedQuery.addMatchers("namespace=" + Names.quoted(namespace), count))
        .orElse(count);
  }

  /** Returns the jobs that any parameter names. */
  private List<Job> namedJobs(Part part) {
    return parameters(part).stream()
        .flatMap(parameter -> jobs(part, parameter).stream())
        .distinct()
        .toList();
  }

  private static boolean isCount(Part part, Parameter parameter) {
    return parameter.type().equals("number")
        && (!parameter.foundBy().isEmpty()
            || !parameter.hasDefault()
            || voters(part).contains(parameter.name()));
  }

  /** Returns the jobs that a parameter should name; none if it keeps its default. */
  private List<Job> jobs(Part part, Parameter parameter) {
    if (!parameter.isJob()) {
      return List.of();
    }
    Parameter first = parameters(part).stream().filter(Parameter::isJob).findFirst().orElseThrow();
    Set<Job> known = site.matches().jobs(parameter);
    if (known.isEmpty() && site.matches().isKnown(part.job(), part.packs().get(0))) {
      return List.of();
    }
    if (parameter.equals(first) || known.containsAll(part.jobs())) {
      return part.jobs();
    }
    String cluster = part.job().title();
    List<Job> roles = known.stream().filter(job -> job.title().equals(cluster)).toList();
    if (!roles.isEmpty()) {
      return roles;
    }
    return known.stream()
        .sorted(Comparator.comparing(job -> !job.label().equals(parameter.byDefault())))
        .limit(1)
        .toList();
  }

  /** Returns whether each machine has a target of another job, which would miss it. */
  private boolean haveServices(Part machines) {
    return site.inventory().targets().stream()
        .filter(target -> !machines.jobs().contains(target.job()))
        .map(Target::machine)
        .toList()
        .containsAll(site.targets(machines.jobs()).stream().map(Target::machine).toList());
  }
}
