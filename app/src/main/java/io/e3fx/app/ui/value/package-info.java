/** Displaying, highlighting and editing a key's value as text. */
@NullMarked
package io.e3fx.app.ui.value;

import org.jspecify.annotations.NullMarked;
