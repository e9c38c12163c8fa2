/** The etcdctl commands; this package has what belongs to neither API's subpackage. */
@NullMarked
package io.e3fx.launcher.cli.etcdctl;

import org.jspecify.annotations.NullMarked;
