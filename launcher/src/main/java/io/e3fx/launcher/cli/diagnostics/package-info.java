/** The commands that diagnose a cluster or this machine: bench, doctor, du and experiment. */
@NullMarked
package io.e3fx.launcher.cli.diagnostics;

import org.jspecify.annotations.NullMarked;
