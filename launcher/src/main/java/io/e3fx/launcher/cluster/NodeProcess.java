package io.e3fx.launcher.cluster;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.v2.V2Client;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The process of one member: started or found, asked for its health until it serves, and watched until it ends. Thread-safe.
 * A process that was started here ends when this one does, unless its cluster is marked to stay: it reads the end of a pipe
 * whose other end is here.
 */
final class NodeProcess {

    private static final Duration HEALTH_PAUSE = Duration.ofMillis(50);

    private final MemberLayout member;
    private final NodeCommand command;
    private final NodeLog log;
    private final V2Client health;
    private final Consumer<ClusterEvent> events;

    // Guarded by this; a change wakes the threads that wait on it.
    private ProcessState status = new ProcessState.Stopped();
    private Optional<Held> process = Optional.empty();
    private Optional<PauseGuard> guard = Optional.empty();
    private boolean asked;
    private boolean retired;

    private volatile boolean listening;

    /**
     * A process that we may end.
     *
     * @param handle of the system
     * @param child the same, when it was started here
     */
    private record Held(ProcessHandle handle, Optional<Process> child) {
        OptionalInt exitCode() {
            return child.map(ended -> OptionalInt.of(ended.exitValue())).orElseGet(OptionalInt::empty);
        }
    }

    NodeProcess(MemberLayout member, NodeCommand command, V2Client client, Consumer<ClusterEvent> events) {
        this.member = member;
        this.command = command;
        this.log = new NodeLog(member.logFile());
        this.health = client.via(member.endpoint());
        this.events = events;
    }

    MemberLayout member() {
        return member;
    }

    synchronized ProcessState status() {
        return status;
    }

    /** Whether its process runs, has not been in touch with a leader yet, and was not retired. */
    synchronized boolean isStarting() {
        return status instanceof ProcessState.Starting && !retired;
    }

    /** Whether its process runs and was in touch with a leader. */
    boolean isServing() {
        return status() instanceof ProcessState.Running;
    }

    /** Whether its process has answered, even if only to say that it knows no leader. */
    boolean isListening() {
        return listening;
    }

    /** A line for the user; absent when it serves, or is paused. */
    Optional<String> whyItDoesNotServe() {
        return switch (status()) {
            case ProcessState.Running _, ProcessState.Paused _ -> Optional.empty();
            case ProcessState.Starting _ ->
                Optional.of(member.name() + " is running but not ready yet (log: " + member.logFile() + ")");
            case ProcessState.Stopping _, ProcessState.Stopped _ -> Optional.of(member.name() + " was stopped");
            case ProcessState.Failed failed -> Optional.of(failed.explain(member));
        };
    }

    /**
     * Starts the process unless there is one. When that is not possible, the status says why, as when the process ends at
     * once.
     *
     * @throws ClusterException when it was retired
     */
    synchronized void start() throws ClusterException {
        if (retired) {
            throw new ClusterException("cannot start " + member.name() + ": its cluster was closed; open it again");
        }
        if (process.isPresent()) {
            return;
        }
        listening = false;
        Optional<Refusal> obstacle = PeerPort.obstacle(member);
        if (obstacle.isPresent()) {
            fail(ProcessState.Failed.notStarted(obstacle.get()));
            return;
        }
        Process started;
        try {
            File output = log.beginRun().toFile();
            started = command.process()
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output))
                    .start();
        } catch (IOException e) {
            fail(new ProcessState.Failed(
                    OptionalInt.of(ProcessState.Failed.NOT_STARTED), List.of(ClusterOpening.reason(e))));
            return;
        }
        asked = false;
        hold(new Held(started.toHandle(), Optional.of(started)));
        events.accept(new ClusterEvent.ProcessStarted(member.name(), started.pid()));
    }

    /** Takes over a process that an earlier owner has left running. */
    synchronized void adopt(ProcessHandle found) {
        asked = false;
        hold(new Held(found, Optional.empty()));
        if (Signals.isPaused(found.pid())) {
            become(new ProcessState.Paused(found.pid()));
        }
        events.accept(new ClusterEvent.ProcessFound(member.name(), found.pid()));
    }

    /** Starts no process from now on; a running one goes on until it is stopped. */
    synchronized void retire() {
        retired = true;
    }

    private synchronized boolean isRetired() {
        return retired;
    }

    /** Asks the process to end and waits for it; after the deadline it is killed. */
    void stop(Duration deadline) throws InterruptedException {
        Optional<Held> running = ask();
        if (running.isEmpty()) {
            return;
        }
        Held ending = running.get();
        boolean isWilling = !isPaused() && askToEnd(ending);
        if (!isWilling || !isOver(ending.handle(), deadline)) {
            ending.handle().destroyForcibly();
        }
        awaitEnd(ending);
    }

    /**
     * Waits until the process ends by itself, as that of a removed member does; after the deadline it is stopped, at once
     * when it is paused.
     */
    void leave(Duration deadline) throws InterruptedException {
        Optional<Held> running = ask();
        if (running.isPresent() && !isPaused()) {
            var _ = isOver(running.get().handle(), deadline);
        }
        stop(deadline);
    }

    /** Bounds the log of a process that runs on and on. */
    void keepLogSmall() {
        try {
            log.keepSmall();
        } catch (IOException _) {
            // The disk is full; the next call tries again.
        }
    }

    /** Ends the process as a crash would, and waits until it is gone. */
    void kill() throws InterruptedException {
        Optional<Held> running = current();
        if (running.isPresent()) {
            running.get().handle().destroyForcibly();
            awaitEnd(running.get());
        }
    }

    /**
     * Takes the processor away from it.
     *
     * @throws ClusterException when it does not run, or this system cannot
     */
    synchronized void pause() throws ClusterException, InterruptedException {
        long pid = running().handle().pid();
        Signals.pause(pid);
        unguard();
        try {
            guard = Optional.of(PauseGuard.over(pid, command.stay()));
        } catch (IOException _) {
            // If this process is killed, the next owner ends the paused one.
        }
        become(new ProcessState.Paused(pid));
        events.accept(new ClusterEvent.Paused(member.name()));
    }

    /**
     * Ends {@link #pause}; does nothing to a process that is not paused.
     *
     * @throws ClusterException when it does not run
     */
    void resume() throws ClusterException, InterruptedException {
        Held resumed;
        synchronized (this) {
            resumed = running();
            Signals.resume(resumed.handle().pid());
            unguard();
            if (!(status instanceof ProcessState.Paused)) {
                return;
            }
            become(new ProcessState.Starting(resumed.handle().pid()));
            events.accept(new ClusterEvent.Resumed(member.name()));
        }
        startFollowing(resumed, true);
    }

    /** Asks the process to end; false when it cannot hear that. */
    private static boolean askToEnd(Held ending) {
        boolean hears = false;
        if (ending.child().isPresent()) {
            try {
                ending.child().get().getOutputStream().close();
                hears = true;
            } catch (IOException _) {
                // The process ended by itself just now.
            }
        }
        if (ending.handle().supportsNormalTermination()) {
            ending.handle().destroy();
            hears = true;
        }
        return hears;
    }

    private Held running() throws ClusterException {
        return process.orElseThrow(() ->
                new ClusterException(member.name() + " is not running: start it with 'start " + member.name() + "'"));
    }

    /** Whether there is a process, paused or not. */
    synchronized boolean isRunning() {
        return process.isPresent();
    }

    /** Whether there is a process that is not paused. */
    synchronized boolean isAwake() {
        return isRunning() && !isPaused();
    }

    /**
     * Returns when there is a process that could answer.
     *
     * @throws ClusterException when there is none, or it is paused
     */
    synchronized void requireAwake() throws ClusterException {
        long pid = running().handle().pid();
        if (status instanceof ProcessState.Paused || Signals.isPaused(pid)) {
            throw new ClusterException(member.name() + " is paused: resume it with 'resume " + member.name() + "'");
        }
    }

    private synchronized boolean isPaused() {
        return status instanceof ProcessState.Paused;
    }

    private synchronized Optional<Held> current() {
        return process;
    }

    private synchronized Optional<Held> ask() {
        asked = true;
        return process;
    }

    /** Waits for the end of this very process: another thread may start the next one at once. */
    private synchronized void awaitEnd(Held ending) throws InterruptedException {
        while (process.filter(ending::equals).isPresent()) {
            wait();
        }
    }

    private static boolean isOver(ProcessHandle ending, Duration deadline) throws InterruptedException {
        try {
            ending.onExit().get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure while waiting for a process to exit", e);
        }
    }

    private synchronized void hold(Held held) {
        process = Optional.of(held);
        become(new ProcessState.Starting(held.handle().pid()));
        startFollowing(held, false);
        // The child's own future, because the handle's may be done before the exit status is known.
        CompletableFuture<?> end = held.child().isPresent()
                ? held.child().get().onExit()
                : held.handle().onExit();
        var _ = end.thenRun(() -> ended(held));
    }

    private void startFollowing(Held held, boolean listens) {
        Thread.ofVirtual().name("health-" + member.name()).start(() -> follow(held.handle(), listens));
    }

    /**
     * Reports when the member listens, and then when it serves.
     *
     * @param listens whether it is known to listen
     */
    private void follow(ProcessHandle watched, boolean listens) {
        try {
            // Asks for the version first: the answer about the health waits for a leader.
            if (listens) {
                listening = true;
            } else if (awaitYes(watched, this::answers)) {
                listening = true;
                events.accept(new ClusterEvent.Listening(member.name(), member.endpoint()));
            }
            if (awaitYes(watched, this::isHealthy) && serves(watched)) {
                events.accept(new ClusterEvent.Ready(member.name(), member.endpoint()));
            }
        } catch (InterruptedException e) {
            // No other code has this thread to interrupt it.
            Thread.currentThread().interrupt();
        }
    }

    private boolean answers() throws EtcdException, InterruptedException {
        health.version();
        return true;
    }

    private boolean isHealthy() throws EtcdException, InterruptedException {
        return health.isReady();
    }

    @FunctionalInterface
    private interface Question {
        boolean isYes() throws EtcdException, InterruptedException;
    }

    /** Asks until the answer is yes; false when the process ends or is retired before. */
    private boolean awaitYes(ProcessHandle watched, Question question) throws InterruptedException {
        while (watched.isAlive() && !isRetired()) {
            try {
                if (question.isYes()) {
                    return true;
                }
            } catch (EtcdException _) {
                // The member does not listen yet, or is too busy.
            }
            if (isOver(watched, HEALTH_PAUSE)) {
                return false;
            }
        }
        return false;
    }

    private synchronized boolean serves(ProcessHandle watched) {
        boolean isStarting = status instanceof ProcessState.Starting;
        if (!watched.isAlive() || asked || !isStarting) {
            return false;
        }
        become(new ProcessState.Running(watched.pid()));
        return true;
    }

    private void unguard() {
        guard.ifPresent(PauseGuard::close);
        guard = Optional.empty();
    }

    private synchronized void ended(Held held) {
        unguard();
        process = Optional.empty();
        if (asked) {
            become(new ProcessState.Stopped());
            events.accept(new ClusterEvent.Stopped(member.name()));
        } else {
            fail(new ProcessState.Failed(held.exitCode(), log.lastLines()));
        }
    }

    private void fail(ProcessState.Failed failed) {
        become(failed);
        events.accept(new ClusterEvent.Died(member.name(), failed.exitCode(), failed.lastLogLines()));
    }

    private synchronized void become(ProcessState next) {
        status = next;
        notifyAll();
    }
}
