/**
 * Finds the samples of several queries that belong together. The entry point is {@link
 * dev.panopticon.core.internal.pairing.SamplePairing}.
 */
@NullMarked
package dev.panopticon.core.internal.pairing;

import org.jspecify.annotations.NullMarked;
