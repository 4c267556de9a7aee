package dev.panopticon.prometheus;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.prometheus.Silences.Silence;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.prometheus.internal.alerting.ListedSilence;
import dev.panopticon.prometheus.internal.alerting.SilenceContent;
import dev.panopticon.prometheus.internal.alerting.SilenceMatcher;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the silences of one cluster in Alertmanager as your application wants them, and reports
 * which silences are in effect. Get one from {@link Silences#reconciler}, and call {@link
 * #reconcile} after each poll. Your application does not have to store the ids of silences.
 * Thread-safe.
 *
 * <p>In Alertmanager, a silence lasts 5 minutes at a time, so that it ends if your application
 * dies. {@link #reconcile} renews it. If your calls are more than 2 minutes apart, it lasts for two
 * of their intervals and a minute.
 *
 * <p>To acknowledge a fault, record what the person saw with {@code AcknowledgedFaults.of}, and
 * describe a silence with its components and severity. Then do these steps after each round, on a
 * thread that may block:
 *
 * <ol>
 *   <li>Pass the round and the acknowledgements to the {@link AlertDelivery}, which must not also
 *       be a listener of the watch.
 *   <li>Remove the acknowledgements that are exceeded or over, or whose time is up.
 *   <li>Reconcile the silences of the remaining ones. If you run replicas, leave out those whose
 *       queries have failed for minutes, or they would hide a new outage that another replica sees.
 *       Pass them again once such an outage would have been reported.
 * </ol>
 *
 * <p>So that a crash loses no notification, store exceeded acknowledgements until they are over.
 * After a start, pass each of them to the delivery in the first round that exceeds it.
 */
public final class SilenceReconciler {

  private static final Duration RENEW_EVERY = Duration.ofMinutes(1);

  private final Clock clock;
  private final List<AlertmanagerApi> clients;
  private final Silences silences;
  private final String cluster;
  private final String marker;

  /** The silences that were created or recognized, by id. */
  private final Map<String, Silence> owned = new LinkedHashMap<>();

  /** The own silences as Alertmanager has them, by id. */
  private final Map<String, SilenceContent> leases = new HashMap<>();

  /** The ids of own silences that are no longer wanted. */
  private final Set<String> obsolete = new LinkedHashSet<>();

  /** The silences whose creation failed. Alertmanager may have them all the same. */
  private final Set<Silence> unconfirmed = new HashSet<>();

  /** The silences that must not be created again, even if they are left out for a while. */
  private final Set<Silence> dismissed = new HashSet<>();

  private final SilenceLease leaseTime = new SilenceLease();
  private boolean hasListed;

  SilenceReconciler(List<AlertmanagerApi> clients, String cluster, String marker, Clock clock) {
    if (marker.isBlank()) {
      throw new IllegalArgumentException(
          "the marker must be the beginning of your comments, was blank");
    }
    this.clients = clients;
    this.silences = new Silences(clients, clock);
    this.clock = clock;
    this.cluster = Objects.requireNonNull(cluster, "cluster");
    this.marker = Text.visible(marker);
  }

  /**
   * The silences that are in effect in Alertmanager after a call of {@link
   * SilenceReconciler#reconcile}.
   *
   * @param active the wanted silences that Alertmanager has, with their ids. It is empty if the
   *     silences could not be read
   * @param others the active silences of other people that can match alerts of the cluster
   * @param problems one line for each request that failed
   */
  public record Result(Map<Silence, String> active, List<Other> others, List<String> problems) {
    /** Creates a result with unmodifiable copies of the collections. */
    public Result {
      active = Map.copyOf(active);
      others = List.copyOf(others);
      problems = List.copyOf(problems);
    }
  }

  /**
   * A silence in Alertmanager that was created outside your application. Its strings contain no
   * control characters.
   *
   * @param id its id in Alertmanager
   * @param by the name of the author
   * @param comment the reason for the silence
   * @param until its end
   * @param matchers its matchers, such as {@code component="db", severity=~"warning|unknown"}
   * @param components the ids of the components that its matchers select; empty if they name no
   *     component
   */
  public record Other(
      String id,
      String by,
      String comment,
      Instant until,
      String matchers,
      List<String> components) {
    /** Describes a silence, with an unmodifiable copy of the component ids. */
    public Other {
      components = List.copyOf(components);
    }
  }

  /**
   * Updates the silences in Alertmanager to match the given ones. It creates the wanted silences
   * that Alertmanager does not have. It expires the silences that you passed in earlier calls but
   * not in this one. If a user has expired a wanted silence in Alertmanager, it is not created
   * again. The same holds if it ran out while your application was stopped, or if a replica has
   * reopened one of its alerts for a later fault.
   *
   * <p>The first call that can read the silences also cleans up after earlier runs of your
   * application. It expires this cluster's silences that are not wanted and whose comments begin
   * with the marker text that you passed to {@link Silences#reconciler}.
   *
   * <p>A request that fails does not affect the others, and is tried again in the next call. This
   * method blocks for up to 10 seconds for each request and Alertmanager.
   *
   * @param wanted all silences that should be in effect. They are compared with {@code equals}, so
   *     a silence with a changed value, such as its start time, counts as a new one
   */
  public Result reconcile(Collection<Silence> wanted) throws InterruptedException {
    return reconcileWithLabels(wanted, Set.of(Map.of()));
  }

  /**
   * Updates the silences like {@link #reconcile(Collection)}. The result also lists the silences of
   * other people that match {@linkplain Cluster#labelsOf labels from the rules}, such as {@code
   * team="payments"}.
   *
   * @param wanted all silences that should be in effect
   * @param rules the current rules of the cluster
   */
  public Result reconcile(Collection<Silence> wanted, Cluster rules) throws InterruptedException {
    Set<Map<String, String>> labels = new HashSet<>();
    labels.add(rules.labelsOf(RootCause.SOURCE));
    rules.components().forEach(component -> labels.add(rules.labelsOf(component.id())));
    return reconcileWithLabels(wanted, labels);
  }

  private synchronized Result reconcileWithLabels(
      Collection<Silence> wanted, Set<Map<String, String>> labels) throws InterruptedException {
    Set<Silence> all = new LinkedHashSet<>(wanted);
    Set<String> problems = new LinkedHashSet<>();
    dismissed.removeIf(one -> !all.contains(one) && one.to().isBefore(clock.instant()));
    leaseTime.calledAt(clock.instant());
    Optional<List<ListedSilence>> listed;
    try {
      listed = list(problems);
    } catch (IOException unreachable) {
      return new Result(Map.of(), List.of(), List.of(String.valueOf(unreachable.getMessage())));
    }
    listed.ifPresent(found -> compare(found, all));
    owned.entrySet().stream()
        .filter(entry -> !all.contains(entry.getValue()))
        .forEach(entry -> obsolete.add(entry.getKey()));
    owned.keySet().removeAll(obsolete);
    List<Other> others =
        listed.orElse(List.of()).stream()
            .filter(one -> !owned.containsKey(one.id()) && !obsolete.contains(one.id()))
            .filter(one -> one.isActive() && one.canMatch(cluster, labels))
            .map(SilenceReconciler::other)
            .toList();

    for (String id : List.copyOf(owned.keySet())) {
      renew(id, problems);
    }
    expireObsolete(problems);
    createMissing(all, problems);
    leases.keySet().retainAll(owned.keySet());
    Map<Silence, String> active = new HashMap<>();
    listed.ifPresent(found -> owned.forEach((id, silence) -> active.put(silence, id)));
    return new Result(active, others, List.copyOf(problems));
  }

  /**
   * Returns the list of the first Alertmanager that gives one; empty if those that reply refuse.
   *
   * @throws IOException if none replies
   */
  private Optional<List<ListedSilence>> list(Set<String> problems)
      throws IOException, InterruptedException {
    List<String> failures = new ArrayList<>();
    boolean hasReply = false;
    for (AlertmanagerApi client : clients) {
      try {
        AlertmanagerApi.Reply reply = client.send("GET", "silences", new byte[0]);
        hasReply = true;
        Optional<List<ListedSilence>> listed =
            reply.isSuccess() ? ListedSilence.read(reply.text()) : Optional.empty();
        if (listed.isPresent()) {
          return listed;
        }
        failures.add(client.rejects("the request for its silences", reply));
      } catch (IOException failed) {
        failures.add(String.valueOf(failed.getMessage()));
      }
    }
    if (!hasReply) {
      throw new IOException(String.join("; ", failures));
    }
    problems.add(String.join("; ", failures));
    return Optional.empty();
  }

  /** Updates the remembered silences from the list of Alertmanager. */
  private void compare(List<ListedSilence> listed, Set<Silence> wanted) {
    Map<Silence, SilenceContent> expected = new LinkedHashMap<>();
    wanted.forEach(silence -> expected.put(silence, Silences.content(silence)));
    unconfirmed.forEach(silence -> expected.put(silence, Silences.content(silence)));
    Set<String> unexpired = new HashSet<>();
    for (ListedSilence one : listed) {
      Silence own = owned.get(one.id());
      if (!one.isExpired()) {
        unexpired.add(one.id());
        leases.put(one.id(), one.content());
        if (own == null && !obsolete.contains(one.id())) {
          recognize(one, expected);
        }
      } else if (own != null && !hasRunOut(one, own)) {
        dismissed.add(own);
      } else if (!hasListed) {
        // During a long stop, the outage may have ended and another begun.
        wanted.stream()
            .filter(silence -> Silences.content(silence).includes(one.content()))
            .forEach(dismissed::add);
      }
    }
    owned.keySet().retainAll(unexpired);
    obsolete.retainAll(unexpired);
    dismissed.removeIf(owned::containsValue);
    unconfirmed.clear();
    hasListed = true;
  }

  /**
   * Only the first list is searched for the marker. Otherwise two replicas of an application would
   * keep expiring each other's silences.
   */
  private void recognize(ListedSilence one, Map<Silence, SilenceContent> expected) {
    for (Map.Entry<Silence, SilenceContent> entry : expected.entrySet()) {
      if (entry.getValue().includes(one.content())) {
        owned.put(one.id(), entry.getKey());
        return;
      }
    }
    if (!hasListed && one.names(cluster) && one.content().comment().startsWith(marker)) {
      obsolete.add(one.id());
    }
  }

  private void expireObsolete(Set<String> problems) throws InterruptedException {
    for (String id : List.copyOf(obsolete)) {
      try {
        silences.expire(id);
        obsolete.remove(id);
      } catch (IOException | IllegalArgumentException failed) {
        problems.add(Text.visible(String.valueOf(failed.getMessage())));
      }
    }
  }

  private void createMissing(Set<Silence> wanted, Set<String> problems)
      throws InterruptedException {
    for (Silence silence : wanted) {
      if (!owned.containsValue(silence) && !dismissed.contains(silence)) {
        try {
          post(silence, silence.from(), Optional.empty());
        } catch (IOException failed) {
          unconfirmed.add(silence);
          problems.add(String.valueOf(failed.getMessage()));
        }
      }
    }
  }

  /** Returns whether a silence ended for lack of renewal. One that a user expires ends earlier. */
  private boolean hasRunOut(ListedSilence expired, Silence own) {
    Instant end = Objects.requireNonNull(leases.get(expired.id())).to();
    return expired.content().to().toEpochMilli() >= end.toEpochMilli()
        && clock.instant().isBefore(own.to());
  }

  private void renew(String id, Set<String> problems) throws InterruptedException {
    Silence silence = Objects.requireNonNull(owned.get(id));
    SilenceContent lease = Objects.requireNonNull(leases.get(id));
    Instant end = leaseEnd(silence);
    long gainMillis = Math.abs(end.toEpochMilli() - lease.to().toEpochMilli());
    boolean isLastLease = end.equals(silence.to());
    boolean isDue = gainMillis >= (isLastLease ? 1 : RENEW_EVERY.toMillis());
    // The last lease is not renewed any more, but must not hide a new page either.
    if (isDue || isLastLease) {
      for (AlertmanagerApi client : clients) {
        if (AlertSender.isReopened(client, cluster, silence.components(), silence.from())) {
          owned.remove(id);
          obsolete.add(id);
          dismissed.add(silence);
          return;
        }
      }
    }
    if (isDue) {
      try {
        // Alertmanager keeps the id only if the start stays the same.
        post(silence, lease.from(), Optional.of(id));
      } catch (IOException failed) {
        problems.add(String.valueOf(failed.getMessage()));
        if (lease.to().isBefore(clock.instant())) {
          owned.remove(id);
        }
      }
    }
  }

  private void post(Silence silence, Instant from, Optional<String> oldId)
      throws IOException, InterruptedException {
    SilenceContent lease = Silences.content(silence).between(from, leaseEnd(silence));
    String id = silences.post(lease, oldId);
    oldId.ifPresent(owned::remove);
    owned.put(id, silence);
    leases.put(id, lease);
  }

  private Instant leaseEnd(Silence silence) {
    Instant start = Collections.max(List.of(clock.instant(), silence.from()));
    return Collections.min(List.of(start.plus(leaseTime.length()), silence.to()));
  }

  private static Other other(ListedSilence listed) {
    SilenceContent content = listed.content();
    return new Other(
        Text.visible(listed.id()),
        content.by(),
        content.comment(),
        content.to(),
        content.matchers().stream().map(SilenceMatcher::text).collect(Collectors.joining(", ")),
        listed.components());
  }
}
