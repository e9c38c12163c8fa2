/**
 * Terminal I/O and text formatting. Only {@link io.e3fx.launcher.cli.terminal.Console} accesses the standard streams,
 * so that tests can replace them.
 */
@NullMarked
package io.e3fx.launcher.cli.terminal;

import org.jspecify.annotations.NullMarked;
