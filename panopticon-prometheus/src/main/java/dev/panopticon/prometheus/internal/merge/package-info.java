/**
 * Merges queries that differ only in label values, and splits their answers. It sends nothing. Not
 * exported: for this module.
 *
 * <p>Start with {@link dev.panopticon.prometheus.internal.merge.MergedQuery}.
 */
@NullMarked
package dev.panopticon.prometheus.internal.merge;

import org.jspecify.annotations.NullMarked;
