/**
 * Asks a server what it has, and decides nothing about rules. Start with {@link
 * dev.panopticon.rules.internal.draft.survey.Survey}.
 */
@NullMarked
package dev.panopticon.rules.internal.draft.survey;

import org.jspecify.annotations.NullMarked;
