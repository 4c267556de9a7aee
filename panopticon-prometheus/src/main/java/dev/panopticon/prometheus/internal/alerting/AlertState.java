package dev.panopticon.prometheus.internal.alerting;

import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.END;
import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.FIRE;
import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.KEEP;
import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.NONE;
import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.RELABEL;
import static dev.panopticon.prometheus.internal.alerting.AlertState.Action.UPDATE;

import java.util.List;

/**
 * The states of an alert, with the table of their transitions. The state is derived in each round
 * and never stored, so an alert that is taken over after a restart behaves like any other.
 */
enum AlertState {
  // The columns are the events: WORSE, NEW_FAULT, OTHER_CAUSE, SAME, BETTER, OVER.

  /** There is no alert. */
  INACTIVE(FIRE, NONE, NONE, NONE, NONE, NONE),

  /** There is no alert yet, because its labels may be about to change. */
  PENDING(NONE, NONE, NONE, NONE, NONE, NONE),

  /** The alert follows its checks. */
  FIRING(FIRE, FIRE, FIRE, UPDATE, FIRE, END),

  /** No fault of the alert was measured in this round. Lowering it would notify about nothing. */
  HELD(FIRE, RELABEL, RELABEL, UPDATE, UPDATE, END),

  /** A check of the alert is unanswered, removed or in maintenance, and may still be failing. */
  UNSEEN(FIRE, RELABEL, RELABEL, KEEP, KEEP, KEEP),

  /** The alert is silenced. Alertmanager would not report its end, nor notify if it returned. */
  ACKNOWLEDGED(FIRE, RELABEL, RELABEL, UPDATE, KEEP, KEEP),

  /** The fault is repaired, but the faults that it caused in other components last. */
  RECOVERING(FIRE, RELABEL, RELABEL, UPDATE, UPDATE, UPDATE),

  /** Its incident is still open, and is resolved as a whole. */
  ATTACHED(FIRE, RELABEL, RELABEL, UPDATE, KEEP, KEEP),

  /** Another alert of the group stays critical, and would inhibit this one if it were lowered. */
  GROUPED(FIRE, RELABEL, RELABEL, UPDATE, UPDATE, END);

  /** The ways in which a round can differ from an alert. */
  enum Event {
    /** The fault has begun, or has a worse rating. */
    WORSE,
    /** A fault exceeds an acknowledgement, or another check fails long after the alert began. */
    NEW_FAULT,
    /** The guessed cause, whose group the alert has joined, no longer accounts for it. */
    OTHER_CAUSE,
    SAME,
    BETTER,
    OVER
  }

  /** The changes to an alert. Alertmanager takes an alert with other labels for a new one. */
  enum Action {
    NONE,
    /** Starts an alert with the current severity, and resolves the old one. */
    FIRE,
    /** Starts an alert with the old severity but other labels, and resolves the old one. */
    RELABEL,
    /** Keeps the labels, and updates the annotations. */
    UPDATE,
    /** Keeps the labels and the annotations. */
    KEEP,
    END
  }

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Action> actions;

  AlertState(Action... actions) {
    this.actions = List.of(actions);
  }

  @SuppressWarnings("EnumOrdinal") // the events are the columns of the table
  Action on(Event event) {
    return actions.get(event.ordinal());
  }
}
