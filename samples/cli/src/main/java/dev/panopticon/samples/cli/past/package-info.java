/**
 * Rates clusters at past moments, for {@code replay} and {@code status --at}.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.past.PastWatch}.
 */
@NullMarked
package dev.panopticon.samples.cli.past;

import org.jspecify.annotations.NullMarked;
