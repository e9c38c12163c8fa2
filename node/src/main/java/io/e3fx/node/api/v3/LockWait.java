package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import io.e3fx.node.v3.V3Store;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A Lock or Campaign call that waits, without holding a thread, until its key is first in the queue. As in etcd,
 * waiting does not renew the lease, and the call fails if the lease expires. The key is deleted if the client
 * disconnects while waiting.
 *
 * @param <M> the response type
 */
final class LockWait<M> implements ResponseStream<M> {
    /** The TTL of the lease that is granted automatically if a Lock or Campaign request has no lease. */
    private static final long SESSION_TTL_SECONDS = 60;

    private final Waiting waiting;
    private final LockQueue queue;
    private final Call call;
    private final BiFunction<Place, ResponseHeader, M> response;
    private volatile @Nullable CallStatus rejection;
    private volatile @Nullable Place place;
    private volatile boolean isClosed;
    private Optional<KeyValue> predecessor = Optional.empty();
    private boolean hasResponded;

    /**
     * The dependencies that all waiting Lock and Campaign calls share.
     *
     * @param steps runs store operations
     * @param feed wakes the calls when the store changes
     */
    record Waiting(LockSteps steps, StoreFeed feed) {}

    /**
     * A caller's entry in the lock's queue.
     *
     * @param joinHeader the response header of the transaction that put the caller's key
     */
    record Place(long lease, io.e3fx.node.v3.ByteString key, long createRevision, ResponseHeader joinHeader) {}

    /**
     * Creates a call that starts waiting when {@link #join} is called.
     *
     * @param response builds the response from the current header, once the caller's key is first in the queue
     */
    LockWait(Waiting waiting, LockQueue queue, Call call, BiFunction<Place, ResponseHeader, M> response) {
        this.waiting = waiting;
        this.queue = queue;
        this.call = call;
        this.response = response;
    }

    /**
     * Joins the lock's queue by putting a key for this caller.
     *
     * @param lease the key's lease; 0 to grant a new lease for this call
     */
    LockWait<M> join(long lease, ByteString value) {
        waiting.feed().register(call);
        if (lease == 0) {
            long own = LeaseService.newId();
            waiting.steps()
                    .propose(
                            call,
                            new V3Request.LeaseGrant(own, SESSION_TTL_SECONDS),
                            this::reject,
                            (_, _) -> put(own, value));
        } else {
            put(lease, value);
        }
        return this;
    }

    private void reject(CallStatus status) {
        rejection = status;
        call.wakeUp();
    }

    private void put(long lease, ByteString value) {
        waiting.steps().propose(call, queue.join(lease, value), this::reject, (done, header) -> {
            long created = done.succeeded()
                    ? done.revision()
                    : ((V3Response.Range) done.responses().getFirst())
                            .kvs()
                            .getFirst()
                            .createRevision();
            place = new Place(lease, queue.key(lease), created, header);
            if (isClosed) {
                leave();
            } else {
                call.wakeUp();
            }
        });
    }

    @Override
    public Next<M> next() {
        CallStatus rejected = rejection;
        Place mine = place;
        if (hasResponded) {
            return new Next.End<>(CallStatus.OK);
        } else if (rejected != null) {
            return new Next.End<>(rejected);
        }
        return mine == null ? new Next.Nothing<>() : checkPosition(mine);
    }

    private Next<M> checkPosition(Place mine) {
        Applied applied = waiting.steps().context().member().consensus().applied();
        V3Store store = applied.state().v3();
        if (!LockQueue.exists(store, mine.key(), mine.createRevision())) {
            return new Next.End<>(LockSteps.error("mutex: session is expired"));
        }
        if (predecessor
                .filter(other -> LockQueue.exists(store, other.key(), other.createRevision()))
                .isPresent()) {
            return new Next.Nothing<>();
        }
        boolean hasWaited = predecessor.isPresent();
        predecessor = queue.predecessor(store, mine.createRevision());
        if (predecessor.isPresent()) {
            return new Next.Nothing<>();
        }
        hasResponded = true;
        ResponseHeader now = waiting.steps().context().header(applied, store.revision());
        return new Next.Response<>(response.apply(mine, hasWaited ? now : mine.joinHeader()));
    }

    @Override
    public void close() {
        isClosed = true;
        waiting.feed().unregister(call);
        if (!hasResponded) {
            leave();
        }
    }

    /**
     * Leaves the queue by deleting the caller's key. If the delete fails, the key disappears when its lease expires.
     */
    private void leave() {
        Place mine = place;
        if (mine != null) {
            V3Request.DeleteRange deletion = new V3Request.DeleteRange(KeyRange.of(mine.key()), Set.of());
            waiting.steps().undo(LockQueue.ifStillExists(mine.key(), mine.createRevision(), deletion));
        }
    }
}
