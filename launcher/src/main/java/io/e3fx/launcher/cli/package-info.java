/** The entry points of the command line; the commands are in the subpackages. */
@NullMarked
package io.e3fx.launcher.cli;

import org.jspecify.annotations.NullMarked;
