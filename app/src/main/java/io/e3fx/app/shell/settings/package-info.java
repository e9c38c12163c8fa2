/** The stored settings, the preferences dialog and the themes. */
@NullMarked
package io.e3fx.app.shell.settings;

import org.jspecify.annotations.NullMarked;
