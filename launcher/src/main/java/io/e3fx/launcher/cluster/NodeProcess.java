package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.logs.NodeLog;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.launcher.cluster.process.PauseGuard;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.Sockets;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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
 * Starts or adopts a member's process, polls it until it is ready, and monitors it until it exits. Thread-safe.
 *
 * <p>Unless the cluster is detached, a member exits together with the JVM that started it. The member notices that exit
 * because its standard input is closed.
 */
final class NodeProcess {

    private static final Duration HEALTH_PAUSE = Duration.ofMillis(50);

    /** How often to check that an adopted process has exited. The JDK's own check slows down to once in 5 s. */
    private static final Duration EXIT_PAUSE = Duration.ofMillis(10);

    private static final int CONNECT_MILLIS = 1_000;

    private final MemberLayout member;
    private final NodeRuntime runtime;
    private final NodeCommand command;
    private final NodeLog log;
    private final ProcessTableFile table;
    private final V2Client healthClient;
    private final Consumer<ClusterEvent> events;

    // Guarded by this; waiting threads are notified of each change.
    private ProcessState status = new ProcessState.Stopped();
    private Optional<ManagedProcess> process = Optional.empty();
    private Optional<PauseGuard> guard = Optional.empty();
    private boolean isStopRequested;
    private boolean isKillRequested;
    private boolean retired;

    private volatile boolean listening;

    /**
     * A member's operating system process.
     *
     * @param child present if this JVM started the process, and empty if it was adopted
     */
    private record ManagedProcess(ProcessHandle handle, Optional<Process> child) {
        /** An adopted member's parent is the init process, which may take seconds to reap it. */
        boolean hasExited() {
            return child.isPresent() ? !handle.isAlive() : Signals.hasExited(handle);
        }

        OptionalInt exitCode() {
            return child.map(exited -> OptionalInt.of(exited.exitValue())).orElseGet(OptionalInt::empty);
        }
    }

    NodeProcess(
            MemberLayout member,
            NodeRuntime runtime,
            NodeCommand command,
            V2Client client,
            ProcessTableFile table,
            Consumer<ClusterEvent> events) {
        this.member = member;
        this.runtime = runtime;
        this.command = command;
        this.log = new NodeLog(member.logFile());
        this.healthClient = client.via(member.endpoint());
        this.events = events;
        this.table = table;
    }

    MemberLayout member() {
        return member;
    }

    synchronized ProcessState status() {
        return status;
    }

    /**
     * Returns whether the process is running but has not connected to a leader yet. Always false after {@link #retire}.
     */
    synchronized boolean isStarting() {
        return status instanceof ProcessState.Starting && !retired;
    }

    /** Returns whether the process is running and has connected to a leader. */
    boolean isServing() {
        return status() instanceof ProcessState.Running;
    }

    /** Returns whether the process has responded to a request, with or without a leader. */
    boolean isListening() {
        return listening;
    }

    /** Explains to the user why the member is not ready. Empty if it is ready or paused. */
    Optional<String> notReadyReason() {
        return switch (status()) {
            case ProcessState.Running _, ProcessState.Paused _ -> Optional.empty();
            case ProcessState.Starting _ ->
                Optional.of(member.name() + " is running but not ready yet (log: " + member.logFile() + ")");
            case ProcessState.Stopping _, ProcessState.Stopped _ -> Optional.of(member.name() + " was stopped");
            case ProcessState.Failed failed -> Optional.of(failed.explain(member));
        };
    }

    /**
     * Starts the process unless it is running. A failure to start is reported in the status, like an immediate exit.
     *
     * @throws ClusterException if {@link #retire} was called, or e3fx has been upgraded
     */
    synchronized void start() throws ClusterException {
        if (retired) {
            throw new ClusterException("cannot start " + member.name() + ": its cluster was closed; open it again");
        }
        if (process.isPresent()) {
            return;
        }
        runtime.requireNotUpgraded();
        listening = false;
        Optional<ClusterRejection> blocker = PeerPort.blocker(member);
        if (blocker.isPresent()) {
            fail(ProcessState.Failed.notStarted(blocker.get()));
            return;
        }
        Process started;
        try {
            File output = log.beginRun().toFile();
            started = new MemberExit(member)
                    .prepare(command.processBuilder())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output))
                    .start();
        } catch (IOException e) {
            fail(new ProcessState.Failed(
                    OptionalInt.of(ProcessState.Failed.NOT_STARTED), List.of(ClusterException.reason(e))));
            return;
        }
        isStopRequested = false;
        track(new ManagedProcess(started.toHandle(), Optional.of(started)));
        events.accept(new ClusterEvent.ProcessStarted(member.name(), started.pid()));
    }

    /** Adopts a process that a previous owner left running. */
    synchronized void adopt(ProcessHandle found) {
        isStopRequested = false;
        track(new ManagedProcess(found, Optional.empty()));
        if (Signals.isPaused(found.pid())) {
            setStatus(new ProcessState.Paused(found.pid()));
        }
        events.accept(new ClusterEvent.ProcessFound(member.name(), found.pid()));
    }

    /** Prevents further starts. A running process continues until it is stopped. */
    synchronized void retire() {
        retired = true;
        // A paused member is about to be killed or, if it is detached, stays paused.
        closePauseGuard();
    }

    private synchronized boolean isRetired() {
        return retired;
    }

    /** Stops the process gracefully, kills it after the deadline, and waits for it to exit. */
    void stop(Duration deadline) throws InterruptedException {
        Optional<ManagedProcess> running = markStopRequested();
        if (running.isEmpty()) {
            return;
        }
        ManagedProcess exiting = running.get();
        boolean isGraceful = !isPaused();
        if (isGraceful) {
            requestExit(exiting);
        }
        if (!isGraceful || !awaitExit(exiting, deadline)) {
            exiting.handle().destroyForcibly();
        }
        awaitExit(exiting);
    }

    /** Waits for a removed member to exit on its own. Stops it after the deadline, or immediately if it is paused. */
    void awaitExitOrStop(Duration deadline) throws InterruptedException {
        Optional<ManagedProcess> running = markStopRequested();
        if (running.isPresent() && !isPaused()) {
            var _ = awaitExit(running.get(), deadline);
        }
        stop(deadline);
    }

    /** Rotates the log of a long-running process if it is too large. */
    void rotateLog() {
        try {
            log.rotateIfLarge();
        } catch (IOException _) {
            // The disk may be full; the next call tries again.
        }
    }

    /** Kills the process and waits for it to exit. */
    void kill() throws InterruptedException {
        Optional<ManagedProcess> running = markKillRequested();
        if (running.isPresent()) {
            running.get().handle().destroyForcibly();
            awaitExit(running.get());
        }
    }

    /**
     * Suspends the process with SIGSTOP.
     *
     * @throws ClusterException if it is not running, or the platform does not support pausing
     */
    synchronized void pause() throws ClusterException, InterruptedException {
        long pid = requireProcess().handle().pid();
        Signals.pause(pid);
        closePauseGuard();
        try {
            guard = Optional.of(PauseGuard.start(pid, command.detachedMarker()));
        } catch (IOException _) {
            // Continue without a PauseGuard. If this JVM is then killed, nothing resumes the member, but the cluster's
            // next owner kills it.
        }
        setStatus(new ProcessState.Paused(pid));
        events.accept(new ClusterEvent.Paused(member.name()));
    }

    /**
     * Reverts {@link #pause}. Has no effect on a process that is not paused.
     *
     * @throws ClusterException if the process is not running
     */
    void resume() throws ClusterException, InterruptedException {
        ManagedProcess resumed;
        synchronized (this) {
            resumed = requireProcess();
            Signals.resume(resumed.handle().pid());
            closePauseGuard();
            if (!(status instanceof ProcessState.Paused)) {
                return;
            }
            listening = true;
            setStatus(new ProcessState.Starting(resumed.handle().pid()));
            events.accept(new ClusterEvent.Resumed(member.name()));
        }
        startMonitoring(resumed, true);
    }

    private void requestExit(ManagedProcess exiting) {
        if (exiting.child().isPresent()) {
            try {
                exiting.child().get().getOutputStream().close();
            } catch (IOException _) {
                // The process has just exited.
            }
        }
        DetachedProcess.requestStop(exiting.handle(), command.detachedMarker());
    }

    private ManagedProcess requireProcess() throws ClusterException {
        return process.orElseThrow(() -> notRunning(member.name()));
    }

    static ClusterException notRunning(String member) {
        return new ClusterException(member + " is not running: start it with 'start " + member + "'");
    }

    /** Whether there is a process, paused or not. */
    synchronized boolean isRunning() {
        return process.isPresent();
    }

    /** Whether there is a process that is not paused. */
    synchronized boolean isAwake() {
        return isRunning() && !isPaused();
    }

    /** Returns the status, taking into account that another program may have paused the process. */
    synchronized ProcessState observe() {
        return status instanceof ProcessState.Up up && Signals.isPaused(up.pid())
                ? new ProcessState.Paused(up.pid())
                : status;
    }

    private synchronized boolean isPaused() {
        return status instanceof ProcessState.Paused;
    }

    private synchronized Optional<ManagedProcess> markKillRequested() {
        isKillRequested = true;
        if (process.isPresent() && !isStopRequested) {
            table.setExit(member.name(), Optional.of(ProcessTable.Exit.KILLED));
        }
        return process;
    }

    private synchronized Optional<ManagedProcess> markStopRequested() {
        expectExit(true);
        return process;
    }

    /** Sets whether the process is about to exit on request, so that no observer takes its exit for a crash. */
    synchronized void expectExit(boolean isExpected) {
        isStopRequested = isExpected;
        if (process.isPresent()) {
            table.setExit(member.name(), isExpected ? Optional.of(ProcessTable.Exit.STOPPED) : Optional.empty());
        }
    }

    /** Waits for the given process to exit, even if another thread restarts the member immediately afterwards. */
    private synchronized void awaitExit(ManagedProcess exiting) throws InterruptedException {
        while (process.filter(exiting::equals).isPresent()) {
            if (exiting.child().isEmpty() && exiting.hasExited()) {
                exited(exiting);
            } else {
                wait(EXIT_PAUSE.toMillis());
            }
        }
    }

    private synchronized boolean awaitExit(ManagedProcess exiting, Duration deadline) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + deadline.toNanos();
        while (!exiting.hasExited() && System.nanoTime() - deadlineNanos < 0) {
            wait(EXIT_PAUSE.toMillis());
        }
        return exiting.hasExited();
    }

    private static boolean exitsWithin(ProcessHandle exiting, Duration deadline) throws InterruptedException {
        try {
            exiting.onExit().get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure while waiting for a process to exit", e);
        }
    }

    private synchronized void track(ManagedProcess managed) {
        process = Optional.of(managed);
        isKillRequested = false;
        setStatus(new ProcessState.Starting(managed.handle().pid()));
        startMonitoring(managed, false);
        // Prefer Process.onExit, because ProcessHandle.onExit may complete before the exit status is available.
        CompletableFuture<?> end = managed.child().isPresent()
                ? managed.child().get().onExit()
                : managed.handle().onExit();
        var _ = end.thenRun(() -> exited(managed));
    }

    private void startMonitoring(ManagedProcess managed, boolean listens) {
        Thread.ofPlatform()
                .daemon()
                .name("health-" + member.name())
                .start(() -> monitorStartup(managed.handle(), listens));
    }

    /**
     * Emits an event when the member is listening, and another when it is ready.
     *
     * @param listens whether the member is already known to be listening
     */
    private void monitorStartup(ProcessHandle watched, boolean listens) {
        try {
            // Use a version request to detect that the member is listening, because a health check would wait for a
            // leader.
            if (!listens && pollUntil(watched, this::responds)) {
                listening = true;
                events.accept(new ClusterEvent.Listening(member.name(), member.endpoint()));
                awaitCaughtUp();
            }
            if (pollUntil(watched, healthClient::isReady)) {
                markReady(watched);
            }
        } catch (InterruptedException e) {
            // Not expected: no other code has a reference to this thread.
            Thread.currentThread().interrupt();
        }
    }

    private boolean responds() throws EtcdException, InterruptedException {
        // Try a plain connection first. Its failure costs much less CPU than a failed HTTP request, and the starting
        // members need the CPU.
        try (Socket socket = Sockets.direct()) {
            socket.connect(
                    new InetSocketAddress(
                            member.endpoint().host(), member.ports().clientPort()),
                    CONNECT_MILLIS);
        } catch (IOException _) {
            return false;
        }
        healthClient.version();
        return true;
    }

    /**
     * Waits for the member to catch up with the leader. Requests the member list, because the member responds to that
     * request only once it has caught up.
     */
    private void awaitCaughtUp() throws InterruptedException {
        try {
            healthClient.members();
        } catch (EtcdException _) {
            // There is no quorum yet. The health checks will notice when there is one.
        }
    }

    @FunctionalInterface
    private interface Probe {
        boolean succeeds() throws EtcdException, InterruptedException;
    }

    /** Polls until the probe succeeds. Returns false if the process exits or {@link #retire} is called first. */
    private boolean pollUntil(ProcessHandle watched, Probe probe) throws InterruptedException {
        while (watched.isAlive() && !isRetired()) {
            try {
                if (probe.succeeds()) {
                    return true;
                }
            } catch (EtcdException _) {
                // The member is not listening yet, or is too busy.
            }
            if (exitsWithin(watched, HEALTH_PAUSE)) {
                return false;
            }
        }
        return false;
    }

    private synchronized void markReady(ProcessHandle watched) {
        if (watched.isAlive() && !isStopRequested && status instanceof ProcessState.Starting) {
            setStatus(new ProcessState.Running(watched.pid()));
            events.accept(new ClusterEvent.Ready(member.name(), member.endpoint()));
        }
    }

    private void closePauseGuard() {
        guard.ifPresent(PauseGuard::close);
        guard = Optional.empty();
    }

    private synchronized void exited(ManagedProcess managed) {
        if (!process.equals(Optional.of(managed))) {
            return; // awaitExit noticed the exit first.
        }
        closePauseGuard();
        process = Optional.empty();
        if (isStopRequested) {
            setStatus(new ProcessState.Stopped());
            events.accept(new ClusterEvent.Stopped(member.name()));
        } else {
            // An adopted process has no exit status, and on Windows a killed one has an ordinary status.
            OptionalInt exitCode = isKillRequested ? OptionalInt.of(ProcessState.Failed.KILLED) : managed.exitCode();
            fail(new MemberExit(member).explain(new ProcessState.Failed(exitCode, log.lastLines())));
        }
    }

    private void fail(ProcessState.Failed failed) {
        table.failed(member.name(), failed);
        setStatus(failed);
        events.accept(new ClusterEvent.Died(member.name(), failed.exitCode(), failed.lastLogLines()));
    }

    private synchronized void setStatus(ProcessState next) {
        status = next;
        notifyAll();
    }
}
