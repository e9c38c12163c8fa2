/** Identifies, detaches and signals the operating system processes of members. */
@NullMarked
package io.e3fx.launcher.cluster.process;

import org.jspecify.annotations.NullMarked;
