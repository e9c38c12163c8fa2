/** Connecting to a cluster: the Connect dialog, saved connections, and a check that explains which step failed. */
@NullMarked
package io.e3fx.app.connect;

import org.jspecify.annotations.NullMarked;
