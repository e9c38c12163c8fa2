/** Serves calls as JSON over HTTP, as etcd's gRPC gateway does. */
@NullMarked
package io.e3fx.node.api.http.gateway;

import org.jspecify.annotations.NullMarked;
