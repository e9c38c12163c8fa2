/**
 * {@code e3fx etcdctl}: the commonly used v3 commands of etcdctl. {@link io.e3fx.launcher.cli.etcdctl.v3.CtlV3} is the
 * entry point; there is one class per command family, and one table of flags.
 */
@NullMarked
package io.e3fx.launcher.cli.etcdctl.v3;

import org.jspecify.annotations.NullMarked;
