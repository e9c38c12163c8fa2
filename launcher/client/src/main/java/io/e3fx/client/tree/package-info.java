/** Directories, for code that draws a tree and for the v2 adapter. The model in {@code kv} does not know them. */
@NullMarked
package io.e3fx.client.tree;

import org.jspecify.annotations.NullMarked;
