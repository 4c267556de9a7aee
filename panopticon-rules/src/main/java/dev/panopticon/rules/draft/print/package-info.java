/**
 * Turns a draft into YAML and into a summary. Start with {@link
 * dev.panopticon.rules.draft.print.DraftText}.
 */
@NullMarked
package dev.panopticon.rules.draft.print;

import org.jspecify.annotations.NullMarked;
