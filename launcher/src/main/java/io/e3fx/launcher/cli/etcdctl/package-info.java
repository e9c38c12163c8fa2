/** The etcdctl commands. This package holds the code that is not specific to the v2 or v3 subpackage. */
@NullMarked
package io.e3fx.launcher.cli.etcdctl;

import org.jspecify.annotations.NullMarked;
