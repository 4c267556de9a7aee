/**
 * Reads from the votes of checks what they prove, and on which machines, and describes what changed
 * before a fault. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.evidence.Signs}.
 */
@NullMarked
package dev.panopticon.core.evidence;

import org.jspecify.annotations.NullMarked;
