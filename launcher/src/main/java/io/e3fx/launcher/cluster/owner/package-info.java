/** The commands that the owner of a cluster accepts, and the loopback protocol that carries them. */
@NullMarked
package io.e3fx.launcher.cluster.owner;

import org.jspecify.annotations.NullMarked;
