/** The commands that import and export keys. */
@NullMarked
package io.e3fx.launcher.cli.transfer;

import org.jspecify.annotations.NullMarked;
