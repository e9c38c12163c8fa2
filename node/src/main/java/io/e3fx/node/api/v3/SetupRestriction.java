package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/** Rejects the calls that the gate does not admit, with the status that clients retry. Thread-safe. */
record SetupRestriction(SetupGate gate) {

    private static final CallStatus NOT_READY = new CallStatus(StatusCode.UNAVAILABLE, SetupGate.NOT_READY);

    /** Wraps a method, unless it belongs to the Health service, which reports the setup itself. */
    <Q extends Message, R extends Message> Rpc<Q, R> enforcedOn(Rpc<Q, R> method) {
        if (method.path().startsWith(HealthService.SERVICE)) {
            return method;
        }
        // Read a single request before rejecting it. Jetty resets a stream with unread data, which hides the status.
        Rpc<Q, R> rejecting = method.kind() == Rpc.Kind.BIDIRECTIONAL
                ? method.withOpener(_ -> new RejectedStream<>(NOT_READY))
                : Rpc.serverStreaming(
                        method.path(), List.of(), method.emptyRequest(), (_, _) -> new RejectedStream<Q, R>(NOT_READY));
        return method.withOpener(call ->
                (gate.admits(call::metadata) ? method : rejecting).opener().open(call));
    }
}
