/**
 * Reads an existing cluster file into parts, and compares them with a draft. Start with {@link
 * dev.panopticon.rules.internal.draft.compare.DraftComparison}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.compare;

import org.jspecify.annotations.NullMarked;
