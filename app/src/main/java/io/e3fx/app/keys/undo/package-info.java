/** The "My changes" pane with its journal and tasks, and the undo and redo commands. */
@NullMarked
package io.e3fx.app.keys.undo;

import org.jspecify.annotations.NullMarked;
