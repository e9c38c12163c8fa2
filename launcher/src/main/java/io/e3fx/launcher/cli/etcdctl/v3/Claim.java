package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reconnector;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.kv.LeaseKeeper;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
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
    /** How long the first renewal and the release wait for an unavailable cluster. */
    private static final Duration OUTAGE_TIMEOUT = Duration.ofSeconds(10);

    private final V3Session session;
    private final String lossMessage;
    private final long lease;
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().name("claim").daemon().factory());
    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
    private final LeaseKeeper keeper;

    /** Grants the lease and starts to renew it. */
    Claim(V3Session session, long ttlSeconds, String lossMessage)
            throws EtcdException, V3CommandException, InterruptedException {
        this.session = session;
        this.lossMessage = lossMessage;
        // A repeated grant only leaves an unused lease to expire, so the request may fail over.
        LeaseGrantResponse granted = session.send(
                V3Method.GRANT.asRead(), LeaseGrantRequest.newBuilder().setTTL(ttlSeconds));
        lease = granted.getID();
        keeper = session.keeper(lease);
        var _ = Reconnector.within(OUTAGE_TIMEOUT, Scheduler.SYSTEM).run(keeper::next);
        var _ = workers.submit(this::renew);
    }

    /** A failure needs no report: {@link #holdUntil} notices that the lease has no time left. */
    private boolean renew() throws EtcdException, InterruptedException {
        while (keeper.remaining().isPositive()) {
            var _ = keeper.next();
        }
        return lost.complete(true);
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
        while (!lost.isDone() && keeper.remaining().isPositive()) {
            if (event.isDone()) {
                return;
            }
            var _ = changed.await(keeper.remaining().toNanos(), TimeUnit.NANOSECONDS);
        }
        throw loss();
    }

    private V3CommandException loss() {
        lost.complete(true);
        return new V3CommandException(lossMessage);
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
            V3Calls calls = session.client().calls();
            LeaseRevokeRequest revoke =
                    LeaseRevokeRequest.newBuilder().setID(lease).build();
            var _ = Reconnector.within(OUTAGE_TIMEOUT, calls.scheduler())
                    .run(() -> calls.call(V3Method.REVOKE.asRead(), revoke));
        } catch (EtcdException e) {
            if (!e.is(EtcdException.Reason.LEASE_NOT_FOUND)) {
                throw notReleased(V3Session.problem(e));
            }
        } catch (InterruptedException _) {
            throw notReleased("interrupted");
        }
    }

    private static V3CommandException notReleased(String problem) {
        return new V3CommandException("the key may remain until its lease expires (" + problem + ")");
    }
}
