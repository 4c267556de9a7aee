/**
 * Explains syntax errors in client files and target files.
 *
 * <p>Start with {@link dev.panopticon.prometheus.internal.syntax.StrayText}.
 */
@NullMarked
package dev.panopticon.prometheus.internal.syntax;

import org.jspecify.annotations.NullMarked;
