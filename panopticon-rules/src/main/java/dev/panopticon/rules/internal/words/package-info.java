/**
 * The names by which parts of a site are recognized: {@link
 * dev.panopticon.rules.internal.words.Words}.
 */
@NullMarked
package dev.panopticon.rules.internal.words;

import org.jspecify.annotations.NullMarked;
