/**
 * From loaded rules and the census of a site to its components: the members of families, the
 * workloads, and the basic checks of unrated jobs.
 *
 * <p>Start with {@link dev.panopticon.rules.internal.discovery.Discoveries}.
 */
@NullMarked
package dev.panopticon.rules.internal.discovery;

import org.jspecify.annotations.NullMarked;
