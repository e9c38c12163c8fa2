/**
 * Generates the text of a file with which other tools can run a cluster; see
 * {@link io.e3fx.launcher.cli.eject.Ejection}. This package does not write the file.
 */
@NullMarked
package io.e3fx.launcher.cli.eject;

import org.jspecify.annotations.NullMarked;
