/**
 * Puts parts into stacks, and finds what each of them depends on. Start with {@link
 * dev.panopticon.rules.internal.draft.link.Link}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.link;

import org.jspecify.annotations.NullMarked;
