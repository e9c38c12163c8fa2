/**
 * {@code e3fx etcdctl}: the commands that people type, in the forms of etcdctl for the v3 API. {@link
 * io.e3fx.launcher.cli.ctl.v3.CtlV3} is the door; there is one class for each family of commands, and one table of flags.
 */
@NullMarked
package io.e3fx.launcher.cli.ctl.v3;

import org.jspecify.annotations.NullMarked;
