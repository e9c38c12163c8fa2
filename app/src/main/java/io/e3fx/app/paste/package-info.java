/** Reads pasted command lines. Runs nothing, and reads no file and no variable of this machine. */
@NullMarked
package io.e3fx.app.paste;

import org.jspecify.annotations.NullMarked;
