/**
 * Keeps the active alerts, and exchanges alerts and silences with Alertmanager. Not exported.
 *
 * <p>Start with {@link dev.panopticon.prometheus.internal.alerting.ClusterDelivery}.
 */
@NullMarked
package dev.panopticon.prometheus.internal.alerting;

import org.jspecify.annotations.NullMarked;
