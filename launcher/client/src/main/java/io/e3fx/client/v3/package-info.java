/** A client of etcd's v3 API that presents the keys as a tree. */
@NullMarked
package io.e3fx.client.v3;

import org.jspecify.annotations.NullMarked;
