/**
 * What the votes of a check prove and what changed before a fault, and both in English. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.evidence.Signs}.
 */
@NullMarked
package dev.panopticon.core.evidence;

import org.jspecify.annotations.NullMarked;
