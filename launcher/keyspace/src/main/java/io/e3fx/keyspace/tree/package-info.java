/** Translates selections in the key tree, and local folders, into the keys of a plan or a TTL change. */
@NullMarked
package io.e3fx.keyspace.tree;

import org.jspecify.annotations.NullMarked;
