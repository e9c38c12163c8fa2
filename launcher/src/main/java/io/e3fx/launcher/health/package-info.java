/** The health checks that the app and {@code e3fx doctor} share. */
@NullMarked
package io.e3fx.launcher.health;

import org.jspecify.annotations.NullMarked;
