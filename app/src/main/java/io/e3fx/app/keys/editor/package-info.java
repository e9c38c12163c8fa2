/** The key editor: a pure state machine for reading and editing, its view-model and its view. */
@NullMarked
package io.e3fx.app.keys.editor;

import org.jspecify.annotations.NullMarked;
