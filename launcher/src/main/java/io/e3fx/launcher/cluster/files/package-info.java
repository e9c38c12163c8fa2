/** The launcher's files and locks in a cluster's directory. */
@NullMarked
package io.e3fx.launcher.cluster.files;

import org.jspecify.annotations.NullMarked;
