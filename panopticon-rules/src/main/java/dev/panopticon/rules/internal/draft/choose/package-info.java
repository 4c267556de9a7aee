/**
 * Decides which parts a site has, and which packs rate them. Start with {@link
 * dev.panopticon.rules.internal.draft.choose.Choose}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.choose;

import org.jspecify.annotations.NullMarked;
