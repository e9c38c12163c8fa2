/** Reads a tree of local folders as the source of a plan. */
@NullMarked
package io.e3fx.keyspace.tree;

import org.jspecify.annotations.NullMarked;
