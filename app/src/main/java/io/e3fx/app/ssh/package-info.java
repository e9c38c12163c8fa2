/** Tunnels through the system's {@code ssh}. No JavaFX. */
@NullMarked
package io.e3fx.app.ssh;

import org.jspecify.annotations.NullMarked;
