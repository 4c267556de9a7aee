package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.RootCause;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Infers from the list of one Alertmanager what other replicas have sent to it, and withholds the
 * alerts about which they know more. Not thread-safe.
 */
final class OtherReplicas {
  private final AlertSettings settings;

  /** The alerts that another replica has resolved, with the time at which that was noticed. */
  private final Map<Alert.Name, Instant> ended = new HashMap<>();

  /** The alerts that were firing after the last request, with their {@link Alert#seenAt}. */
  private final Map<Alert.Name, Instant> firing = new HashMap<>();

  /** The time at which resolved alerts were first accepted, by the change that ended them. */
  private final Map<Long, Instant> waitingSince = new HashMap<>();

  /** When another replica was last known to be without its source. */
  private Instant blindAt = Instant.EPOCH;

  private long acceptedChanges;

  OtherReplicas(AlertSettings settings) {
    this.settings = settings;
  }

  /** Reads the list of firing alerts, and returns those that have disappeared from it. */
  List<Alert.Name> read(List<Alert> listed) {
    Map<Alert.Name, Instant> before = new HashMap<>(firing);
    firing.clear();
    for (Alert alert : listed) {
      firing.put(alert.name(), alert.seenAt());
      ended.remove(alert.name());
      if (!alert.seenAt().equals(before.remove(alert.name())) && isOfSource(alert)) {
        blindAt = alert.seenAt();
      }
    }
    return List.copyOf(before.keySet());
  }

  /** Records that another replica has resolved these alerts. */
  void haveEnded(List<Alert.Name> names, Instant now) {
    names.forEach(name -> ended.put(name, now));
  }

  /** Records that the Alertmanager has a listed alert from an earlier run of this replica. */
  void acceptedEarlier(Alert listed) {
    firing.put(listed.name(), listed.seenAt());
  }

  /**
   * Has the alert about the source say so if no other replica sends it. The next run of this
   * replica can then end it at once. The time tells the replicas apart, and each has saved its own.
   */
  Alert withOnlySender(Alert alert, Optional<Instant> blindSince, Instant now) {
    boolean isAlone = isOfSource(alert) && !settings.isRecent(blindAt, now);
    return alert.withOnlySender(isAlone ? blindSince : Optional.empty());
  }

  /** Records what the Alertmanager has accepted from this replica. */
  void accepted(ActiveAlerts.Notice notice, Instant now) {
    acceptedChanges = notice.changes();
    notice.firing().forEach(alert -> firing.put(alert.name(), alert.seenAt()));
    for (ActiveAlerts.Resolved one : notice.resolved()) {
      firing.remove(one.alert().name());
      waitingSince.putIfAbsent(one.change(), now);
    }
  }

  /**
   * Returns the part of a notice that neither revives nor ends what another replica knows. A
   * resolved alert is not repeated while another of its group fires: if that one is silenced,
   * Alertmanager would report the whole group as resolved.
   *
   * @param needsRepeating whether a resolved alert that was accepted may still be unreported
   * @param groupInterval how long a resolved alert waits in its group, if that is known
   */
  ActiveAlerts.Notice filter(
      ActiveAlerts.Notice notice,
      Predicate<Alert.Name> needsRepeating,
      Optional<Duration> groupInterval,
      Instant now) {
    Set<Alert.Name> replaced = replacedByOthers(notice);
    Set<String> knownBetter = knownBetterByOthers(notice, now);
    waitingSince
        .keySet()
        .retainAll(notice.resolved().stream().map(ActiveAlerts.Resolved::change).toList());
    ended
        .keySet()
        .retainAll(notice.firing().stream().filter(this::staysEnded).map(Alert::name).toList());
    Set<String> groups =
        Stream.concat(firing.keySet().stream(), notice.firing().stream().map(Alert::name))
            .map(Alert.Name::fault)
            .collect(Collectors.toSet());
    // The resolved alerts that still wait in a group need its new summary too. Without a known
    // interval, that may be any alert of an outage that ends.
    Instant reportedUntil = groupInterval.map(now::minus).orElse(Instant.MIN);
    Set<String> stillFiring =
        notice.firing().stream().map(alert -> alert.name().fault()).collect(Collectors.toSet());
    Map<String, Instant> ending = new HashMap<>();
    for (ActiveAlerts.Resolved one : notice.resolved()) {
      String group = one.alert().name().fault();
      if (one.change() > acceptedChanges) {
        Instant since =
            stillFiring.contains(group)
                ? now.minus(GroupSummaries.UNREPORTED)
                : one.alert().startsAt();
        ending.put(group, since.isAfter(reportedUntil) ? since : reportedUntil);
      }
    }
    return new ActiveAlerts.Notice(
        notice.changes(),
        notice.firing().stream()
            .filter(alert -> !ended.containsKey(alert.name()) && !isOutdated(alert, now))
            .filter(alert -> !knownBetter.contains(alert.name().fault()))
            .toList(),
        notice.resolved().stream()
            .filter(one -> !replaced.contains(one.alert().name()))
            .filter(one -> !isOfSource(one.alert()) || !settings.isRecent(blindAt, now))
            .filter(one ->
                one.change() > acceptedChanges
                    || firing.containsKey(one.alert().name())
                    || waitingSince
                        .getOrDefault(one.change(), one.at())
                        .isAfter(ending.getOrDefault(one.alert().name().fault(), Instant.MAX))
                    || (!groups.contains(one.alert().name().fault())
                        && needsRepeating.test(one.alert().name())))
            .toList(),
        notice.heartbeat());
  }

  /**
   * Returns the alerts that another replica has resolved, in a group that only it keeps firing.
   * Resolving them again would replace the summary that they share with that group.
   */
  private Set<Alert.Name> replacedByOthers(ActiveAlerts.Notice notice) {
    Set<Alert.Name> foreign = new HashSet<>(firing.keySet());
    notice.resolved().forEach(one -> foreign.remove(one.alert().name()));
    Set<String> groups =
        foreign.stream().map(Alert.Name::fault).collect(Collectors.toCollection(HashSet::new));
    notice.firing().forEach(alert -> groups.remove(alert.name().fault()));
    return ended.keySet().stream()
        .filter(name -> groups.contains(name.fault()))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the groups in which another replica measures a further alert, and this one has no news.
   * Sending only a part of such a group would replace the summary that all of it shares.
   */
  private Set<String> knownBetterByOthers(ActiveAlerts.Notice notice, Instant now) {
    Set<Alert.Name> measured =
        firing.entrySet().stream()
            .filter(one -> settings.isRecent(one.getValue(), now))
            .map(Map.Entry::getKey)
            .collect(Collectors.toCollection(HashSet::new));
    Set<String> withNews = new HashSet<>();
    notice.resolved().stream()
        .filter(one -> one.change() > acceptedChanges || firing.containsKey(one.alert().name()))
        .forEach(one -> withNews.add(one.alert().name().fault()));
    for (Alert own : notice.firing()) {
      if (!measured.remove(own.name())) {
        withNews.add(own.name().fault());
      }
    }
    return measured.stream()
        .map(Alert.Name::fault)
        .filter(group -> !withNews.contains(group))
        .collect(Collectors.toSet());
  }

  /** Returns the time until which the end of the alert about the source is withheld. */
  Instant blindUntil() {
    return blindAt.plus(settings.confirmedWithin());
  }

  /** A replica that still measures the fault an interval later is not just behind. */
  private boolean staysEnded(Alert alert) {
    Instant noticed = ended.get(alert.name());
    return noticed != null
        && !alert.startsAt().isAfter(noticed)
        && alert.seenAt().isBefore(noticed.plus(settings.resendEvery()));
  }

  private boolean isOutdated(Alert alert, Instant now) {
    Instant listed = firing.getOrDefault(alert.name(), Instant.EPOCH);
    return listed.isAfter(alert.seenAt()) && settings.isRecent(listed, now) && !isOfSource(alert);
  }

  /** Each replica has its own source, so this alert lasts until the last of them has samples. */
  private static boolean isOfSource(Alert alert) {
    return alert.name().component().equals(RootCause.SOURCE);
  }
}
