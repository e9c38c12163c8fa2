/** Checks whether this machine can run a local cluster. */
@NullMarked
package io.e3fx.launcher.cluster.doctor;

import org.jspecify.annotations.NullMarked;
