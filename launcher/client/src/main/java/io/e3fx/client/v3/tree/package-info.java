/** Derives a tree from the separators in v3 keys, on top of range reads and watches. */
@NullMarked
package io.e3fx.client.v3.tree;

import org.jspecify.annotations.NullMarked;
