/** Imports files of any size, for the command line and for new clusters. */
@NullMarked
package io.e3fx.launcher.transfer;

import org.jspecify.annotations.NullMarked;
