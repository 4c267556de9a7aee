/**
 * What a query is for: how old its answer may be, and who decides whether it is needed. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.purpose.Purpose}.
 */
@NullMarked
package dev.panopticon.core.purpose;

import org.jspecify.annotations.NullMarked;
