/** The model of the key tree: loaded directories, key counts and selection, kept current by watch events. */
@NullMarked
package io.e3fx.app.keys.tree;

import org.jspecify.annotations.NullMarked;
