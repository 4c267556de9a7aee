/**
 * Reads and changes PromQL.
 *
 * <p>Not part of the API: only this project's own modules use it. Start with {@link
 * dev.panopticon.core.internal.promql.QueryFacts}, which tells what a query reads, or {@link
 * dev.panopticon.core.internal.promql.ParsedQuery}, which changes its text.
 */
@NullMarked
package dev.panopticon.core.internal.promql;

import org.jspecify.annotations.NullMarked;
