/**
 * An editor for text of any size and content: row layout, edits with undo, and the view. Independent of keys and
 * formats.
 */
@NullMarked
package io.e3fx.app.ui.text;

import org.jspecify.annotations.NullMarked;
