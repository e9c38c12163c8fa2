/** Tunnels through the system's {@code ssh} or a command of the user. No JavaFX. */
@NullMarked
package io.e3fx.app.ssh;

import org.jspecify.annotations.NullMarked;
