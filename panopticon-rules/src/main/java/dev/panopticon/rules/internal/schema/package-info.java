/**
 * The file format: its maps, their keys, and the words that some keys accept.
 *
 * <p>Each key is declared once, with its type and description. The loader accepts these keys, and
 * the tests generate the JSON Schema and the reference from them. Start with {@link
 * dev.panopticon.rules.internal.schema.Level}.
 */
@NullMarked
package dev.panopticon.rules.internal.schema;

import org.jspecify.annotations.NullMarked;
