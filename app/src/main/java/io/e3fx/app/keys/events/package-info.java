/** Events of keys and directories, both live and from the cluster's history. */
@NullMarked
package io.e3fx.app.keys.events;

import org.jspecify.annotations.NullMarked;
