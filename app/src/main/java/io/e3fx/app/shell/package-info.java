/** The main window: menu, page layout, status bar, theme and saved settings. */
@NullMarked
package io.e3fx.app.shell;

import org.jspecify.annotations.NullMarked;
