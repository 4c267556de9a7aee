/**
 * Writes the message of an alert, for listeners and for Alertmanager alike. Start with {@link
 * dev.panopticon.core.internal.message.AlertTexts}.
 */
@NullMarked
package dev.panopticon.core.internal.message;

import org.jspecify.annotations.NullMarked;
