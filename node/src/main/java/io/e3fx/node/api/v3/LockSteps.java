package io.e3fx.node.api.v3;

import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v3.RequestCheck;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs the store operations of the Lock and Election services. Any error ends the call with status UNKNOWN, as in etcd
 * (recorded case lock-unknown-lease). etcd loses the original status because these services call its own API as a
 * client.
 */
record LockSteps(ServiceContext context) {
    /** The maximum number of operations in a lock or election transaction. */
    private static final int MAX_TXN_OPS = 4;

    static CallStatus error(String message) {
        return new CallStatus(StatusCode.UNKNOWN, message);
    }

    /** Proposes a request and passes the result to {@code next}, possibly on the apply thread. */
    <R extends V3Response> void propose(
            Call call,
            V3Request<R> request,
            Consumer<CallStatus> onRejected,
            BiConsumer<? super R, ResponseHeader> next) {
        Responder<Runnable> step = new Step(onRejected);
        RequestCheck.rejection(request, MAX_TXN_OPS)
                .ifPresentOrElse(
                        reason -> step.reject(Statuses.of(reason)),
                        () -> context.propose(
                                call, request, step, (response, header) -> () -> next.accept(response, header)));
    }

    /**
     * Proposes a request that cleans up after a disconnected client, and ignores the result. The request runs as the
     * member itself, not as the client's user.
     */
    void undo(V3Request<?> request) {
        ServedMember member = context.member();
        var _ = member.consensus()
                .propose(new Command.V3Operation<>(request, member.clock().instant()));
    }

    /**
     * Performs a linearizable read and passes the state to {@code next}. Calls {@code onRejected} instead if the read
     * fails or the caller may not read the queue's keys.
     */
    void read(Call call, LockQueue queue, Consumer<CallStatus> onRejected, Consumer<Applied> next) {
        context.read(
                call,
                ServiceContext.Consistency.LINEARIZABLE,
                new RequiredPermission.Keys(V3Permission.Type.READ, queue.keys()),
                new Step(onRejected),
                next);
    }

    private record Step(Consumer<CallStatus> onRejected) implements Responder<Runnable> {
        @Override
        public void send(Runnable next) {
            next.run();
        }

        @Override
        public void reject(CallStatus status) {
            onRejected.accept(error(status.message()));
        }
    }
}
