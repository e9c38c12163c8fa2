/** Exports a cluster as a file for other tools; see {@link io.e3fx.launcher.cli.eject.Ejection}. Writes no files. */
@NullMarked
package io.e3fx.launcher.cli.eject;

import org.jspecify.annotations.NullMarked;
