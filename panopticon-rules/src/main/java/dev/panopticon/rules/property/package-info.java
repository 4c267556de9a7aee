/**
 * Property-based testing of rules. This package generates many snapshots (sets of query results)
 * for a cluster, so that a test can check that a statement holds for all of them.
 *
 * <p>Start with {@link dev.panopticon.rules.property.RuleProperties}, which has ready-made
 * properties and needs no other library. To write your own properties with jqwik, use {@link
 * dev.panopticon.rules.property.Snapshots}, or {@link dev.panopticon.rules.property.Histories} for
 * series over time.
 */
@NullMarked
package dev.panopticon.rules.property;

import org.jspecify.annotations.NullMarked;
