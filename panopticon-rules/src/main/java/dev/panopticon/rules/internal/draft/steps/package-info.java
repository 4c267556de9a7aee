/** The order of the steps, in {@link dev.panopticon.rules.internal.draft.steps.Steps}. */
@NullMarked
package dev.panopticon.rules.internal.draft.steps;

import org.jspecify.annotations.NullMarked;
