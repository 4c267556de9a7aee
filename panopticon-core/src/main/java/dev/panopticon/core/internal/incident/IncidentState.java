package dev.panopticon.core.internal.incident;

import static dev.panopticon.core.internal.incident.IncidentState.Action.END;
import static dev.panopticon.core.internal.incident.IncidentState.Action.FOLLOW;
import static dev.panopticon.core.internal.incident.IncidentState.Action.JOIN;
import static dev.panopticon.core.internal.incident.IncidentState.Action.KEEP;
import static dev.panopticon.core.internal.incident.IncidentState.Action.SUCCEED;

import java.util.List;

/** The states of an incident, with the table of their transitions. */
enum IncidentState {
  // The columns are the events: BLAMED, EXPLAINED, HIDDEN, PASSED.

  /** It began minutes ago, and may yet turn out to be a symptom of another cause. */
  NEW(FOLLOW, JOIN, KEEP, END),

  /** Its fault lasts. */
  ESTABLISHED(FOLLOW, KEEP, KEEP, END),

  /** Its cause is repaired, but it cannot be seen yet whether its symptoms have ended. */
  UNPROVEN(FOLLOW, KEEP, KEEP, KEEP),

  /** It has ended, but its fault is likely to return. */
  PAUSED(FOLLOW, KEEP, KEEP, KEEP),

  /** It is over, and is only remembered to tell whether its fault keeps returning. */
  CLOSED(SUCCEED, KEEP, KEEP, KEEP);

  /** The findings of a round about an incident. */
  enum Event {
    /** Its fault is a cause. */
    BLAMED,

    /** The cause of another incident explains its fault. */
    EXPLAINED,

    /** Its fault may last, but a gap in the samples or another fault hides it. */
    HIDDEN,

    /** The checks of its cause pass. */
    PASSED
  }

  /** The changes to an incident. */
  enum Action {
    /** Takes the cause of the round, and opens the incident again if it had ended. */
    FOLLOW,

    /** Makes it a part of the incident that explains it. */
    JOIN,

    KEEP,
    END,

    /** Begins another incident, which knows that the fault has returned. */
    SUCCEED
  }

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Action> actions;

  IncidentState(Action... actions) {
    this.actions = List.of(actions);
  }

  @SuppressWarnings("EnumOrdinal") // the events are the columns of the table
  Action on(Event event) {
    return actions.get(event.ordinal());
  }
}
