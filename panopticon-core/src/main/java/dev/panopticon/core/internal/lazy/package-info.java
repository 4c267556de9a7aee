/**
 * Values that are only computed if they are read, and then kept. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.internal.lazy.Memoized}.
 */
@NullMarked
package dev.panopticon.core.internal.lazy;

import org.jspecify.annotations.NullMarked;
