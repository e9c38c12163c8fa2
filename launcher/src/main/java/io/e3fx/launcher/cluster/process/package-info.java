/** Starts, identifies and signals operating system processes. */
@NullMarked
package io.e3fx.launcher.cluster.process;

import org.jspecify.annotations.NullMarked;
