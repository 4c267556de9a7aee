/**
 * The rules for failed requests, latency and steady traffic, and the queries that they need. Not
 * API: applications use {@code RequestCheck}.
 *
 * <p>Start with {@link dev.panopticon.core.traffic.TrafficRule}.
 */
@NullMarked
package dev.panopticon.core.traffic;

import org.jspecify.annotations.NullMarked;
