/** The app's own log, and what the user sees of its unexpected errors. */
@NullMarked
package io.e3fx.app.diagnostics;

import org.jspecify.annotations.NullMarked;
