/** A service that rates its own requests, without a Prometheus. */
@NullMarked
package dev.panopticon.samples.till;

import org.jspecify.annotations.NullMarked;
