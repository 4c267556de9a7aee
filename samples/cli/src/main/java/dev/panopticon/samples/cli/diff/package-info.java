/**
 * Compares two versions of the rules.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.diff.DiffCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.diff;

import org.jspecify.annotations.NullMarked;
