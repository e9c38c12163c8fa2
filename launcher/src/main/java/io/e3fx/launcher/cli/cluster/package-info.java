/** The commands that start, inspect and stop a local cluster. */
@NullMarked
package io.e3fx.launcher.cli.cluster;

import org.jspecify.annotations.NullMarked;
