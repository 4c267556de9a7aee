/**
 * Asks a server for the numbers that the chosen parts need. Start with {@link
 * dev.panopticon.rules.internal.draft.measure.Measure}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.measure;

import org.jspecify.annotations.NullMarked;
