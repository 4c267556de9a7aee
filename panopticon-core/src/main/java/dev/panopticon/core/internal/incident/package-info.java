/**
 * The one model of an incident, which alerts, acknowledgements, timelines and the status page read.
 * Not API: applications use {@code Timeline}.
 *
 * <p>Start with {@link dev.panopticon.core.internal.incident.Incidents#next}.
 */
@NullMarked
package dev.panopticon.core.internal.incident;

import org.jspecify.annotations.NullMarked;
