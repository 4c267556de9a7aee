/**
 * The steps of a fetch, which skip, adapt and keep queries. Not exported: for this module.
 *
 * <p>Start with {@link dev.panopticon.prometheus.adapt.FetchSteps}.
 */
@NullMarked
package dev.panopticon.prometheus.adapt;

import org.jspecify.annotations.NullMarked;
