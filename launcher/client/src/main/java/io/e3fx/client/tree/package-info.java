/**
 * The key tree: paths, directories, and the reads and watches that take paths. The flat key model in {@code kv} does
 * not depend on this package.
 */
@NullMarked
package io.e3fx.client.tree;

import org.jspecify.annotations.NullMarked;
