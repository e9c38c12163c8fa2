/** The model of the key tree: loaded directories, filter and selection, kept current by watch events. */
@NullMarked
package io.e3fx.app.keys.tree;

import org.jspecify.annotations.NullMarked;
