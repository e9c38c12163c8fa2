/** Protects Kubernetes data from writes. */
@NullMarked
package io.e3fx.keyspace.tree.guard;

import org.jspecify.annotations.NullMarked;
