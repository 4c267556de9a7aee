/**
 * Shows what an assumed failure would do.
 *
 * <p>Start with {@link dev.panopticon.samples.cli.whatif.WhatIfCommand}.
 */
@NullMarked
package dev.panopticon.samples.cli.whatif;

import org.jspecify.annotations.NullMarked;
