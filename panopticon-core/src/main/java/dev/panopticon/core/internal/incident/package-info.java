/**
 * The one model of an incident. The tracker derives it in each round, and alerts, acknowledgements,
 * timelines and the status page read it. Not API: applications use {@code Timeline}.
 *
 * <p>Start with {@link dev.panopticon.core.internal.incident.Incidents#of}.
 */
@NullMarked
package dev.panopticon.core.internal.incident;

import org.jspecify.annotations.NullMarked;
