/**
 * Incidents, with their failures and alerts. A watch passes their changes to the listeners of
 * {@link dev.panopticon.core.watch.Panopticon#onIncident}.
 *
 * <p>Start with {@link dev.panopticon.core.incident.Incident}.
 */
@NullMarked
package dev.panopticon.core.incident;

import org.jspecify.annotations.NullMarked;
