/**
 * Rates a cluster once, and prints the result for a person or a monitoring system.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.status.StatusCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.status;

import org.jspecify.annotations.NullMarked;
