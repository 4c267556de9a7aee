/**
 * The rules for failed requests, latency and steady traffic, and the queries that they need. Not
 * API: applications use {@code RequestCheck}.
 *
 * <p>Start with {@link dev.panopticon.core.internal.traffic.TrafficRule}.
 */
@NullMarked
package dev.panopticon.core.internal.traffic;

import org.jspecify.annotations.NullMarked;
