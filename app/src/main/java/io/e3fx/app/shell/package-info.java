/** The main window: menus, cluster tabs, the welcome page and the status line. */
@NullMarked
package io.e3fx.app.shell;

import org.jspecify.annotations.NullMarked;
