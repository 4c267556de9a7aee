/**
 * Sends queries to Prometheus and its relatives. Not exported: for this module.
 *
 * <p>Start with {@link dev.panopticon.prometheus.internal.query.FailoverFetch}.
 */
@NullMarked
package dev.panopticon.prometheus.internal.query;

import org.jspecify.annotations.NullMarked;
