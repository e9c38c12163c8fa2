/**
 * Local clusters. {@link io.e3fx.launcher.cluster.LocalCluster} starts, monitors and stops the member processes. The
 * node is treated as an external program, defined by a Java home, a directory of jars and flags.
 */
@NullMarked
package io.e3fx.launcher.cluster;

import org.jspecify.annotations.NullMarked;
