/**
 * The options that several subcommands share, and the rules and samples that they select.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.input.RuleOptions}.
 */
@NullMarked
package dev.panopticon.samples.cli.input;

import org.jspecify.annotations.NullMarked;
