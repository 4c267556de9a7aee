package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the workloads of one site from round to round. Thread-safe.
 *
 * <p>Each round updates the {@link WorkloadList} and the {@link SeenBackends}, and some rounds the
 * {@link WorkloadDetails}. The first also reads the {@link WorkloadPast}. On Docker, the {@link
 * DockerList} takes the place of the list, the details and the past.
 */
public final class WorkloadCensus {
  private static final String FAILED = "the discovery of workloads failed: ";

  private final Map<WorkloadName, WorkloadMemory> known = new TreeMap<>();
  private final WorkloadList list = new WorkloadList(known);
  private final WorkloadDetails details = new WorkloadDetails(known);
  private final DockerList containers = new DockerList();
  private final SeenBackends backends = new SeenBackends();
  private Instant lastRound = Instant.MIN;
  private boolean hasReadPast;
  private @Nullable Scraped scraped;

  /** The scrapes of each workload, with all that they follow from. */
  private record Scraped(
      List<Target> targets,
      Owners owners,
      Questions questions,
      Map<WorkloadName, Set<Scrape>> all,
      Map<WorkloadName, Set<Scrape>> answering) {
    boolean isOf(List<Target> otherTargets, Owners otherOwners, Questions otherQuestions) {
      return targets.equals(otherTargets)
          && owners.equals(otherOwners)
          && questions.equals(otherQuestions);
    }
  }

  /**
   * Returns whether it has seen a much later time, as when a replay starts from a running watch.
   */
  public synchronized boolean isAheadOf(Instant at) {
    return lastRound.isAfter(at.plus(WorkloadDetails.INTERVAL));
  }

  /**
   * Returns the workloads of a round.
   *
   * @param first the answers to the {@linkplain Questions#frequent frequent} queries
   */
  public synchronized Census take(Questions questions, TargetCensus first, SampleSource source) {
    Instant now = first.snapshot().at();
    Replies replies = new Replies(source, first.snapshot());
    if (questions.docker().isPresent()) {
      return ofDocker(questions, replies, first.inventory(questions.targets()), now);
    }
    List<Sample> listed = new ArrayList<>();
    questions.wanted().forEach(query -> listed.addAll(replies.needed(query)));
    if (listed.stream().allMatch(one -> one.labels().value(Workload.STATEFUL_SET).isEmpty())) {
      listed.addAll(replies.needed(questions.existing()));
    }
    replies.require(questions.targets());
    Inventory inventory = first.inventory(questions.targets());
    String doubt =
        replies.failure().isEmpty() ? update(questions, replies, listed, inventory, now) : "";
    boolean isAnswered = replies.failure().isEmpty();
    return new Census(
        inventory
            .withOwners(list.owners())
            .withBackends(backends.of(questions.backends().keySet()))
            .withCalls(known.values().stream().flatMap(one -> one.calls().stream()).toList()),
        known.values().stream().map(one -> one.at(now)).toList(),
        details.routes(),
        details.addresses(),
        isAnswered ? doubt : FAILED + replies.failure(),
        listed.isEmpty() && isAnswered,
        details.canCompute());
  }

  private Census ofDocker(Questions questions, Replies replies, Inventory inventory, Instant now) {
    replies.require(questions.targets());
    DockerQuestions docker = questions.docker().orElseThrow();
    containers.update(docker, replies, inventory.targets(), now);
    backends.read(questions.backends(), replies, inventory, now);
    details.readAddresses(questions, replies, now);
    lastRound = now;
    return new Census(
        inventory.withBackends(backends.of(questions.backends().keySet())),
        containers.workloads(docker),
        Map.of(),
        details.addresses(),
        replies.failure().isEmpty() ? containers.problem(docker, now) : FAILED + replies.failure(),
        false,
        replies.canCompute());
  }

  /** Runs the steps of a round, and returns why workloads may be missing, or an empty string. */
  private String update(
      Questions questions, Replies replies, List<Sample> listed, Inventory inventory, Instant now) {
    List<Target> targets = inventory.targets();
    if (details.areDue(now)) {
      replies.ask(questions.occasional());
      Controllers controllers = Controllers.read(questions, replies);
      if (replies.failure().isEmpty() && !listed.isEmpty()) {
        list.setControllers(controllers);
      }
    }
    String doubt = list.update(listed, targets, questions);
    Owners owners = list.owners();
    details.noteChanges(scrapes(targets, owners, questions, now), questions, now);
    backends.read(questions.backends(), replies, inventory, now);
    if (details.areDue(now)) {
      details.read(questions, replies, owners, targets, now);
    }
    if (!hasReadPast && details.canCompute() && !listed.isEmpty()) {
      hasReadPast = new WorkloadPast(questions, replies, known, now).read(owners, targets);
    }
    known.values().removeIf(one -> one.expire(now));
    lastRound = now;
    return doubt;
  }

  /** Notes how each workload is scraped, and returns the scrapes that answer. */
  private Collection<Set<Scrape>> scrapes(
      List<Target> targets, Owners owners, Questions questions, Instant now) {
    if (scraped == null || !scraped.isOf(targets, owners, questions)) {
      scraped =
          new Scraped(
              targets,
              owners,
              questions,
              questions.scrapes(targets, owners),
              questions.scrapes(targets.stream().filter(Target::isUp).toList(), owners));
    }
    Map<WorkloadName, Set<Scrape>> answering = scraped.answering();
    scraped
        .all()
        .forEach((name, own) -> Objects.requireNonNull(known.get(name)).isScrapedBy(own, now));

    answering.keySet().forEach(name -> Objects.requireNonNull(known.get(name)).answers(now));
    return answering.values();
  }
}
