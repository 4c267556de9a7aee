/**
 * Evaluates PromQL on series in memory, as Prometheus 3 does for float samples.
 *
 * <p>Not part of the API: only this project's own modules use it. Fill a {@link
 * dev.panopticon.core.internal.engine.SeriesStore}, and evaluate a {@link
 * dev.panopticon.core.internal.engine.CompiledQuery} on it. Times are milliseconds since the epoch.
 *
 * <p>To read the code, start at {@code Compiler}, which checks the types of a query and turns each
 * part into a {@code Node}. {@code Functions}, {@code Aggregations} and {@code Operator} have one
 * definition for each name of the language, and {@code Evaluation} enforces the limits.
 *
 * <p>{@link dev.panopticon.core.internal.engine.ScrapeMemory} keeps the past for sources that have
 * no server.
 */
@NullMarked
package dev.panopticon.core.internal.engine;

import org.jspecify.annotations.NullMarked;
