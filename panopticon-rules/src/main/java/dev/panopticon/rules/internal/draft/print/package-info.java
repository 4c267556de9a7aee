/**
 * Turns a draft into YAML and into a summary. Start with {@link
 * dev.panopticon.rules.internal.draft.print.DraftText}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.print;

import org.jspecify.annotations.NullMarked;
