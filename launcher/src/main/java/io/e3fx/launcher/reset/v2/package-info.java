/** Records and restores the v2 keys of a temporary cluster. */
@NullMarked
package io.e3fx.launcher.reset.v2;

import org.jspecify.annotations.NullMarked;
