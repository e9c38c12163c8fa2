/** Sends v3 calls over gRPC or to a snapshot file, logs in, and maps messages and statuses to the client's types. */
@NullMarked
package io.e3fx.client.v3.rpc;

import org.jspecify.annotations.NullMarked;
