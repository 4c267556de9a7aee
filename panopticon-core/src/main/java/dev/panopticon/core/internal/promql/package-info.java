/**
 * The lexer and parser for PromQL, and a way to add label matchers to a query.
 *
 * <p>Not part of the API: only this project's own modules use it. Start with {@link
 * dev.panopticon.core.internal.promql.PromqlParser} or {@link
 * dev.panopticon.core.internal.promql.MatcherInserter}.
 */
@NullMarked
package dev.panopticon.core.internal.promql;

import org.jspecify.annotations.NullMarked;
