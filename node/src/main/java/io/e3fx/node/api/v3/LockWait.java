package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.AnswerStream;
import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.CallStatus;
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
 * A call that waits in a line until its key is the first. It holds no thread meanwhile. As in etcd, waiting does not renew
 * the lease: the call fails when the lease expires. When the client disconnects before, the key is deleted.
 *
 * @param <M> the answer
 */
final class LockWait<M> implements AnswerStream<M> {
    /** The time of the lease that is made for a client without one. */
    private static final long OWN_TTL_SECONDS = 60;

    private final Waiting waiting;
    private final LockQueue queue;
    private final Call call;
    private final BiFunction<Place, ResponseHeader, M> answer;
    private volatile @Nullable CallStatus refusal;
    private volatile @Nullable Place place;
    private volatile boolean isOver;
    private Optional<KeyValue> before = Optional.empty();
    private boolean isAnswered;

    /**
     * The parts that waiting calls share.
     *
     * @param steps to the store
     * @param feed wakes them
     */
    record Waiting(LockSteps steps, StoreFeed feed) {}

    /**
     * A place in the line.
     *
     * @param lease whose it is
     * @param key the key there
     * @param createRevision of the key
     * @param joined the header of when the key was put
     */
    record Place(long lease, io.e3fx.node.v3.ByteString key, long createRevision, ResponseHeader joined) {}

    /**
     * Takes no place before {@link #join}.
     *
     * @param answer made once the place is the first, with the header of that moment
     */
    LockWait(Waiting waiting, LockQueue queue, Call call, BiFunction<Place, ResponseHeader, M> answer) {
        this.waiting = waiting;
        this.queue = queue;
        this.call = call;
        this.answer = answer;
    }

    /**
     * Puts the key.
     *
     * @param lease 0 for a new one of this call
     */
    LockWait<M> join(long lease, ByteString value) {
        waiting.feed().join(call);
        if (lease == 0) {
            long own = LeaseService.newId();
            waiting.steps()
                    .propose(
                            call,
                            new V3Request.LeaseGrant(own, OWN_TTL_SECONDS),
                            this::refuse,
                            (_, _) -> put(own, value));
        } else {
            put(lease, value);
        }
        return this;
    }

    private void refuse(CallStatus status) {
        refusal = status;
        call.wakeUp();
    }

    private void put(long lease, ByteString value) {
        waiting.steps().propose(call, queue.join(lease, value), this::refuse, (done, header) -> {
            long created = done.succeeded()
                    ? done.revision()
                    : ((V3Response.Range) done.responses().getFirst())
                            .kvs()
                            .getFirst()
                            .createRevision();
            place = new Place(lease, queue.key(lease), created, header);
            if (isOver) {
                leave();
            } else {
                call.wakeUp();
            }
        });
    }

    @Override
    public Next<M> next() {
        CallStatus refused = refusal;
        Place mine = place;
        if (isAnswered) {
            return new Next.End<>(CallStatus.OK);
        } else if (refused != null) {
            return new Next.End<>(refused);
        }
        return mine == null ? new Next.Nothing<>() : look(mine);
    }

    private Next<M> look(Place mine) {
        Applied applied = waiting.steps().context().member().consensus().applied();
        V3Store store = applied.state().v3();
        if (!LockQueue.isThere(store, mine.key(), mine.createRevision())) {
            return new Next.End<>(LockSteps.error("mutex: session is expired"));
        }
        if (before.filter(other -> LockQueue.isThere(store, other.key(), other.createRevision()))
                .isPresent()) {
            return new Next.Nothing<>();
        }
        boolean hasWaited = before.isPresent();
        before = queue.before(store, mine.createRevision());
        if (before.isPresent()) {
            return new Next.Nothing<>();
        }
        isAnswered = true;
        ResponseHeader now = waiting.steps().context().header(applied, store.revision());
        return new Next.Answer<>(answer.apply(mine, hasWaited ? now : mine.joined()));
    }

    @Override
    public void close() {
        isOver = true;
        waiting.feed().leave(call);
        if (!isAnswered) {
            leave();
        }
    }

    /** If it fails, the lease's end does the same. */
    private void leave() {
        Place mine = place;
        if (mine != null) {
            V3Request.DeleteRange deletion = new V3Request.DeleteRange(KeyRange.of(mine.key()), Set.of());
            waiting.steps().undo(LockQueue.whileThere(mine.key(), mine.createRevision(), deletion));
        }
    }
}
