/**
 * Asks a source whether the series that queries select exist. Start with {@link
 * dev.panopticon.rules.internal.probe.NoData}.
 */
@NullMarked
package dev.panopticon.rules.internal.probe;

import org.jspecify.annotations.NullMarked;
