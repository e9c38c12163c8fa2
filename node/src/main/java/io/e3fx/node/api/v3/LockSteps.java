package io.e3fx.node.api.v3;

import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Responder;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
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
 * The steps of the services Lock and Election, one after the other. Any error ends the call with status 2, as in etcd, where
 * these services are clients of the others (case lock-unknown-lease).
 */
record LockSteps(ServiceContext context) {
    /** The most operations in their transactions. */
    private static final int MAX_TXN_OPS = 4;

    static CallStatus error(String message) {
        return new CallStatus(StatusCode.UNKNOWN, message);
    }

    /** Has the cluster do something, and goes on with what came of it, maybe on the apply thread. */
    <R extends V3Response> void propose(
            Call call, V3Request<R> request, Consumer<CallStatus> refused, BiConsumer<? super R, ResponseHeader> next) {
        Responder<Runnable> step = new Step(refused);
        RequestCheck.refusal(request, MAX_TXN_OPS)
                .ifPresentOrElse(
                        why -> step.refuse(Statuses.of(why)),
                        () -> context.propose(
                                call, request, step, (response, header) -> () -> next.accept(response, header)));
    }

    /** Takes back the work for a client that has gone. This is the member's own affair, and no client hears of the result. */
    void undo(V3Request<?> request) {
        ServedMember member = context.member();
        var _ = member.consensus()
                .propose(new Command.OfV3<>(request, member.clock().instant()));
    }

    /** Reads a state that has all that was answered before, if the caller may read the line. */
    void read(Call call, LockQueue queue, Consumer<CallStatus> refused, Consumer<Applied> next) {
        context.read(
                call,
                ServiceContext.Consistency.LINEARIZABLE,
                new RequiredPermission.Keys(V3Permission.Type.READ, queue.keys()),
                new Step(refused),
                next);
    }

    private record Step(Consumer<CallStatus> refused) implements Responder<Runnable> {
        @Override
        public void send(Runnable next) {
            next.run();
        }

        @Override
        public void refuse(CallStatus status) {
            refused.accept(error(status.message()));
        }
    }
}
