/**
 * Tells a source which queries can change a rating, given the answers to cheaper ones. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.plan.QueryPlan}.
 */
@NullMarked
package dev.panopticon.core.plan;

import org.jspecify.annotations.NullMarked;
