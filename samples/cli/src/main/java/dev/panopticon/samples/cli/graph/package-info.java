/**
 * Draws the components and their dependencies.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.graph.GraphCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.graph;

import org.jspecify.annotations.NullMarked;
