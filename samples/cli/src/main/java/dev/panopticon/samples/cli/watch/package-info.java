/**
 * Follows clusters and prints what changes.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.watch.WatchCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.watch;

import org.jspecify.annotations.NullMarked;
