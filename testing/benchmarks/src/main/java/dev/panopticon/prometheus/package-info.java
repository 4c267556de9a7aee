/** Gives the benchmarks access to the clock of a source. */
@NullMarked
package dev.panopticon.prometheus;

import org.jspecify.annotations.NullMarked;
