package io.e3fx.client.transport;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs each task at once, on a thread that it borrows from an unbounded pool. A shutdown affects only this executor's
 * tasks, so a poll can use an executor for one round without starting threads. Thread-safe.
 */
final class PooledExecutor extends AbstractExecutorService {
    private final String name;
    private final Executor pool;
    private final Scheduler clock;

    // Guarded by this.
    private final Set<Thread> running = new HashSet<>();
    private int unfinishedTasks;
    private boolean isShutdown;
    private boolean isInterrupted;

    /** Creates an executor whose threads have this name while they run its tasks. */
    PooledExecutor(String name, Executor pool, Scheduler clock) {
        this.name = name;
        this.pool = pool;
        this.clock = clock;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (isShutdown) {
            throw new RejectedExecutionException(name + " is shut down");
        }
        pool.execute(() -> run(task));
        unfinishedTasks++;
    }

    private void run(Runnable task) {
        Thread thread = Thread.currentThread();
        String idleName = thread.getName();
        thread.setName(name);
        begin(thread);
        try {
            task.run();
        } finally {
            end(thread);
        }
        // A thread whose task has thrown ends, and is reported with the task's name.
        thread.setName(idleName);
    }

    private synchronized void begin(Thread thread) {
        running.add(thread);
        if (isInterrupted) {
            thread.interrupt();
        }
    }

    private synchronized void end(Thread thread) {
        running.remove(thread);
        unfinishedTasks--;
        notifyAll();
    }

    @Override
    public synchronized void shutdown() {
        isShutdown = true;
        notifyAll();
    }

    @Override
    public synchronized List<Runnable> shutdownNow() {
        shutdown();
        isInterrupted = true;
        running.forEach(Thread::interrupt);
        return List.of();
    }

    @Override
    public synchronized boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public synchronized boolean isTerminated() {
        return isShutdown && unfinishedTasks == 0;
    }

    @Override
    public synchronized boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long startNanos = clock.nanoTime();
        while (!isTerminated()) {
            long remainingNanos = unit.toNanos(timeout) - (clock.nanoTime() - startNanos);
            if (remainingNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
        }
        return true;
    }
}
