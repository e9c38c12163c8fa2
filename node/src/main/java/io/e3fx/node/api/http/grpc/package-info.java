/** Serves calls over gRPC. */
@NullMarked
package io.e3fx.node.api.http.grpc;

import org.jspecify.annotations.NullMarked;
