/**
 * What is known before a server is asked: the packs and the shapes of counters. Start with {@link
 * dev.panopticon.rules.internal.draft.pack.Catalogue}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.pack;

import org.jspecify.annotations.NullMarked;
