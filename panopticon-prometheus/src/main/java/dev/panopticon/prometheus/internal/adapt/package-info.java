/**
 * The steps of a fetch, which skip, adapt and keep queries. Not exported: for this module.
 *
 * <p>Start with {@link dev.panopticon.prometheus.internal.adapt.FetchSteps}.
 */
@NullMarked
package dev.panopticon.prometheus.internal.adapt;

import org.jspecify.annotations.NullMarked;
