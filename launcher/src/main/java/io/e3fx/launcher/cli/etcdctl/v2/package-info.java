/**
 * {@code e3fx ctl}: the commands, options, output and exit statuses of etcdctl with {@code ETCDCTL_API=2}. {@link
 * io.e3fx.launcher.cli.etcdctl.v2.Ctl} is the entry point; there is one class per command or command group.
 */
@NullMarked
package io.e3fx.launcher.cli.etcdctl.v2;

import org.jspecify.annotations.NullMarked;
