/**
 * HTTP requests and the messages for their failures, for queries, scrapes and alerts. Not exported:
 * for this module.
 */
@NullMarked
package dev.panopticon.prometheus.internal.exchange;

import org.jspecify.annotations.NullMarked;
