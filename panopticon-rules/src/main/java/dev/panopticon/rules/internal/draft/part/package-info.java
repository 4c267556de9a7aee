/**
 * The typed content of a cluster file, which each step takes and returns. Start with {@link
 * dev.panopticon.rules.internal.draft.part.Draft}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.part;

import org.jspecify.annotations.NullMarked;
