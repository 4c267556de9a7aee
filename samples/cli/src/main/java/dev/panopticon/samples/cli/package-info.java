/**
 * The {@code panopticon} command, which shows the status of clusters in a shell.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.Main}; the packages below group the subcommands
 * by what they do.
 */
@NullMarked
package dev.panopticon.samples.cli;

import org.jspecify.annotations.NullMarked;
