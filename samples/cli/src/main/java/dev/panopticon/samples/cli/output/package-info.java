/**
 * Writes to the terminal or to a pipe: results, colours and progress.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.output.Shell}.
 */
@NullMarked
package dev.panopticon.samples.cli.output;

import org.jspecify.annotations.NullMarked;
