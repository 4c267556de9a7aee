/**
 * What is stored in Prometheus about verdicts: the series of ratings, and the checksum of the
 * checks that they come from. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.internal.series.RatingSeries}.
 */
@NullMarked
package dev.panopticon.core.internal.series;

import org.jspecify.annotations.NullMarked;
