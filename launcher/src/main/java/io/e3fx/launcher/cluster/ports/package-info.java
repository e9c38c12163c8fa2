/** Selects, probes and reserves the ports of members. */
@NullMarked
package io.e3fx.launcher.cluster.ports;

import org.jspecify.annotations.NullMarked;
