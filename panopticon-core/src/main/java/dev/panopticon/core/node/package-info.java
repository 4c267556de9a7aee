/**
 * What the votes of checks say about machines: which are lost, and where a fault is. Not API:
 * applications use {@code Cause}.
 *
 * <p>Start with {@link dev.panopticon.core.node.Nodes}.
 */
@NullMarked
package dev.panopticon.core.node;

import org.jspecify.annotations.NullMarked;
