/** The commands that measure a cluster or check this machine. */
@NullMarked
package io.e3fx.launcher.cli.diagnostics;

import org.jspecify.annotations.NullMarked;
