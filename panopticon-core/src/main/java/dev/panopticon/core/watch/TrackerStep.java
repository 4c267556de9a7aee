package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Makes the round of one snapshot: its status, its transitions, and the next state. */
final class TrackerStep {
  private final TrackerState before;
  private final Cluster cluster;
  private final Instant at;
  private final Renames renames;
  private final Map<Subject, CheckMemory> checks = new LinkedHashMap<>();
  private final Map<Subject, Tracked> subjects = new LinkedHashMap<>();
  private final List<Transition> transitions = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private final Set<Subject> flapping = new HashSet<>();

  /** The ratings in effect that are shown as unknown because of a gap. */
  private final Map<Subject, Rating> hidden = new HashMap<>();

  TrackerStep(TrackerState before, Cluster cluster, Instant at) {
    this.before = before;
    this.cluster = cluster;
    this.at = at;
    renames = Renames.of(before, cluster).during(before.incidents());
  }

  Round evaluate(Snapshot snapshot, Collection<NodeMaintenance> nodes) {
    forget();
    HeldChecks held = new HeldChecks(before, cluster, snapshot, renames, checks);
    ClusterStatus status;
    do {
      status = withFaults(held.rate(nodes));
    } while (held.confirm(status));
    remarks.addAll(held.remarks());
    flapping.addAll(held.flapping());
    hidden.putAll(held.hidden());
    List<Maintenance> windows = new ArrayList<>(before.maintenance());
    for (NodeMaintenance one : nodes) {
      windows.add(Maintenance.ofNode(one.node(), one.from(), one.to(), one.comment()));
    }
    return round(Disappearances.blamed(status), windows);
  }

  Round evaluate(ClusterStatus status) {
    forget();
    return round(withFaults(status), before.maintenance());
  }

  private ClusterStatus withFaults(ClusterStatus status) {
    ClusterStatus marked = new OutageParts(before, status).marked();
    return marked.withFaults(FaultHistory.next(before, marked));
  }

  private Round round(ClusterStatus status, List<Maintenance> windows) {
    MaintenanceFilter silence = MaintenanceFilter.of(status, windows, checks, this::wasSilenced);
    addHiddenComponents(status);
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        Subject subject = Subject.check(id, check.check().id());
        track(subject, check.rating(), () -> List.of(reason(component, check)), silence);
      }
      track(Subject.component(id), component.rating(), component::because, silence);
    }
    track(Subject.cluster(), status.rating(), () -> reasons(status), silence);
    endExceededAcknowledgements(status);
    List<Maintenance> open =
        before.maintenance().stream().filter(window -> window.to().isAfter(at)).toList();
    List<Fault> faults = new ArrayList<>(status.faults());
    before.faults().stream()
        .filter(fault -> mayBeUndiscovered(Subject.component(fault.component())))
        .forEach(faults::add);
    TrackerState next =
        new TrackerState(cluster.id(), Optional.of(at), subjects, checks, open, faults);
    return new Round(status, next, transitions, remarks);
  }

  private void addHiddenComponents(ClusterStatus status) {
    if (hidden.isEmpty()) {
      return;
    }
    ClusterStatus inEffect =
        status.withChecks((component, check) -> {
          Rating rating = hidden.get(Subject.check(component.id(), check.check().id()));
          return rating == null
              ? check
              : check.held(rating, CheckStatus.Evidence.PROVED, "before a gap");
        });
    inEffect
        .components()
        .forEach(one -> hidden.put(Subject.component(one.component().id()), one.rating()));
  }

  /**
   * Ends the acknowledgements of a check that got worse or spread, and of what contains it. A fault
   * that was only waiting for its hold time is not new.
   */
  private void endExceededAcknowledgements(ClusterStatus status) {
    Map<Subject, Fault> previous = FaultHistory.bySubject(before.faults());
    for (Fault fault : status.faults()) {
      Subject check = Subject.check(fault.component(), fault.check());
      Rating rating = HeldChecks.inEffect(subjects.get(check));
      Fault old = previous.get(check);
      if (isPartOfOutage(fault, status)) {
        continue;
      }
      if (rating.isWorseThan(HeldChecks.inEffect(before.subjects().get(check)))
          || (!rating.isHealthy() && old != null && FaultHistory.hasSpread(old, fault))) {
        for (Subject subject :
            List.of(check, Subject.component(fault.component()), Subject.cluster())) {
          subjects.computeIfPresent(
              subject,
              (same, was) ->
                  was.with(
                      was.acknowledgement().filter(given -> !fault.since().isAfter(given.at()))));
        }
      }
    }
  }

  private static boolean isPartOfOutage(Fault fault, ClusterStatus status) {
    return status.component(fault.component()).stream()
        .flatMap(component -> component.checks().stream())
        .anyMatch(check -> check.check().id().equals(fault.check()) && check.isPartOfOutage());
  }

  private static String reason(ComponentStatus component, CheckStatus check) {
    return component.fault(check).map(fault -> fault + ": ").orElse("") + check.reason();
  }

  static List<String> reasons(ClusterStatus status) {
    List<String> reasons = new ArrayList<>();
    for (RootCause cause : status.rootCauses()) {
      String because = cause.reasons().isEmpty() ? "" : ": " + String.join("; ", cause.reasons());
      reasons.add("%s is %s%s".formatted(cause.id(), cause.rating().word(), because));
    }
    return reasons;
  }

  /**
   * Adds a remark for each subject that is no longer in the rules, and a transition if it is a
   * component.
   */
  private void forget() {
    if (!before.cluster().isEmpty() && !before.cluster().equals(cluster.id())) {
      remarks.add("the cluster is now %s, was %s".formatted(cluster.id(), before.cluster()));
    }
    before
        .checks()
        .forEach((check, memory) -> {
          if (renames.isFormer(check)) {
            checks.put(check, memory);
          }
        });
    before
        .subjects()
        .forEach((subject, tracked) -> {
          if (mayBeUndiscovered(subject) && !renames.isFormer(subject)) {
            keep(subject, tracked);
          } else if (!isKnown(subject)) {
            remarks.add(
                "%s is no longer in the rules and was forgotten; it was %s since %s"
                    .formatted(
                        subject, tracked.standing().rating().word(), tracked.standing().since()));
            if (subject.isComponent()) {
              addRemoval(subject, tracked);
            }
          }
        });
  }

  /**
   * Returns whether a subject may belong to a family whose members are not known yet. That happens
   * if the source is down when a watch resumes from a saved state.
   */
  private boolean mayBeUndiscovered(Subject subject) {
    return !subject.isCluster()
        && cluster.component(subject.component()).isEmpty()
        && cluster
            .discovery()
            .filter(found -> !found.problems().isEmpty())
            .filter(found ->
                found.members().entrySet().stream()
                    .anyMatch(
                        family -> family.getValue().isEmpty() || listsWorkloads(family.getKey())))
            .isPresent();
  }

  /** Without kube-state-metrics, only the workloads that are scraped are found. */
  private boolean listsWorkloads(String family) {
    return cluster.component(family).stream()
        .flatMap(one -> one.checks().stream())
        .anyMatch(check -> check.meaning() == Meaning.DISCOVERY);
  }

  private void keep(Subject subject, Tracked tracked) {
    subjects.put(subject, tracked);
    CheckMemory memory = before.checks().get(subject);
    if (memory != null) {
      checks.put(subject, memory);
    }
  }

  private void addRemoval(Subject component, Tracked last) {
    addTransition(
        component,
        Optional.of(last.standing()),
        new Standing(Rating.UNKNOWN, at, List.of(Transition.REMOVED)),
        last.told().isHealthy() ? Optional.of("it had no reported problem") : Optional.empty());
  }

  private boolean isKnown(Subject subject) {
    return subject.isCluster()
        || cluster
            .component(subject.component())
            .filter(component -> subject.isComponent() || has(component, subject.check()))
            .isPresent();
  }

  private static boolean has(Component component, String check) {
    return component.checks().stream().map(Check::id).anyMatch(check::equals);
  }

  /** Returns whether the subject's rating is worse than the last one that was reported. */
  private boolean wasSilenced(Subject subject) {
    Tracked tracked = before.subjects().get(subject);
    return tracked != null && tracked.standing().rating().isWorseThan(tracked.told());
  }

  private void track(
      Subject subject, Rating rating, Supplier<List<String>> reasons, MaintenanceFilter silence) {
    Tracked tracked = before.subjects().get(subject);
    if (tracked == null) {
      change(subject, Optional.empty(), new Standing(rating, at, reasons.get()), silence);
    } else if (tracked.standing().rating() != rating) {
      change(subject, Optional.of(tracked), new Standing(rating, at, reasons.get()), silence);
    } else if (wasSilenced(subject) && silence.reason(subject).isEmpty()) {
      Standing standing = new Standing(rating, tracked.standing().since(), reasons.get());
      subjects.put(
          subject, new Tracked(standing, tracked.before(), rating, tracked.acknowledgement()));
      addTransition(subject, tracked.before(), standing, Optional.empty());
    } else {
      subjects.put(subject, tracked);
    }
    if (tracked != null) {
      subjects.computeIfPresent(
          subject, (same, now) -> now.after(tracked, hidden.getOrDefault(subject, rating), at));
    }
  }

  private void change(
      Subject subject, Optional<Tracked> tracked, Standing standing, MaintenanceFilter silence) {
    Rating rating = standing.rating();
    Rating reported = tracked.map(Tracked::told).orElse(Rating.HEALTHY);
    Optional<Standing> ended = tracked.map(Tracked::standing);
    Optional<String> silenced =
        rating == reported
            ? ended.map(was -> "it was never reported as " + was.rating().word())
            : rating.isWorseThan(reported) ? silence.reason(subject) : Optional.empty();
    Rating reportedNow = silenced.isEmpty() ? rating : reported;
    subjects.put(subject, new Tracked(standing, ended, reportedNow, Optional.empty()));
    if (ended.isPresent() || !rating.isHealthy()) {
      addTransition(subject, ended, standing, silenced);
    }
  }

  private void addTransition(
      Subject subject, Optional<Standing> ended, Standing standing, Optional<String> silenced) {
    transitions.add(new Transition(subject, ended, standing, silenced, flapping.contains(subject)));
  }
}
