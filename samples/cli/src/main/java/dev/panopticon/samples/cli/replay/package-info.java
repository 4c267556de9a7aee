/**
 * Rates a period in the past.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.replay.ReplayCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.replay;

import org.jspecify.annotations.NullMarked;
