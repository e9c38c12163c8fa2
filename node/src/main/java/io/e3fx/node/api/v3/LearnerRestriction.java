package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.SnapshotRequest;
import io.e3fx.messages.StatusRequest;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Rpc;
import java.util.List;

/** Rejects all calls on a learner except serializable ranges, Status and Snapshot, as etcd 3.5 does. Thread-safe. */
record LearnerRestriction(ServedMember member) {
    private static final CallStatus UNSUPPORTED =
            new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: rpc not supported for learner");

    /** Wraps a method so that it is restricted while this member is a learner. */
    <Q extends Message, R extends Message> Rpc<Q, R> enforcedOn(Rpc<Q, R> method) {
        Rpc<Q, R> checked = Rpc.serverStreaming(method.path(), List.of(), method.emptyRequest(), (call, request) -> {
            if (!isSupported(request)) {
                return new RejectedStream<Q, R>(UNSUPPORTED);
            }
            BidiStream<Q, R> stream = method.opener().open(call);
            stream.receive(request);
            stream.onHalfClose();
            return stream;
        });
        // A streaming method that learners do not serve is rejected at once, without waiting for its first request.
        boolean dependsOnRequest = method.isUnary() || isSupported(method.emptyRequest());
        return method.withOpener(call -> {
            if (!member.isLearner()) {
                return method.opener().open(call);
            }
            return dependsOnRequest ? checked.opener().open(call) : new RejectedStream<>(UNSUPPORTED);
        });
    }

    private static boolean isSupported(Message request) {
        return request instanceof StatusRequest
                || request instanceof SnapshotRequest
                || (request instanceof RangeRequest range && range.getSerializable());
    }
}
