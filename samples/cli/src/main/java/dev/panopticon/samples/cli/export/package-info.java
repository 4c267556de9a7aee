/**
 * Writes the rules as recording and alerting rules for Prometheus.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.export.ExportCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.export;

import org.jspecify.annotations.NullMarked;
