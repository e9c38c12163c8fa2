/** The context, options and exit codes that commands share. */
@NullMarked
package io.e3fx.launcher.cli.command;

import org.jspecify.annotations.NullMarked;
