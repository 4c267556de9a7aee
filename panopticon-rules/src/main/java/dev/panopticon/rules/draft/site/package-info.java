/** The immutable result of the survey. Start with {@link dev.panopticon.rules.draft.site.Site}. */
@NullMarked
package dev.panopticon.rules.draft.site;

import org.jspecify.annotations.NullMarked;
