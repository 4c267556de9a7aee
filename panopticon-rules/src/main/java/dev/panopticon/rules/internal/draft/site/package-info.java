/**
 * The immutable result of the survey. Start with {@link
 * dev.panopticon.rules.internal.draft.site.Site}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.site;

import org.jspecify.annotations.NullMarked;
