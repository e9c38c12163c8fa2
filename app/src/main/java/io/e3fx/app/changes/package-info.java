/** The journal of changes made in this app, undo and redo, and tasks that change many keys. */
@NullMarked
package io.e3fx.app.changes;

import org.jspecify.annotations.NullMarked;
