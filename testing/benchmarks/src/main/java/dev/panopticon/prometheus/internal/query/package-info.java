/** Gives benchmarks access to internals of the adapter. */
@NullMarked
package dev.panopticon.prometheus.internal.query;

import org.jspecify.annotations.NullMarked;
