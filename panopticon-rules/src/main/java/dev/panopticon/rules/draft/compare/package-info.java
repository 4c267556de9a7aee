/**
 * Reads an existing cluster file into parts, and compares them with a draft. Start with {@link
 * dev.panopticon.rules.draft.compare.DraftComparison}.
 */
@NullMarked
package dev.panopticon.rules.draft.compare;

import org.jspecify.annotations.NullMarked;
