package dev.panopticon.core.watch;

import java.util.concurrent.CompletableFuture;

/** Starts the rounds of a watch, either from its own loop or from a pool. */
@FunctionalInterface
interface RoundScheduler {
  /** Stops the rounds without blocking. The future completes when no round is in progress. */
  CompletableFuture<?> stop();
}
