package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.Protocol;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows the workloads of one site from round to round. Thread-safe.
 *
 * <p>Each round reads what Kubernetes lists and what Prometheus scrapes. Which metrics the pods
 * have costs more, so it is read in the minutes after a change, and otherwise every five minutes. A
 * missing answer removes nothing: a workload is gone only if all of kube-state-metrics answers and
 * does not list it, and none of its pods answers scrapes.
 */
public final class WorkloadCensus {

  private static final Duration INTERVAL = Duration.ofMinutes(5);

  /**
   * With more workloads, it also finds out which of a template's counters each has. Queries for all
   * of them would take most of the memory.
   */
  private static final int LARGE = 500;

  /** A new pod has no counter until its first request. */
  private static final Duration AFTER_CHANGE = Duration.ofMinutes(3);

  /** Kubernetes allows no other names, and these are safe in queries and commands. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /** Unlike a replica, a shard of kube-state-metrics lists workloads that no other pod does. */
  private static final Pattern SHARD = Pattern.compile(".*(-[0-9]{1,3}|shard.*)");

  private final Map<WorkloadName, WorkloadMemory> known = new TreeMap<>();
  private final Map<String, Map<Labels, Instant>> backends = new HashMap<>();
  private final Set<WorkloadName> guessed = new HashSet<>();
  private Controllers controllers = Controllers.NONE;

  /** The controllers whose targets a written component rated when they last had any. */
  private final Set<Workload> ratedApart = new HashSet<>();

  private Set<Object> lastShape = Set.of();
  private Instant lastRound = Instant.MIN;
  private Instant lastChange = Instant.MIN;
  private Instant lastDetails = Instant.MIN;
  private boolean hasReadPast;
  private boolean wasLarge;
  private boolean canCompute = true;

  /**
   * Returns whether it has seen a much later time, as when a replay starts from a running watch.
   */
  public synchronized boolean isAheadOf(Instant at) {
    return lastRound.isAfter(at.plus(INTERVAL));
  }

  /**
   * Returns the workloads of a round.
   *
   * @param first the answers to the {@linkplain Questions#frequent frequent} queries
   */
  public synchronized Census take(Questions questions, Snapshot first, SampleSource source) {
    Instant now = first.at();
    Replies replies = new Replies(source, first);
    List<Sample> listed =
        questions.wanted().stream().flatMap(query -> replies.needed(query).stream()).toList();
    List<Sample> targets = replies.needed(questions.targets());
    String failure = "";
    if (replies.failure().isEmpty()) {
      if (areDetailsDue(now)) {
        replies.ask(questions.occasional());
        Controllers read = Controllers.read(questions, replies);
        controllers = replies.failure().isEmpty() && !listed.isEmpty() ? read : controllers;
      }
      failure = list(listed, listed.isEmpty() ? Map.of() : controlled(targets, questions), targets);
      if (failure.isEmpty() && listed.stream().anyMatch(WorkloadCensus::isMisplaced)) {
        failure = Census.NO_HONOR_LABELS;
      }
      if (listed.isEmpty()) {
        guess(targets, questions);
      }
      Owners owners = owners();
      noteChange(scrapes(targets, owners, questions, now), questions, now);
      readBackends(questions, replies, targets, now);
      if (areDetailsDue(now)) {
        readDetails(questions, replies, owners, now);
      }
      if (!hasReadPast && canCompute && !listed.isEmpty()) {
        hasReadPast = new WorkloadPast(questions, replies, known, now).read(owners, targets);
      }
      known.values().removeIf(one -> one.expire(now));
      lastRound = now;
    }
    Map<String, Set<Labels>> ofProxies = new TreeMap<>();
    questions
        .backends()
        .keySet()
        .forEach(id -> ofProxies.put(id, Set.copyOf(backends.getOrDefault(id, Map.of()).keySet())));
    return new Census(
        known.values().stream().map(one -> one.at(now)).toList(),
        targets.stream().map(Sample::labels).toList(),
        owners(),
        ofProxies,
        replies.failure().isEmpty()
            ? failure
            : "the discovery of workloads failed: " + replies.failure(),
        listed.isEmpty() && replies.failure().isEmpty(),
        canCompute);
  }

  private boolean areDetailsDue(Instant now) {
    return lastChange.isAfter(now.minus(AFTER_CHANGE)) || !lastDetails.isAfter(now.minus(INTERVAL));
  }

  private static boolean isMisplaced(Sample listed) {
    String own = listed.labels().value("exported_namespace");
    return !own.isEmpty() && !own.equals(listed.labels().value(Conventions.NAMESPACE_LABEL));
  }

  /**
   * Returns the controllers that have no other owner, with the pods that they want. The checks on
   * all daemon sets rate their pods, so a daemon set only counts if it is scraped.
   */
  private Map<Workload, Integer> controlled(List<Sample> targets, Questions questions) {
    Map<Workload, Integer> all = new HashMap<>(controllers.wanted());
    Owners owners = new Owners(all.keySet(), controllers);
    Map<Workload, List<Labels>> scraped = new HashMap<>();
    for (Sample target : targets) {
      owners
          .of(target.labels())
          .ifPresent(
              one -> scraped.computeIfAbsent(one, key -> new ArrayList<>()).add(target.labels()));
    }
    ratedApart.retainAll(all.keySet());
    ratedApart.removeAll(scraped.keySet());
    scraped.forEach(
        (one, own) -> {
          if (own.stream().anyMatch(questions.isRead())) {
            ratedApart.add(one);
          }
        });
    known.values().removeIf(one -> ratedApart.containsAll(one.wanted().keySet()));
    all.keySet().removeAll(ratedApart);
    all.keySet()
        .removeIf(
            one ->
                one.is(Workload.DAEMON_SET)
                    && scraped.getOrDefault(one, List.of()).stream()
                        .allMatch(questions.isIgnored()));
    return all;
  }

  /** Returns the workload that a series of kube-state-metrics describes, if it has a valid name. */
  static Optional<Workload> described(Sample sample) {
    return Workload.describedBy(sample.labels()).filter(WorkloadCensus::isValid);
  }

  static boolean isValid(Workload workload) {
    return NAME.matcher(workload.name()).matches()
        && NAME.matcher(workload.namespace()).matches()
        && !workload.namespace().contains(".");
  }

  /** Notes what Kubernetes lists, and returns why that may not be all, or an empty string. */
  private String list(
      List<Sample> listed, Map<Workload, Integer> controlled, List<Sample> targets) {
    Map<WorkloadName, Map<Workload, Integer>> current = new HashMap<>();
    String failure = "";
    for (Sample sample : listed) {
      Workload workload = described(sample).orElse(null);
      if (workload == null) {
        failure =
            "a series of %s has no valid name and namespace".formatted(sample.labels().metric());
      } else {
        current
            .computeIfAbsent(WorkloadName.of(workload), name -> new HashMap<>())
            .merge(workload, (int) sample.value(), Math::max);
      }
    }
    controlled.forEach(
        (one, pods) ->
            current.computeIfAbsent(WorkloadName.of(one), name -> new HashMap<>()).put(one, pods));
    current.forEach((name, pods) -> known.computeIfAbsent(name, WorkloadMemory::new).list(pods));
    if (!listed.isEmpty()) {
      guessed.removeAll(current.keySet());
      known.keySet().removeAll(guessed);
      guessed.clear();
    }
    Map<WorkloadName, WorkloadMemory> missing = new HashMap<>(known);
    missing.keySet().removeAll(current.keySet());
    Set<String> reporters =
        listed.stream().map(one -> one.labels().value("job")).collect(Collectors.toSet());
    boolean isAnyMissing = missing.values().stream().anyMatch(WorkloadMemory::isWanted);
    if (targets.stream()
        .anyMatch(
            one ->
                one.value() == 0
                    && isReporter(one.labels(), reporters)
                    && (isAnyMissing
                        || SHARD
                            .matcher(Coverage.first(PodNames.LABELS, one.labels()))
                            .matches()))) {
      return "a part of kube-state-metrics does not answer";
    }
    if (!listed.isEmpty() && failure.isEmpty() && !missing.isEmpty()) {
      Owners owners = owners();
      targets.stream()
          .filter(one -> one.value() > 0)
          .flatMap(one -> owners.of(one.labels()).stream())
          .map(WorkloadName::of)
          .forEach(missing::remove);
      missing.values().forEach(WorkloadMemory::unlist);
    }
    return failure;
  }

  /**
   * Until kube-state-metrics answers, the names of scraped pods show the workloads that are not
   * known yet, so that their outages are still seen.
   */
  private void guess(List<Sample> targets, Questions questions) {
    Owners owners = owners();
    Map<Workload, Set<String>> pods = new HashMap<>();
    for (Sample sample : targets) {
      Labels target = sample.labels();
      String pod = Coverage.first(PodNames.LABELS, target);
      Workload.ofPod(target)
          .filter(
              one ->
                  isValid(one)
                      && !one.is(Workload.DAEMON_SET)
                      && !PodNames.isOfCronJob(pod)
                      && owners.of(target).isEmpty()
                      && !questions.isTaken().test(target))
          .ifPresent(one -> pods.computeIfAbsent(one, first -> new HashSet<>()).add(pod));
    }
    pods.forEach(
        (workload, own) -> {
          WorkloadName name = WorkloadName.of(workload);
          if (!known.containsKey(name)) {
            guessed.add(name);
          }
          WorkloadMemory memory = known.computeIfAbsent(name, WorkloadMemory::new);
          Map<Workload, Integer> wanted = new HashMap<>(memory.wanted());
          wanted.put(workload, own.size());
          memory.list(wanted);
        });
  }

  /** With annotations, the job of kube-state-metrics has other targets too. */
  private static boolean isReporter(Labels target, Set<String> jobs) {
    return jobs.contains(target.value("job"))
        && target.asMap().values().stream().anyMatch(value -> value.contains("kube-state-metrics"));
  }

  private Owners owners() {
    return new Owners(
        known.values().stream().flatMap(one -> one.wanted().keySet().stream()).toList(),
        controllers);
  }

  /** Notes how each workload is scraped, and returns the scrapes that answer. */
  private Collection<Set<Scrape>> scrapes(
      List<Sample> targets, Owners owners, Questions questions, Instant now) {
    questions
        .scrapes(targets, owners)
        .forEach((name, own) -> Objects.requireNonNull(known.get(name)).isScrapedBy(own, now));
    Map<WorkloadName, Set<Scrape>> answering =
        questions.scrapes(targets.stream().filter(one -> one.value() > 0).toList(), owners);
    answering.keySet().forEach(name -> Objects.requireNonNull(known.get(name)).answers(now));
    return answering.values();
  }

  private void noteChange(Collection<Set<Scrape>> answering, Questions questions, Instant now) {
    Set<Object> shape = new HashSet<>(known.keySet());
    answering.forEach(shape::addAll);
    shape.addAll(questions.signs());
    if (!lastShape.containsAll(shape) && !lastRound.equals(Instant.MIN)) {
      lastChange = now;
    }
    lastShape = shape;
  }

  /**
   * A label that the proxy's own target has, such as {@code service}, describes the proxy and not a
   * backend.
   */
  private void readBackends(
      Questions questions, Replies replies, List<Sample> targets, Instant now) {
    Map<List<String>, Labels> byInstance = new HashMap<>();
    targets.forEach(one -> byInstance.put(instance(one), one.labels()));
    questions
        .backends()
        .forEach(
            (proxy, query) -> {
              Map<Labels, Instant> seen = backends.computeIfAbsent(proxy, id -> new HashMap<>());
              seen.values().removeIf(now.minus(WorkloadMemory.REMEMBERED)::isAfter);
              for (Sample sample : replies.samples(query)) {
                Map<String, String> labels = new HashMap<>(sample.labels().asMap());
                byInstance
                    .getOrDefault(instance(sample), Labels.none())
                    .asMap()
                    .forEach(
                        (label, value) -> {
                          // A proxy that honours labels may run in the namespace of its backend.
                          if (!label.equals(Conventions.NAMESPACE_LABEL)
                              || labels.containsKey("exported_namespace")) {
                            labels.remove(label, value);
                          }
                        });
                seen.put(Labels.of(labels), now);
              }
            });
  }

  private static List<String> instance(Sample sample) {
    return List.of(sample.labels().value("job"), sample.labels().value("instance"));
  }

  private void readDetails(Questions questions, Replies replies, Owners owners, Instant now) {
    replies.ask(questions.occasional());
    wasLarge |= known.size() > LARGE;
    List<Sign> signs = new ArrayList<>(questions.signs());
    if (wasLarge) {
      signs.addAll(questions.alternatives());
      replies.ask(signs.stream().map(sign -> sign.grouped(Scrape.LABELS)).toList());
    }
    for (Sign sign : signs) {
      for (Sample sample : replies.needed(sign.grouped(Scrape.LABELS))) {
        memory(owners.of(sample.labels()))
            .ifPresent(one -> one.addSign(sign, sample.labels(), now));
      }
    }
    for (Sample sample : replies.samples(questions.calls())) {
      memory(owners.of(sample.labels())).ifPresent(one -> one.addCalls(sample.labels(), now));
    }
    for (Protocol protocol : Protocol.values()) {
      for (Sample sample : replies.samples(questions.serving(protocol))) {
        memory(owners.of(sample.labels())).ifPresent(one -> one.addProtocol(protocol, sample, now));
      }
    }
    canCompute = replies.canCompute();
    for (Sample sample : canCompute ? replies.samples(questions.endpoints()) : List.<Sample>of()) {
      memory(owners.of(sample.labels()))
          .ifPresent(one -> one.addService(sample.labels().value("endpoint"), now));
    }
    for (Query query : questions.created()) {
      replies
          .samples(query)
          .forEach(
              sample -> memory(described(sample)).ifPresent(one -> one.wasCreated(sample.value())));
    }
    lastDetails = replies.failure().isEmpty() ? now : Instant.MIN;
  }

  private Optional<WorkloadMemory> memory(Optional<Workload> workload) {
    return workload.map(WorkloadName::of).map(known::get);
  }
}
