/**
 * Tells a source which queries can change a rating, given the answers to cheaper ones. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.internal.plan.QueryPlan}.
 */
@NullMarked
package dev.panopticon.core.internal.plan;

import org.jspecify.annotations.NullMarked;
