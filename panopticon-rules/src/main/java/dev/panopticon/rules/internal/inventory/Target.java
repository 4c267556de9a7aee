package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An instance that is scraped, or that pushes its samples.
 *
 * @param job its job
 * @param labels the labels of the series that shows its presence
 * @param host the value of the label that tells machines apart; empty if it has none
 * @param state what the server knows of it
 */
public record Target(Job job, Labels labels, String host, State state) {

  /** What the server knows of a target. */
  public enum State {
    UP,
    /** Its last scrape failed. */
    DOWN,
    /** Its samples stopped within the last hour, and nothing says that it was removed. */
    SILENT,
    /** It was removed, or its samples stopped earlier. */
    GONE
  }

  /**
   * Returns the target of a current sample of {@code up}, or of another metric that shows its
   * presence.
   */
  public static Target of(Sample sample) {

    return new Target(
        Job.whole(sample.labels().value("job"), sample.labels().metric()),
        sample.labels(),
        "",
        sample.value() > 0 ? State.UP : State.DOWN);
  }

  /** Returns whether a label has this value. */
  boolean has(String label, String value) {
    return labels.value(label).equals(value);
  }

  /** Returns its label {@code instance} without the scheme and the path of a URL. */
  public Address address() {
    return Address.of(instance());
  }

  /** Returns a copy in another part of its job. */
  public Target in(Job other) {
    return new Target(other, labels, host, state);
  }

  /** Returns its label {@code instance}. */
  public String instance() {
    return labels.value("instance");
  }

  /** Returns the values that distinguish this target from all others. */
  public List<String> identity() {
    return List.of(job.label(), labels.value("exported_job"), instance(), host);
  }

  /** Returns its name for the user. */
  public String name() {
    String name = host.isEmpty() ? instance() : host;
    return name.isEmpty() ? job.name() : name;
  }

  /** Returns whether it is a pod, which comes and goes with releases. */
  public boolean isPod() {
    return !pod().isEmpty();
  }

  /** Returns the name of its pod; empty if it is none. */
  public String pod() {
    return Coverage.first(PodNames.LABELS, labels);
  }

  /** Returns its namespace; empty if it has none. */
  public String namespace() {
    return Coverage.first(Conventions.NAMESPACE_LABELS, labels);
  }

  /**
   * Returns the name of its workload, without an ending such as -canary; empty if that is not
   * known.
   */
  public String workloadName() {
    return Workload.ofPod(labels).isPresent() ? PodNames.stem(pod()) : "";
  }

  /** Returns the value that selects the pods of its workload, or else its own pod. */
  public String podPattern() {
    return workloadName().isEmpty() ? pod() : workloadName() + PodNames.WILDCARD;
  }

  /** Returns the workload that all targets belong to. */
  public static Optional<Workload> workload(List<Target> targets) {
    List<Optional<Workload>> all =
        targets.stream().map(one -> Workload.ofPod(one.labels())).distinct().toList();
    return all.size() == 1 ? all.get(0) : Optional.empty();
  }

  /** Returns the distinct values that some targets have, sorted. */
  public static List<String> values(List<Target> targets, Function<Target, String> value) {
    return targets.stream().map(value).distinct().sorted().toList();
  }

  /** Returns the value that all targets have, unless it is empty. */
  public static Optional<String> common(List<Target> targets, Function<Target, String> value) {
    List<String> values = values(targets, value);
    return values.stream().findFirst().filter(one -> values.size() == 1 && !one.isEmpty());
  }

  /** Returns whether it answers or pushes now. */
  public boolean isUp() {
    return state == State.UP;
  }

  /** Returns whether the server has current samples of it, even if only of failed scrapes. */
  public boolean isCurrent() {
    return state == State.UP || state == State.DOWN;
  }

  /** Returns the machine: its name without the port and, unless it is an address, the domain. */
  public String machine() {
    return instance().contains("://") ? instance() : MachineNames.shortName(name());
  }

  /** Returns the job and the instance of a series. */
  public static List<String> key(Labels labels) {
    return List.of(labels.value("job"), labels.value("instance"));
  }

  /** Groups targets by job, in the order of the jobs. */
  public static Collection<List<Target>> byJob(List<Target> targets) {
    return targets.stream()
        .collect(Collectors.groupingBy(Target::job, TreeMap::new, Collectors.toList()))
        .values();
  }

  /** Returns whether a probe goes to an inner port that is the address of no other job's target. */
  public static boolean isUnscraped(Target probe, List<Target> all) {
    return Words.INNER_PORT.matcher(probe.instance()).matches()
        && all.stream()
            .noneMatch(
                one -> one.instance().equals(probe.instance()) && !one.job().equals(probe.job()));
  }
}
