package io.e3fx.node.raft;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Batch;
import io.e3fx.node.machine.BatchCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.CommitUnknownException;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.machine.Origin;
import io.e3fx.node.machine.State.Mark;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines proposed commands into batches, each of which becomes one log entry. Only one batch is in flight at a time;
 * commands that arrive during that time go into the next.
 *
 * <p>A batch is resent to the leader until this member applies it or it times out, so it may appear in the log twice.
 * It is still applied only once, because the state records each member's last sequence number ({@link Mark}).
 *
 * <p>Thread-safe; a dedicated thread sends the batches.
 */
final class GroupCommit implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);
    private static final String TIMED_OUT = "etcdserver: request timed out";

    private final Origin origin;
    private final Sender sender;
    private final RaftLimits limits;
    private final Duration requestTimeout;
    private final LongSupplier nanoTime;
    private final Thread worker;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final Deque<Waiting<?>> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean closed;

    private volatile @Nullable InFlightBatch inFlight;

    private final LongAdder failures = new LongAdder();

    /** Sends a batch to the leader. */
    interface Sender {
        /**
         * Completes when the leader has applied the batch.
         *
         * @return a future that fails with {@link NotCommittedException} if the batch definitely was not accepted
         */
        CompletableFuture<Void> send(byte[] batch);
    }

    GroupCommit(Origin origin, Sender sender, RaftLimits limits, Duration requestTimeout, LongSupplier nanoTime) {
        this.origin = origin;
        this.sender = sender;
        this.limits = limits;
        this.requestTimeout = requestTimeout;
        this.nanoTime = nanoTime;
        this.worker = Thread.ofPlatform().daemon().name("group-commit").unstarted(this::run);
    }

    void start() {
        worker.start();
    }

    /** Queues a command for the next batch without blocking; see {@link io.e3fx.node.machine.Consensus#propose}. */
    <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
        Waiting<R> waiting = new Waiting<>(command, nanoTime.getAsLong() + requestTimeout.toNanos());
        lock.lock();
        try {
            if (closed) {
                return rejected("etcdserver: server stopped");
            }
            if (queue.size() >= limits.waitingCommands() || queuedBytes + waiting.bytes > limits.waitingBytes()) {
                return rejected("etcdserver: too many requests");
            }
            queue.add(waiting);
            queuedBytes += waiting.bytes;
            arrived.signal();
        } finally {
            lock.unlock();
        }
        return waiting.result;
    }

    /**
     * Called on the apply thread after a batch is applied. If this member sent the batch, completes the futures of its
     * commands.
     */
    void applied(Batch batch, List<?> outcomes, Applied applied) {
        InFlightBatch current = inFlight;
        if (current == null || !batch.origin().equals(origin) || batch.sequence() != current.sequence) {
            return;
        }
        if (!outcomes.isEmpty()) {
            current.completion.complete(null);
            for (int i = 0; i < outcomes.size(); i++) {
                current.waiting.get(i).complete(outcomes.get(i), applied);
            }
        }
    }

    /**
     * Called when a snapshot has replaced the state. If the snapshot already includes the in-flight batch, the batch's
     * commands fail with an unknown outcome, because the snapshot does not contain their results.
     */
    void replaced(Applied applied) {
        InFlightBatch current = inFlight;
        Mark mark = applied.state().marks().get(origin.member());
        if (current != null
                && mark != null
                && mark.incarnation() == origin.incarnation()
                && mark.sequence() >= current.sequence) {
            current.completion.complete(null);
            fail(current, new CommitUnknownException(TIMED_OUT));
        }
    }

    /** Returns the number of commands awaiting a response. */
    long pending() {
        InFlightBatch current = inFlight;
        long inFlightCount = current == null
                ? 0
                : current.waiting.stream().filter(one -> !one.result.isDone()).count();
        lock.lock();
        try {
            return queue.size() + inFlightCount;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of commands since startup that failed or had an unknown outcome. */
    long failed() {
        return failures.sum();
    }

    @Override
    public void close() {
        List<Waiting<?>> left;
        lock.lock();
        try {
            closed = true;
            left = List.copyOf(queue);
            queue.clear();
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
        worker.interrupt();
        left.forEach(waiting -> fail(waiting, new NotCommittedException("etcdserver: server stopped")));
    }

    private void run() {
        try {
            for (long sequence = 1; ; sequence++) {
                commit(sequence, takeBatch());
            }
        } catch (InterruptedException e) {
            InFlightBatch current = inFlight;
            if (current != null) {
                fail(current, new CommitUnknownException("etcdserver: server stopped"));
            }
            Thread.currentThread().interrupt();
        }
    }

    private List<Waiting<?>> takeBatch() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (queue.isEmpty()) {
                if (closed) {
                    throw new InterruptedException("closed");
                }
                arrived.await();
            }
            List<Waiting<?>> batch = new ArrayList<>(Math.min(queue.size(), limits.batchCommands()));
            long bytes = 0;
            while (!queue.isEmpty() && batch.size() < limits.batchCommands()) {
                bytes += queue.peek().bytes;
                if (!batch.isEmpty() && bytes > limits.batchBytes()) {
                    break;
                }
                Waiting<?> next = queue.poll();
                queuedBytes -= next.bytes;
                batch.add(next);
            }
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void commit(long sequence, List<Waiting<?>> batch) throws InterruptedException {
        List<Waiting<?>> inTime = withoutOverdue(batch);
        while (!inTime.isEmpty()) {
            InFlightBatch next = new InFlightBatch(sequence, inTime);
            inFlight = next;
            if (sendWithRetries(next)) {
                return;
            }
            // No member accepted the batch, so timed-out commands can safely be removed from it.
            inTime = withoutOverdue(inTime);
        }
    }

    /** Fails the commands that timed out before any member received them, and returns the rest. */
    private List<Waiting<?>> withoutOverdue(List<Waiting<?>> batch) {
        long now = nanoTime.getAsLong();
        List<Waiting<?>> inTime = new ArrayList<>(batch.size());
        for (Waiting<?> one : batch) {
            if (one.deadlineNanos - now > 0) {
                inTime.add(one);
            } else {
                fail(one, new NotCommittedException(TIMED_OUT));
            }
        }
        return inTime;
    }

    /**
     * Sends the batch repeatedly, until it is applied or its oldest command times out. Returns false only if it is
     * certain that no member accepted the batch.
     */
    private boolean sendWithRetries(InFlightBatch next) throws InterruptedException {
        byte[] bytes = BatchCodec.encode(new Batch(
                origin,
                next.sequence,
                next.waiting.stream().<Command<?>>map(one -> one.command).toList()));
        long deadline = next.waiting.getFirst().deadlineNanos;
        boolean maybeAccepted = false;
        while (!next.completion.isDone()) {
            if (deadline - nanoTime.getAsLong() <= 0) {
                if (maybeAccepted) {
                    fail(next, new CommitUnknownException(TIMED_OUT));
                }
                return maybeAccepted;
            }
            maybeAccepted |= attempt(next, bytes, deadline);
        }
        return true;
    }

    /**
     * Sends the batch once, and waits until it is applied or the attempt fails or times out. Returns true if a member
     * may have accepted the batch.
     */
    private boolean attempt(InFlightBatch current, byte[] bytes, long deadline) throws InterruptedException {
        // Extend the timeout by a second per 4 MiB. A large batch takes longer to commit, and resending it too early
        // would only slow down the attempt that is still in progress.
        Duration timeout = limits.attemptTimeout().plusSeconds(bytes.length >> 22);
        boolean maybeAccepted = true;
        try {
            CompletableFuture.anyOf(current.completion, sender.send(bytes))
                    .get(waitNanos(timeout, deadline), TimeUnit.NANOSECONDS);
            // The leader has applied the batch. Now wait until this member has applied it too.
            current.completion.get(waitNanos(timeout, deadline), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return true;
        } catch (ExecutionException e) {
            maybeAccepted = !(e.getCause() instanceof NotCommittedException);
        } catch (RuntimeException e) {
            // Only log the exception. If this thread died, all writes would stop.
            log.warn("cannot submit a batch", e);
        }
        try {
            current.completion.get(waitNanos(limits.retryPause(), deadline), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return maybeAccepted;
        }
        return true;
    }

    private long waitNanos(Duration timeout, long deadline) {
        return Math.min(timeout.toNanos(), deadline - nanoTime.getAsLong());
    }

    private <R> CompletableFuture<Committed<R>> rejected(String message) {
        failures.increment();
        return CompletableFuture.failedFuture(new NotCommittedException(message));
    }

    private void fail(InFlightBatch ended, Exception reason) {
        ended.waiting.forEach(one -> fail(one, reason));
    }

    private void fail(Waiting<?> one, Exception reason) {
        // Count the failure before completing the future, so that the counter is up to date when the caller sees the
        // failure.
        failures.increment();
        if (!one.result.completeExceptionally(reason)) {
            failures.decrement();
        }
    }

    private static final class Waiting<R> {
        private final Command<R> command;
        private final int bytes;
        private final long deadlineNanos;
        private final CompletableFuture<Committed<R>> result = new CompletableFuture<>();

        Waiting(Command<R> command, long deadlineNanos) {
            this.command = command;
            this.bytes = command.bytes();
            this.deadlineNanos = deadlineNanos;
        }

        @SuppressWarnings("unchecked") // The cast is safe, because the outcome belongs to this command.
        void complete(Object outcome, Applied applied) {
            result.complete(new Committed<>((R) outcome, applied));
        }
    }

    private static final class InFlightBatch {
        private final long sequence;
        private final List<Waiting<?>> waiting;
        private final CompletableFuture<Void> completion = new CompletableFuture<>();

        InFlightBatch(long sequence, List<Waiting<?>> waiting) {
            this.sequence = sequence;
            this.waiting = waiting;
        }
    }
}
