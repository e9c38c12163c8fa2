/** Recovers etcd's data directories for the commands and the app, in a process that has the member's state machine. */
@NullMarked
package io.e3fx.launcher.recovery;

import org.jspecify.annotations.NullMarked;
