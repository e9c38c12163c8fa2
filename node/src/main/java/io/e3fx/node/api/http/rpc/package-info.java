/** Methods and calls of the v3 API, whether they arrive over gRPC or the JSON gateway. */
@NullMarked
package io.e3fx.node.api.http.rpc;

import org.jspecify.annotations.NullMarked;
