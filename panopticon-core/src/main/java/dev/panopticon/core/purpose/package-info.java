/**
 * How old the answer to a query may be. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.purpose.Age}.
 */
@NullMarked
package dev.panopticon.core.purpose;

import org.jspecify.annotations.NullMarked;
