/**
 * Errors that the host must hear of, although the thread that caught them goes on. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.internal.fatal.FatalErrors}.
 */
@NullMarked
package dev.panopticon.core.internal.fatal;

import org.jspecify.annotations.NullMarked;
