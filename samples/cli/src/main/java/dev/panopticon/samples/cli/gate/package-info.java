/**
 * Lets scripts wait until a cluster is healthy, or can spare a node.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.gate.GateCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.gate;

import org.jspecify.annotations.NullMarked;
