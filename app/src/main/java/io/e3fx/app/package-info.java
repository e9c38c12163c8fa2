/** The composition root of the desktop app: it constructs every object and owns startup and shutdown. */
@NullMarked
package io.e3fx.app;

import org.jspecify.annotations.NullMarked;
