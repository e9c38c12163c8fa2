/** The description of a local cluster: its settings, members, events and errors. */
@NullMarked
package io.e3fx.launcher.cluster.spec;

import org.jspecify.annotations.NullMarked;
