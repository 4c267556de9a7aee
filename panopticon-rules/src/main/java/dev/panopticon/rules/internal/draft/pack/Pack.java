package dev.panopticon.rules.internal.draft.pack;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.words.Ids;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A rule pack, with the details that only a draft needs.
 *
 * @param about its public description
 * @param checks the ids of its checks
 * @param checksByInstance the ids of the checks that set {@code by: instance} themselves
 * @param impacts the impact of each role, in the order of the file
 * @param hints the values under its key {@code init}
 * @param selectsJob whether the queries of its checks select a job
 * @param ratesFailures whether one of its checks counts failed requests
 * @param hasExporter whether its targets are exporters, and not the system itself
 * @param counters the selectors of its check {@code requests}, for series without a job, by their
 *     metric
 * @param durations the names of the histograms of its check {@code latency}
 * @param memberLabel for a family, the label that names its members; otherwise empty
 * @param findsCalls whether it is a family that finds the calls between its members
 * @param backends for a proxy, the query for its backends; otherwise empty
 * @param backendLabels the labels that select the series of one backend
 * @param listDefaults the default of each list parameter
 * @param metrics the names of the metrics that its checks read, by the value of their label {@code
 *     job}
 */
public record Pack(
    About about,
    List<String> checks,
    List<String> checksByInstance,
    Map<String, String> impacts,
    InitHints hints,
    boolean selectsJob,
    boolean ratesFailures,
    boolean hasExporter,
    Map<String, List<String>> counters,
    List<String> durations,
    String memberLabel,
    boolean findsCalls,
    String backends,
    List<String> backendLabels,
    Map<String, List<String>> listDefaults,
    Map<String, Set<String>> metrics) {
  /** The parameter of many packs for the recent time in which errors must still show. */
  public static final String WINDOW = "short_window";

  /** The parameter of many packs for how long requests must fail. */
  public static final String HOLD = "requests_hold";

  private static final String PROBE = "probe";
  private static final String TRENDS = "-trends";
  private static final String EXTENSION = ".yaml";

  /** The fields of the public {@code RulePack}, which describes each of them. */
  public record About(
      String file,
      String component,
      String title,
      String description,
      String exporter,
      String voters,
      List<Parameter> parameters,
      Map<String, List<String>> roles) {}

  /** A parameter of a pack. */
  public record Parameter(
      String name,
      String type,
      String description,
      boolean hasDefault,
      String byDefault,
      String foundBy) {
    /** Returns whether its value is a job, and a selector finds it. */
    public boolean isJob() {
      return !foundBy.isEmpty() && (type.equals("text") || type.equals("list"));
    }
  }

  /** Returns the file name without its extension. */
  public String name() {
    String file = about.file();
    return file.endsWith(EXTENSION) ? file.substring(0, file.length() - EXTENSION.length()) : file;
  }

  /** Returns its part in serving requests. */
  public Kind kind() {
    return hints.kind();
  }

  /** Returns the id for a component that extends this pack. */
  public String id() {
    return Ids.of(hints.id().isEmpty() ? about.component() : hints.id());
  }

  /**
   * Returns the id for the component of a job. It says once what the component is, and has the
   * job's name unless that of the system is enough. The name of a probing tool gives way to that of
   * a job that says what it probes.
   *
   * @param isUsual whether it is the only job of this pack, or has its default name
   */
  public String idFor(String job, boolean isUsual) {
    List<String> words = Ids.words(job);
    boolean addsNothing = isUsual && words.stream().allMatch(this::meansProbe);
    if (!addsNothing && words.stream().anyMatch(this::meansProbe)) {
      return Ids.ofJob(PROBE, job);
    }
    return isUsual ? id() : Ids.ofJob(id(), job);
  }

  /** Returns a title such as "PostgreSQL orders-db in shop", which names the system once. */
  public String titleFor(String job, String namespace) {
    String system = Ids.words(about.title()).get(0);
    String name =
        Ids.ofUnknownJob(job.replaceFirst(".*/", ""))
            .replaceFirst("(-metrics)?(-" + Pattern.quote(namespace) + ")?$", "")
            .replaceFirst("^%1$s(-|$)|-%1$s(?=-|$)".formatted(id()), "");
    String own =
        Ids.words(name).stream()
            .filter(word -> !word.equals(system) && !meansProbe(word))
            .collect(Collectors.joining("-"));
    return (about.title() + " " + own).strip() + (namespace.isEmpty() ? "" : " in " + namespace);
  }

  private boolean meansProbe(String word) {
    return kind() == Kind.PROBE && word.matches(PROBE + "r?s?");
  }

  /** Returns its parameters, in the order of the file. */
  public List<Parameter> parameters() {
    return about.parameters();
  }

  /** Returns whether it has a parameter. */
  public boolean declares(String parameter) {
    return parameters().stream().anyMatch(one -> one.name().equals(parameter));
  }

  /** Returns the names of the packs that can fill a role. By default that is the role's name. */
  public List<String> players(String role) {
    List<String> players = about.roles().getOrDefault(role, List.of());
    return players.isEmpty() ? List.of(role) : players;
  }

  /** Returns whether the pack only adds checks to the system of another pack. */
  public boolean isAddition() {
    return name().endsWith(TRENDS) || !hints.addsTo().isEmpty();
  }

  /**
   * Returns the pack to which this one adds. By default, that has the longest name with which its
   * own name starts.
   */
  public Optional<Pack> base(Collection<Pack> all) {
    if (!isAddition()) {
      return Optional.empty();
    }
    List<Pack> bases = all.stream().filter(pack -> !pack.isAddition()).toList();
    if (!hints.addsTo().isEmpty()) {
      return bases.stream().filter(pack -> pack.name().equals(hints.addsTo())).findFirst();
    }
    return bases.stream()
        .filter(pack -> name().startsWith(pack.name() + "-"))
        .max(Comparator.comparingInt(pack -> pack.name().length()))
        .or(() -> bases.stream().filter(this::hasRoleFor).findFirst());
  }

  private boolean hasRoleFor(Pack other) {
    return impacts.keySet().stream().anyMatch(role -> players(role).contains(other.name()));
  }

  /** Returns whether it is the base pack of a system, rather than one that suits any service. */
  public boolean isSystem() {
    return !isAddition() && kind() != Kind.SERVICE;
  }

  /** Returns whether it makes a component a template for workloads. */
  public boolean isTemplate() {
    return hints.addsTo().equals("templates");
  }

  /** Returns the selectors that find its jobs. The first one finds its main job. */
  public List<String> selectors() {
    return parameters().stream().filter(Parameter::isJob).map(Parameter::foundBy).toList();
  }

  /** Returns the name of the first parameter with an ending. */
  public Optional<String> parameterEndingIn(String suffix) {
    return parameters().stream()
        .map(Parameter::name)
        .filter(name -> name.endsWith(suffix))
        .findFirst();
  }

  /** Returns whether it rates a metric that any job may have, and so says nothing about the job. */
  public boolean suitsAnyJob() {
    return hints.addsTo().equals("jobs");
  }

  /** Returns those of its request counters that select a metric. */
  public List<String> countersOf(String metric) {
    return counters.getOrDefault(metric, List.of());
  }
}
