/**
 * Finds the counter that has the requests of a service, for {@code init} and for discovery. Start
 * with {@link dev.panopticon.rules.internal.counter.CounterFinder}.
 */
@NullMarked
package dev.panopticon.rules.internal.counter;

import org.jspecify.annotations.NullMarked;
