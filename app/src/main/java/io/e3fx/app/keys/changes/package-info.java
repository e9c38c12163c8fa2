/** The My changes pane with its tasks, and the undo and redo commands. {@code session.changes} stores its log. */
@NullMarked
package io.e3fx.app.keys.changes;

import org.jspecify.annotations.NullMarked;
