package io.e3fx.node.raft;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.State;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A fake leader; the test controls when it responds and when a batch is applied. */
final class FakeLeader implements GroupCommit.Sender {
    private static final int TIMEOUT_SECONDS = 30;

    final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();

    /** While this is not null, every call of {@code send} fails with it. */
    volatile @Nullable Exception failure;

    volatile boolean throwOnce;
    volatile Applied applied;

    FakeLeader(State state) {
        this.applied = new Applied(state, 0, 0);
    }

    /** An in-flight batch and its pending response. */
    record Sent(Batch batch, CompletableFuture<Void> response) {}

    @Override
    public CompletableFuture<Void> send(byte[] batch) {
        if (throwOnce) {
            throwOnce = false;
            throw new IllegalStateException("the group is gone");
        }
        Exception failing = failure;
        CompletableFuture<Void> response =
                failing == null ? new CompletableFuture<>() : CompletableFuture.failedFuture(failing);
        sent.add(new Sent(BatchCodec.decode(batch), response));
        return response;
    }

    Sent next() throws InterruptedException {
        Sent next = sent.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("nothing was sent");
        }
        return next;
    }

    Sent nextPending() throws InterruptedException {
        Sent next = next();
        while (next.response.isDone()) {
            next = next();
        }
        return next;
    }

    /** Applies the batch without notifying the sender. */
    Applied take(Batch batch) {
        applied = new Applied(applied.state().apply(batch).next(), applied.raftIndex() + 1, 1);
        return applied;
    }

    /** Applies the batch and notifies the sender. */
    Applied commit(GroupCommit commits, Sent landing) {
        List<?> outcomes = applied.state().apply(landing.batch).outcomes();
        Applied now = take(landing.batch);
        commits.applied(landing.batch, outcomes, now);
        return now;
    }
}
