/**
 * Decides what pages. Alerts, listeners, timelines and the status page read the result, which is a
 * list of {@link dev.panopticon.core.incident.Incident}s. The code keeps eight promises:
 *
 * <ol>
 *   <li>Each critical failure reaches its team. A guess never withholds an alert ({@code Notices}).
 *   <li>A later fault pages again, as a new incident ({@code IncidentChoice}).
 *   <li>Much worse pages again, once ({@code Worsening}).
 *   <li>Only a person mutes, and what still fails pages when that ends ({@code Muting}).
 *   <li>Resolved means over ({@code FailureStates}, {@code AlertEnds}).
 *   <li>A restart changes nothing, and a second replica adds no incident ({@code FoundAlert}).
 *   <li>A storm wakes a team a few times ({@code Storms}).
 *   <li>Working on a fault does not page ({@code KnownFailures}, {@code Recurrence}).
 * </ol>
 *
 * <p>Start with {@link dev.panopticon.core.internal.incident.Incidents}.
 */
@NullMarked
package dev.panopticon.core.internal.incident;

import org.jspecify.annotations.NullMarked;
