/**
 * Reads and writes text: the Prometheus exposition format, OpenMetrics, durations and messages.
 *
 * <p>Not part of the API: only this project's own modules use it. {@link
 * dev.panopticon.core.internal.text.ExpositionReader} reads samples, and {@link
 * dev.panopticon.core.internal.text.TextDecoder} decodes files that users wrote. {@link
 * dev.panopticon.core.internal.text.Durations} and {@link dev.panopticon.core.internal.text.Text}
 * are shared by all modules.
 */
@NullMarked
package dev.panopticon.core.internal.text;

import org.jspecify.annotations.NullMarked;
