/** The order of the steps, in {@link dev.panopticon.rules.draft.steps.Steps}. */
@NullMarked
package dev.panopticon.rules.draft.steps;

import org.jspecify.annotations.NullMarked;
