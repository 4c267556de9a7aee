/**
 * Writes the first rule files, from what a server scrapes or from alerting rules.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.draft.InitCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.draft;

import org.jspecify.annotations.NullMarked;
