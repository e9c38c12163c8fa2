package io.e3fx.node.api.v3;

import io.e3fx.messages.LockRequest;
import io.e3fx.messages.LockResponse;
import io.e3fx.messages.UnlockRequest;
import io.e3fx.messages.UnlockResponse;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Request;
import java.util.List;
import java.util.Set;

/** etcd's Lock service. The first key in a {@link LockQueue} holds the lock. */
final class LockService {
    private final LockWait.Waiting waiting;

    LockService(LockWait.Waiting waiting) {
        this.waiting = waiting;
    }

    List<Rpc<?, ?>> methods() {
        return List.of(
                Rpc.longRunningUnary(
                        "/v3lockpb.Lock/Lock",
                        List.of("lock/lock"),
                        LockRequest.getDefaultInstance(),
                        (call, request) -> new LockWait<>(
                                        waiting,
                                        new LockQueue(request.getName()),
                                        call,
                                        (place, now) -> LockResponse.newBuilder()
                                                .setHeader(now)
                                                .setKey(KvMessages.message(place.key()))
                                                .build())
                                .join(request.getLease(), com.google.protobuf.ByteString.EMPTY)),
                Rpc.unary(
                        "/v3lockpb.Lock/Unlock",
                        List.of("lock/unlock"),
                        UnlockRequest.getDefaultInstance(),
                        this::unlock));
    }

    /**
     * Releases a lock by deleting its key. Does not check that the key belongs to a lock, or that the caller holds that
     * lock.
     */
    private void unlock(Call call, UnlockRequest message, Responder<UnlockResponse> responder) {
        KeyRange key = KeyRange.of(KvMessages.bytes(message.getKey()));
        waiting.steps()
                .propose(
                        call,
                        new V3Request.DeleteRange(key, Set.of()),
                        responder::reject,
                        (_, header) -> responder.send(
                                UnlockResponse.newBuilder().setHeader(header).build()));
    }
}
