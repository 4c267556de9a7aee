/**
 * The identity of machines: which addresses and names belong to one machine. Maintenance, causes,
 * what-if and drafts all use it. Not API.
 *
 * <p>Start with {@link dev.panopticon.core.internal.machine.MachineNames}.
 */
@NullMarked
package dev.panopticon.core.internal.machine;

import org.jspecify.annotations.NullMarked;
