/** Tunnels through the system's {@code ssh} or a user-defined command. This package does not use JavaFX. */
@NullMarked
package io.e3fx.app.ssh;

import org.jspecify.annotations.NullMarked;
