/** A client of etcd's v2 API. */
@NullMarked
package io.e3fx.client.v2;

import org.jspecify.annotations.NullMarked;
