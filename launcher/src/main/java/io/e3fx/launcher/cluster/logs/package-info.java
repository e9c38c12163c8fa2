/** Reads and rotates the log files of members. */
@NullMarked
package io.e3fx.launcher.cluster.logs;

import org.jspecify.annotations.NullMarked;
