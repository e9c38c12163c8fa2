/** The commands that act on members: process control, membership changes and fault injection. */
@NullMarked
package io.e3fx.launcher.cli.members;

import org.jspecify.annotations.NullMarked;
