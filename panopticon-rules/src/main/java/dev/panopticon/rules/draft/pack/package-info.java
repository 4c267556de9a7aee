/**
 * What is known before a server is asked: the packs, the shapes of counters, and word lists. Start
 * with {@link dev.panopticon.rules.draft.pack.Catalogue}.
 */
@NullMarked
package dev.panopticon.rules.draft.pack;

import org.jspecify.annotations.NullMarked;
