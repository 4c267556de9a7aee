/**
 * Checks, tests and explains rule files.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.inspect.CheckCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.inspect;

import org.jspecify.annotations.NullMarked;
