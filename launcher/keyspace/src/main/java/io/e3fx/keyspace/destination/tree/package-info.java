/** Computes the keys that a plan must write to place a subtree at a new path. */
@NullMarked
package io.e3fx.keyspace.destination.tree;

import org.jspecify.annotations.NullMarked;
