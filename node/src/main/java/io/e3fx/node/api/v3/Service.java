package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/**
 * Declares the methods of a gRPC service that have one gateway path each.
 *
 * @param prefix precedes a method's name in its gRPC path
 * @param gatewayPrefix precedes a method's gateway name in its gateway path
 */
record Service(String prefix, String gatewayPrefix) {

    <Q extends Message, R extends Message> Rpc<Q, R> unary(
            String name, String gatewayName, Q emptyRequest, Rpc.Unary<Q, R> method) {
        return Rpc.unary(prefix + name, List.of(gatewayPrefix + gatewayName), emptyRequest, method);
    }
}
