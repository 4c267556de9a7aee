/**
 * The one list of causes that the command, JSON, alerts, the starter and the status page show, with
 * what changed before them, and the series for Grafana. Not API: applications use {@code
 * RootCause}, {@code LostNode} and {@code StatusSummary}.
 *
 * <p>Start with {@link dev.panopticon.core.cause.Cause#in}.
 */
@NullMarked
package dev.panopticon.core.cause;

import org.jspecify.annotations.NullMarked;
