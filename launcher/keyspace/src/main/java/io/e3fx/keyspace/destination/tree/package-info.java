/** Translates a subtree and its new path into the keys of a plan. */
@NullMarked
package io.e3fx.keyspace.destination.tree;

import org.jspecify.annotations.NullMarked;
