/**
 * What runs on Kubernetes, as far as the metrics show. Start with {@link
 * dev.panopticon.rules.internal.workload.WorkloadCensus}.
 */
@NullMarked
package dev.panopticon.rules.internal.workload;

import org.jspecify.annotations.NullMarked;
