/** The global options, connection, output formats and errors of the v2 commands. */
@NullMarked
package io.e3fx.launcher.cli.etcdctl.v2.session;

import org.jspecify.annotations.NullMarked;
