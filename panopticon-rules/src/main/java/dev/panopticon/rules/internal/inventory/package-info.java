/**
 * The targets, workloads, backends and calls of a site, with their owners. Discovery and {@code
 * init} both ask here. {@link dev.panopticon.rules.internal.inventory.WorkloadCensus} takes the
 * inventory of Kubernetes, and {@link dev.panopticon.rules.internal.inventory.Linker} finds owners.
 */
@NullMarked
package dev.panopticon.rules.internal.inventory;

import org.jspecify.annotations.NullMarked;
