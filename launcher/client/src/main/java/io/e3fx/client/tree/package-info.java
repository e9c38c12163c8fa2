/** Paths, directories, and the reads and watches that address them.
 * The model in {@code kv} does not know them. */
@NullMarked
package io.e3fx.client.tree;

import org.jspecify.annotations.NullMarked;
