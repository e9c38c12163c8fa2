/** A client of etcd's v3 API. */
@NullMarked
package io.e3fx.client.v3;

import org.jspecify.annotations.NullMarked;
