package io.e3fx.node.api.v3;

import io.e3fx.messages.LeaderResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Store;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The response stream of the Election service's Observe call. It reports each leader, and then every value that this
 * leader proclaims. A slow client misses any leader that is gone before the client reads the next response.
 */
final class ObserveStream implements ResponseStream<LeaderResponse> {
    private final LockWait.Waiting waiting;
    private final LockQueue queue;
    private final Call call;
    private volatile @Nullable CallStatus rejection;
    private volatile boolean isReady;
    private Optional<KeyValue> lastSent = Optional.empty();

    ObserveStream(LockWait.Waiting waiting, LockQueue queue, Call call) {
        this.waiting = waiting;
        this.queue = queue;
        this.call = call;
    }

    ObserveStream begin() {
        waiting.feed().register(call);
        waiting.steps()
                .read(
                        call,
                        queue,
                        status -> {
                            rejection = status;
                            call.wakeUp();
                        },
                        _ -> {
                            isReady = true;
                            call.wakeUp();
                        });
        return this;
    }

    @Override
    public Next<LeaderResponse> next() {
        CallStatus rejected = rejection;
        if (rejected != null) {
            return new Next.End<>(rejected);
        }
        return isReady ? poll() : new Next.Nothing<>();
    }

    private Next<LeaderResponse> poll() {
        Applied applied = waiting.steps().context().member().consensus().applied();
        V3Store store = applied.state().v3();
        Optional<KeyValue> proclaimed = lastSent.flatMap(last -> store.keyspace()
                .next(last.key(), last.modRevision())
                .filter(next -> next.createRevision() == last.createRevision()));
        if (proclaimed.isPresent()) {
            return report(proclaimed.get(), applied, proclaimed.get().modRevision());
        }
        if (lastSent.filter(last -> LockQueue.exists(store, last.key(), last.createRevision()))
                .isPresent()) {
            return new Next.Nothing<>();
        }
        return queue.first(store)
                .map(first -> report(first, applied, store.revision()))
                .orElseGet(Next.Nothing::new);
    }

    private Next<LeaderResponse> report(KeyValue leader, Applied applied, long revision) {
        lastSent = Optional.of(leader);
        return new Next.Response<>(LeaderResponse.newBuilder()
                .setHeader(waiting.steps().context().header(applied, revision))
                .setKv(KvMessages.pair(leader))
                .build());
    }

    @Override
    public void close() {
        waiting.feed().unregister(call);
    }
}
