/**
 * Divides jobs that hold several applications, systems or teams. Start with {@link
 * dev.panopticon.rules.internal.draft.split.Split}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.split;

import org.jspecify.annotations.NullMarked;
