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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the commands that arrive while an entry is under way, and puts them together into the next one. One batch is in
 * flight at a time. It goes to the leader again and again until this member has applied it or its time is over. A batch that
 * comes into the log twice is applied once: the state knows the sequence of each member's last batch ({@link Mark}).
 *
 * <p>Thread-safe; a thread of its own sends the batches.
 */
final class GroupCommit implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GroupCommit.class);
    private static final String TIMED_OUT = "etcdserver: request timed out";

    private final Origin origin;
    private final Sender sender;
    private final RaftLimits limits;
    private final Duration requestTimeout;
    private final Thread worker;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final Deque<Waiting<?>> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean closed;

    private volatile @Nullable Flight flight;

    private final LongAdder failures = new LongAdder();

    /** Brings a batch to the leader. */
    interface Sender {
        /**
         * Completes when the leader has applied the batch, or fails.
         *
         * @return a future that fails with {@link NotCommittedException} when no member can have taken the batch
         */
        CompletableFuture<Void> send(byte[] batch);
    }

    GroupCommit(Origin origin, Sender sender, RaftLimits limits, Duration requestTimeout) {
        this.origin = origin;
        this.sender = sender;
        this.limits = limits;
        this.requestTimeout = requestTimeout;
        this.worker = Thread.ofPlatform().daemon().name("group-commit").unstarted(this::run);
    }

    void start() {
        worker.start();
    }

    /** Never blocks; see {@link io.e3fx.node.machine.Consensus#propose}. */
    <R> CompletableFuture<Committed<R>> propose(Command<R> command) {
        Waiting<R> waiting = new Waiting<>(command, System.nanoTime() + requestTimeout.toNanos());
        lock.lock();
        try {
            if (closed) {
                return refused("etcdserver: server stopped");
            }
            if (queue.size() >= limits.waitingCommands() || queuedBytes + waiting.bytes > limits.waitingBytes()) {
                return refused("etcdserver: too many requests");
            }
            queue.add(waiting);
            queuedBytes += waiting.bytes;
            arrived.signal();
        } finally {
            lock.unlock();
        }
        return waiting.result;
    }

    /** Answers the commands of a batch of this member; to be called on the apply thread. */
    void applied(Batch batch, List<?> outcomes, Applied applied) {
        Flight current = flight;
        if (current == null || !batch.origin().equals(origin) || batch.sequence() != current.sequence) {
            return;
        }
        if (!outcomes.isEmpty()) {
            current.landed.complete(null);
            for (int i = 0; i < outcomes.size(); i++) {
                current.waiting.get(i).complete(outcomes.get(i), applied);
            }
        }
    }

    /**
     * Ends the batch under way when a snapshot that holds it has replaced the state: it was done, but its outcome is unknown.
     */
    void replaced(Applied applied) {
        Flight current = flight;
        Mark mark = applied.state().marks().get(origin.member());
        if (current != null
                && mark != null
                && mark.incarnation() == origin.incarnation()
                && mark.sequence() >= current.sequence) {
            current.landed.complete(null);
            fail(current, new CommitUnknownException(TIMED_OUT));
        }
    }

    /** How many commands are not answered yet. */
    long pending() {
        Flight current = flight;
        long flying = current == null
                ? 0
                : current.waiting.stream().filter(one -> !one.result.isDone()).count();
        lock.lock();
        try {
            return queue.size() + flying;
        } finally {
            lock.unlock();
        }
    }

    /** How many commands were answered with a failure, or with an unknown outcome, since the start. */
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
            Flight current = flight;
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
            Flight next = new Flight(sequence, inTime);
            flight = next;
            if (bring(next)) {
                return;
            }
            // No member has the batch, so commands whose time is over can leave it.
            inTime = withoutOverdue(inTime);
        }
    }

    /** Fails the commands whose time was over before any member got them. */
    private List<Waiting<?>> withoutOverdue(List<Waiting<?>> batch) {
        long now = System.nanoTime();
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

    /** Sends the batch until the time of its oldest command is over; false when no member can have taken it by then. */
    private boolean bring(Flight next) throws InterruptedException {
        byte[] bytes = BatchCodec.encode(new Batch(
                origin,
                next.sequence,
                next.waiting.stream().<Command<?>>map(one -> one.command).toList()));
        long deadline = next.waiting.getFirst().deadlineNanos;
        boolean maybeTaken = false;
        while (!next.landed.isDone()) {
            if (deadline - System.nanoTime() <= 0) {
                if (maybeTaken) {
                    fail(next, new CommitUnknownException(TIMED_OUT));
                }
                return maybeTaken;
            }
            maybeTaken |= attempt(next, bytes, deadline);
        }
        return true;
    }

    /** Sends the batch once; true when a member may have taken it. Returns early when it has landed. */
    private boolean attempt(Flight current, byte[] bytes, long deadline) throws InterruptedException {
        // A second more for each 4 MiB: sending a large batch again only delays the first one.
        Duration patience = limits.attempt().plusSeconds(bytes.length >> 22);
        boolean maybeTaken = true;
        try {
            CompletableFuture.anyOf(current.landed, sender.send(bytes))
                    .get(upTo(patience, deadline), TimeUnit.NANOSECONDS);
            // The leader has it; this member's own apply step is a moment behind.
            current.landed.get(upTo(patience, deadline), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return true;
        } catch (ExecutionException e) {
            maybeTaken = !(e.getCause() instanceof NotCommittedException);
        } catch (RuntimeException e) {
            // This thread must go on, or nothing would ever be written again.
            log.warn("cannot submit a batch", e);
        }
        try {
            current.landed.get(upTo(limits.retryPause(), deadline), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return maybeTaken;
        }
        return true;
    }

    private static long upTo(Duration most, long deadline) {
        return Math.min(most.toNanos(), deadline - System.nanoTime());
    }

    private <R> CompletableFuture<Committed<R>> refused(String message) {
        failures.increment();
        return CompletableFuture.failedFuture(new NotCommittedException(message));
    }

    private void fail(Flight ended, Exception reason) {
        ended.waiting.forEach(one -> fail(one, reason));
    }

    private void fail(Waiting<?> one, Exception reason) {
        // Counts first, so that a caller that hears of the failure finds it counted.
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

        @SuppressWarnings("unchecked") // The outcome belongs to this command.
        void complete(Object outcome, Applied applied) {
            result.complete(new Committed<>((R) outcome, applied));
        }
    }

    private static final class Flight {
        private final long sequence;
        private final List<Waiting<?>> waiting;
        private final CompletableFuture<Void> landed = new CompletableFuture<>();

        Flight(long sequence, List<Waiting<?>> waiting) {
            this.sequence = sequence;
            this.waiting = waiting;
        }
    }
}
