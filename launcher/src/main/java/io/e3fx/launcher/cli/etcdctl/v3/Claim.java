package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Stream;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.RangeResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A place in a {@link WaitingLine}, with the lease that keeps it. The claim is lost when its key is deleted, or when no
 * renewal has succeeded for a TTL. That time counts from the sending of the request, so the claim ends before the
 * cluster can give the lock to another client. Confined to one thread, which it assists with threads of its own.
 */
final class Claim implements AutoCloseable {
    private final V3Session session;
    private final String lossMessage;
    private final long lease;
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("claim").daemon().factory());
    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
    private volatile long deadlineNanos;

    /** Grants the lease and starts to renew it. */
    Claim(V3Session session, long ttlSeconds, String lossMessage)
            throws EtcdException, V3CommandException, InterruptedException {
        this.session = session;
        this.lossMessage = lossMessage;
        long sentNanos = System.nanoTime();
        // A repeated grant only leaves an unused lease to expire, so the request may fail over.
        LeaseGrantResponse granted = session.send(
                V3Method.GRANT.asRead(), LeaseGrantRequest.newBuilder().setTTL(ttlSeconds));
        lease = granted.getID();
        Duration ttl = Duration.ofSeconds(granted.getTTL());
        deadlineNanos = sentNanos + ttl.toNanos();
        var _ = workers.submit(() -> renew(ttl, sentNanos));
    }

    private boolean renew(Duration ttl, long grantedNanos) throws V3CommandException, InterruptedException {
        long dueNanos = grantedNanos + ttl.toNanos() / 3;
        while (true) {
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            long sentNanos = System.nanoTime();
            try (V3Stream<LeaseKeepAliveResponse> stream = session.open(
                    V3Method.KEEP_ALIVE.asRead(),
                    LeaseKeepAliveRequest.newBuilder().setID(lease))) {
                if (stream.first().getTTL() <= 0) {
                    return lost.complete(true);
                }
                deadlineNanos = sentNanos + ttl.toNanos();
                dueNanos = sentNanos + ttl.toNanos() / 3;
            } catch (EtcdException _) {
                dueNanos = System.nanoTime() + WaitingLine.RETRY_PAUSE.toNanos();
            }
        }
    }

    /** Joins the line, waits until this claim is the owner, and returns its key. */
    RangeResponse acquire(WaitingLine line, String value)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        KeyValue own = line.join(lease, value);
        var _ = workers.submit(() -> {
            try {
                line.awaitDeletion(own);
                return lost.complete(true);
            } finally {
                // If the key can no longer be watched, nothing proves that the claim still holds.
                if (!workers.isShutdown()) {
                    lost.complete(true);
                }
            }
        });
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Future<RangeResponse> turn = workers.submit(() -> {
            try {
                return line.awaitTurn(own);
            } finally {
                done.complete(true);
            }
        });
        holdUntil(done);
        RangeResponse response = V3Session.result(turn, V3Session.NO_TIMEOUT).orElseThrow();
        if (!WaitingLine.contains(response, own)) {
            throw loss();
        }
        return response;
    }

    /**
     * Waits for the event.
     *
     * @throws V3CommandException if the claim is lost first
     */
    void holdUntil(CompletableFuture<?> event) throws V3CommandException, InterruptedException {
        CountDownLatch changed = new CountDownLatch(1);
        var _ = CompletableFuture.anyOf(event, lost).thenRun(changed::countDown);
        while (!lost.isDone() && deadlineNanos - System.nanoTime() > 0) {
            if (event.isDone()) {
                return;
            }
            var _ = changed.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        throw loss();
    }

    private V3CommandException loss() {
        lost.complete(true);
        return new V3CommandException(V3CommandException.FAILED, lossMessage);
    }

    /** Revokes the lease, which deletes the key. A lost claim sends nothing, so that the loss is reported at once. */
    @Override
    public void close() throws V3CommandException {
        workers.shutdownNow();
        if (lost.isDone()) {
            return;
        }
        var _ = Thread.interrupted();
        try {
            session.send(
                    V3Method.REVOKE.asRead(), LeaseRevokeRequest.newBuilder().setID(lease));
        } catch (EtcdException e) {
            if (!e.is(EtcdException.Reason.LEASE_NOT_FOUND)) {
                throw notReleased(V3Session.problem(e));
            }
        } catch (InterruptedException _) {
            throw notReleased("interrupted");
        }
    }

    private static V3CommandException notReleased(String problem) {
        return new V3CommandException(
                V3CommandException.FAILED, "the key may remain until its lease expires (" + problem + ")");
    }
}
