/**
 * Adapts queries to how a server received and stored its series. Not exported: for this module.
 *
 * <p>{@link dev.panopticon.prometheus.adapt.HistogramQueries} and {@link
 * dev.panopticon.prometheus.adapt.PushedJobs} each wrap the function that sends queries to one
 * server. Both send a query as it is written first, and a changed one only if the server needs it.
 *
 * <p>{@link dev.panopticon.prometheus.adapt.FetchMemory} combines the wrappers that spare a server
 * work.
 */
@NullMarked
package dev.panopticon.prometheus.adapt;

import org.jspecify.annotations.NullMarked;
