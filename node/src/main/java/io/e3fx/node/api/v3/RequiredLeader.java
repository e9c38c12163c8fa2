package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.machine.Consensus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the {@code hasleader} metadata. When this member has no leader, calls with that metadata are rejected and
 * their streams are ended, so that the client can try another member. Thread-safe.
 */
final class RequiredLeader {
    private static final CallStatus NO_LEADER = new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: no leader");

    /** As in etcd, streams are ended once this many consecutive checks have found no leader. */
    private static final int MAX_FAILED_CHECKS = 3;

    private final Consensus consensus;
    private final Executor nextCheck;

    /** The lock on this set guards the set and the two fields below. */
    private final Set<LeaderBoundStream<?, ?>> streams = new HashSet<>();

    /** Whether a leader check is scheduled. The checks repeat until no streams are left. */
    private boolean isChecking;

    private int checksWithoutLeader;

    /**
     * Monitors a member's leader.
     *
     * @param timeout how long the member may have no leader before streams are ended
     */
    RequiredLeader(Consensus consensus, Duration timeout) {
        this.consensus = consensus;
        this.nextCheck =
                CompletableFuture.delayedExecutor(timeout.toMillis() / MAX_FAILED_CHECKS, TimeUnit.MILLISECONDS);
    }

    /** Wraps a method so that it honours {@code hasleader}. As in etcd, a unary call in progress is not interrupted. */
    <Q extends Message, R extends Message> Rpc<Q, R> enforcedOn(Rpc<Q, R> method) {
        Rpc<Q, R> rejecting = Rpc.unary(
                method.path(), List.of(), method.emptyRequest(), (_, _, responder) -> responder.reject(NO_LEADER));
        return method.withOpener(call -> {
            if (call.metadata("hasleader").filter("true"::equals).isEmpty()) {
                return method.opener().open(call);
            }
            if (method.isUnary()) {
                return (hasLeader() ? method : rejecting).opener().open(call);
            }
            return new LeaderBoundStream<>(call, method.opener().open(call));
        });
    }

    private boolean hasLeader() {
        return consensus.leadership().leader().isPresent();
    }

    private void join(LeaderBoundStream<?, ?> stream) {
        synchronized (streams) {
            streams.add(stream);
            if (!isChecking) {
                isChecking = true;
                nextCheck.execute(this::checkLeader);
            }
        }
    }

    private void leave(LeaderBoundStream<?, ?> stream) {
        synchronized (streams) {
            streams.remove(stream);
        }
    }

    private void checkLeader() {
        boolean hasLeader = hasLeader();
        List<LeaderBoundStream<?, ?>> toEnd = List.of();
        synchronized (streams) {
            checksWithoutLeader = hasLeader ? 0 : checksWithoutLeader + 1;
            if (checksWithoutLeader >= MAX_FAILED_CHECKS) {
                toEnd = List.copyOf(streams);
            }
            isChecking = !streams.isEmpty();
            if (isChecking) {
                nextCheck.execute(this::checkLeader);
            }
        }
        toEnd.forEach(LeaderBoundStream::end);
    }

    /** A stream that ends when the member has no leader. */
    private final class LeaderBoundStream<Q, R> implements BidiStream<Q, R> {
        private final Call call;
        private final BidiStream<Q, R> stream;
        private volatile boolean isEnded;

        LeaderBoundStream(Call call, BidiStream<Q, R> stream) {
            this.call = call;
            this.stream = stream;
            this.isEnded = !hasLeader();
            join(this);
        }

        void end() {
            isEnded = true;
            call.wakeUp();
        }

        @Override
        public boolean acceptsRequests() {
            return !isEnded && stream.acceptsRequests();
        }

        @Override
        public void receive(Q request) {
            stream.receive(request);
        }

        @Override
        public void onHalfClose() {
            stream.onHalfClose();
        }

        @Override
        public Next<R> next() {
            return isEnded ? new Next.End<>(NO_LEADER) : stream.next();
        }

        @Override
        public void close() {
            leave(this);
            stream.close();
        }
    }
}
