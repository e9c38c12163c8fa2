package io.e3fx.launcher.cluster;

import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.V2Client;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.owner.OwnerPort;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster on this machine, with one process per member and persistent data. Thread-safe.
 *
 * <p>The process that opens a cluster is its exclusive owner until {@link #close()}. If the owner exits for any reason,
 * the members exit within seconds.
 *
 * <p>A detached cluster ({@link #keepRunning}) is the exception: its members keep running, and the next owner adopts
 * them. If that owner finds no running member, the cluster is no longer detached.
 *
 * <p>Peer ports are fixed when the cluster is created. A member whose client port is in use gets another port. The
 * original port is tried again when the cluster is next opened.
 *
 * <p>The file {@code stay} lets members outlive their owner; the next owner finds them by process ID and start time. A
 * membership change is recorded in {@code cluster.json} first, so that the next start can finish it. Ports are chosen
 * under a lock on the parent directory, so two clusters never share one.
 */
public final class LocalCluster implements AutoCloseable {

    /** How long a temporary owner waits for the commands of other callers. Those time out earlier. */
    private static final Duration COMMANDS_TIMEOUT = Duration.ofMinutes(5);

    /** Whether this owner holds a detached cluster only to execute commands. */
    private final Tenure tenure;

    private final ClusterOpening opening;
    private final ClusterSetup setup;
    private final OwnedMembers members;
    private final Thread leaderWatch =
            Thread.ofPlatform().daemon().name("leader").unstarted(this::watchLeader);
    private final Housekeeping housekeeping;
    private final MemberChanges changes;
    private final CommandHandler handler;
    private final OwnerPort ownerPort;
    private volatile boolean stopsEvenIfDetached;
    private volatile boolean followsLeader = true;
    private volatile boolean hasReportedLeader;
    private volatile Optional<SpooledFile> seed = Optional.empty();

    /** How long the owner means to hold the cluster. Another process waits for any but a lasting owner. */
    public enum Tenure {
        LASTING,
        /** Until the members are ready and detached, as with {@code up --detach}. */
        START,
        /** While it executes commands on a detached cluster. */
        COMMANDS
    }

    private LocalCluster(ClusterOpening opening, Tenure tenure, NodeRuntime runtime, ClusterListener listener)
            throws IOException {
        this.opening = opening;
        this.tenure = tenure;
        this.setup = new ClusterSetup(opening.files().folder());
        this.members = new OwnedMembers(opening.files(), opening.cluster(), runtime, listener);
        this.changes = new MemberChanges(members);
        this.handler = new CommandHandler(members, changes);
        this.housekeeping = new Housekeeping(members);
        members.observeEvents(housekeeping::onEvent);
        try {
            this.ownerPort = new OwnerPort(opening.files().commandPortFile(), handler, handler, this::release);
        } catch (IOException e) {
            members.close();
            throw e;
        }
    }

    /**
     * Takes ownership of a cluster and assigns its ports, creating it with three members if it does not exist. Starts
     * no processes, but adopts any that a previous owner left running.
     *
     * @param folder the cluster's directory; see {@link ClusterHome#folder}
     * @param listener receives all events, beginning with the port assignments
     * @throws ClusterInUseException if the cluster has an owner that is neither idle nor temporary
     * @throws ClusterException if a port or the directory cannot be used
     */
    public static LocalCluster open(Path folder, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        return open(folder, ClusterSpec.ANY, runtime, listener);
    }

    /**
     * Takes ownership of a cluster, creating it with the given settings if it does not exist.
     *
     * @param spec the settings for a new cluster; an existing cluster must be compatible with them
     */
    public static LocalCluster open(Path folder, ClusterSpec spec, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        return open(folder, spec, Tenure.LASTING, runtime, listener);
    }

    /** Like {@link #open(Path, ClusterSpec, NodeRuntime, ClusterListener)}, for an owner with this tenure. */
    public static LocalCluster open(
            Path folder, ClusterSpec spec, Tenure tenure, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        return open(ClusterOpening.of(folder, spec), spec, tenure, runtime, listener);
    }

    static LocalCluster open(
            ClusterOpening opening, ClusterSpec spec, Tenure tenure, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException {
        LocalCluster cluster = open(opening, tenure, runtime, listener);
        cluster.seed = spec.seed();
        return cluster;
    }

    /** Takes ownership of a detached cluster. Assigns ports only to the members in {@code starting}. */
    static LocalCluster takeOver(Path folder, Set<String> starting, NodeRuntime runtime)
            throws ClusterException, InterruptedException {
        return open(ClusterOpening.takeOver(folder, starting), Tenure.COMMANDS, runtime, _ -> {});
    }

    private static LocalCluster open(
            ClusterOpening opening, Tenure tenure, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException {
        try {
            LocalCluster cluster = new LocalCluster(opening, tenure, runtime, listener);
            cluster.begin();
            return cluster;
        } catch (IOException e) {
            opening.release();
            throw ClusterException.unusable(opening.files().folder(), e);
        }
    }

    private void begin() throws IOException {
        try {
            if (opening.runningProcesses().isEmpty() && tenure != Tenure.COMMANDS) {
                members.markStopped();
            }
            opening.portShifts().forEach(members::emit);
            members.adopt(opening.runningProcesses());
            opening.files().saveOwner(layout().endpoints());
            ownerPort.open();
            leaderWatch.start();
            housekeeping.start();
        } catch (IOException | RuntimeException e) {
            // It is safe to close the cluster here. No member has been started yet, and members adopted from a previous
            // owner are detached, so they keep running.
            close();
            throw e;
        }
    }

    /** Reads the current layout, which other clients can change at any time. */
    public ClusterLayout layout() {
        return members.layout();
    }

    /**
     * Starts all stopped members, except those that have not joined the cluster yet. Does not wait; see {@link
     * #awaitReady}. If a member fails to start, its status reports the cause and the others still start.
     *
     * @throws ClusterException if the cluster is closed before or during the call
     */
    public void start() throws ClusterException {
        members.startAll(changes::mayRun);
    }

    /**
     * Waits until every member is ready or has failed. If too few members are running for a quorum, they cannot become
     * ready, so this method waits only until they respond. {@link #quorum} and {@link #status} report the result.
     *
     * <p>After the wait, this method finishes any pending setup. It enables auth, imports the seed keys of a new cluster,
     * lets clients in, and completes a membership change that a crash interrupted. A failed membership change emits
     * {@link ClusterEvent.ChangeUnfinished}; a failed import throws.
     *
     * @param gracePeriod how long to wait for the remaining members once one is ready; there is no timeout for the
     *     first member
     * @throws ClusterException if no member is running (the message has one line per member), or if the cluster is
     *     closed during the wait
     */
    public void awaitReady(Duration gracePeriod) throws ClusterException, InterruptedException {
        List<NodeProcess> settled = new ArrayList<>(members.processes());
        settled.removeIf(process -> changes.isUnfinished(process.member().name()));
        members.awaitStart(settled, gracePeriod, StartWait.NO_TIMEOUT);
        if (members.isClosed()) {
            throw new ClusterException("the cluster was closed: open it again");
        }
        if (quorum().running() == 0) {
            List<String> reasons = new ArrayList<>();
            for (NodeProcess process : settled) {
                process.notReadyReason().ifPresent(reasons::add);
            }
            if (!reasons.isEmpty()) {
                throw new ClusterException(String.join("\n", reasons));
            }
        }
        ClusterLayout layout = layout();
        if (new ClusterSecrets(layout.access()).isAuthPending()) {
            enableAuth();
        }
        dropInitialSnapshot();
        if (seed.isPresent()) {
            Seeding.run(seed.get(), layout, () -> members.isClosed() || !quorum().hasMajority());
            seed = Optional.empty();
        }
        if (setup.isPending()) {
            finishSetup();
        }
        if (AuthRecord.mayLackAuth(layout.access())) {
            var _ = new AuthRecord(layout.folder()).reconcile(new KnownCluster(layout.folder()).readStatus());
        }
        changes.finishAll();
    }

    /** Enables auth, and waits until every ready member enforces it. The cluster's record must have auth. */
    public void enableAuth() throws ClusterException, InterruptedException {
        AuthSetup.run(members);
    }

    /** Lets clients in, and emits the {@link ClusterEvent.Ready} events that {@link OwnedMembers#emit} has withheld. */
    private void finishSetup() throws ClusterException, InterruptedException {
        setup.finish(members.processes());
        for (NodeProcess process : members.processes()) {
            if (process.isServing()) {
                members.emit(new ClusterEvent.Ready(
                        process.member().name(), process.member().endpoint()));
            }
        }
        members.awaitDeliveries();
    }

    /** Deletes the initial snapshot once all initial members have restored it. */
    private void dropInitialSnapshot() {
        if (members.processes().stream().allMatch(NodeProcess::isServing)) {
            try {
                Files.deleteIfExists(opening.files().initialSnapshot());
            } catch (IOException _) {
                // A leftover snapshot only wastes space, and the next start tries to delete it again.
            }
        }
    }

    /** Returns the client endpoints of the members that are running and not paused. */
    public List<Endpoint> endpoints() {
        return members.processes().stream()
                .filter(NodeProcess::isAwake)
                .map(process -> process.member().endpoint())
                .toList();
    }

    /** Counts the members that are running and not paused. */
    public Quorum quorum() {
        return members.quorum();
    }

    /**
     * Starts the member unless it is running. A failure to start is reported in its status.
     *
     * @throws ClusterException if the cluster is closed
     * @throws NoSuchElementException if there is no such member
     */
    public void start(String member) throws ClusterException {
        members.start(member);
    }

    /** Responds to a process that asks for the cluster. */
    private OwnerLink.Release release() {
        if (tenure != Tenure.LASTING) {
            return OwnerLink.Release.AFTER_COMMANDS;
        }
        return handler.releaseIfIdle() ? OwnerLink.Release.NOW : OwnerLink.Release.REJECTED;
    }

    /**
     * Returns the state of the member's process. A member that is being added or removed may have no process, and then
     * counts as stopped.
     */
    public ProcessState status(String member) {
        return members.status(member);
    }

    OwnedMembers members() {
        return members;
    }

    MemberChanges changes() {
        return changes;
    }

    /** Returns the handler that executes commands, whether they come from this process or from another one. */
    public ClusterCommand.Receiver commandReceiver() {
        return handler;
    }

    /** Makes the cluster accept {@link ClusterCommand.Reset}, which it otherwise rejects. */
    void allowReset(CommandHandler.ResetAction action) {
        handler.allowReset(action);
    }

    /**
     * Waits until a {@code down} command has stopped all members, another process has asked for the idle cluster, or
     * the cluster is closed. Ownership is retained, so the caller should then close the cluster.
     */
    public void awaitDown() throws InterruptedException {
        handler.awaitDown();
    }

    /** Waits until the cluster is down or closed. Returns false if the timeout expires first. */
    public boolean awaitDown(Duration timeout) throws InterruptedException {
        return handler.awaitDown(timeout);
    }

    /** Stops all members concurrently and waits for their processes to exit. */
    public void stop() throws InterruptedException {
        members.stop();
    }

    /**
     * Detaches the cluster, so that its members outlive this owner. {@link #stopWithOwner} or a {@code down} command
     * reverts this.
     *
     * @throws ClusterException if the marker file cannot be written
     */
    public void keepRunning() throws ClusterException {
        try {
            opening.files().markDetached();
        } catch (IOException e) {
            throw new ClusterException("cannot mark the cluster as detached: " + e.getMessage(), e);
        }
    }

    /** Reverts detaching the cluster, so that the members exit when this owner does. */
    public void stopWithOwner() throws ClusterException {
        members.stopWithOwner();
    }

    /** Whether the members outlive this owner. */
    public boolean isDetached() {
        return opening.files().isDetached();
    }

    /** Stops all members, even if the cluster is detached, and releases ownership. */
    public void stopAndClose() {
        try {
            stopWithOwner();
        } catch (ClusterException _) {
            // The file that marks the cluster as detached could not be deleted. That is harmless: the next owner
            // deletes it on finding that no member is running.
        }
        stopsEvenIfDetached = true;
        close();
    }

    /**
     * Stops all members, unless the cluster is detached, and releases ownership. Pending events are delivered to the
     * listener first. No member can be started afterwards.
     */
    @Override
    public void close() {
        if (tenure == Tenure.COMMANDS) {
            handler.drain(COMMANDS_TIMEOUT);
        } else if (isDetached()) {
            handler.drain(OwnerLock.HANDOVER_TIMEOUT);
        }
        // Forbid further starts first, so that no other thread can restart a member after it is stopped.
        if (!members.beginClosing()) {
            return;
        }
        handler.close();
        ownerPort.close();
        housekeeping.close();
        leaderWatch.interrupt();
        boolean stopsAll = stopsEvenIfDetached || !isDetached();
        boolean interrupted = stopsAll && MembersShutdown.stopUninterruptibly(members.allProcesses());
        members.close();
        try {
            opening.files().removeOwner();
        } catch (IOException _) {
            // A leftover owner file is harmless, because the next owner overwrites it.
        }
        opening.release();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the client for health checks, which has short timeouts. The caller must not close it. */
    public V2Client client() {
        return members.client();
    }

    /** Stops polling for the leader once one has been reported, for an owner that polls the members itself. */
    public void reportFirstLeaderOnly() {
        followsLeader = false;
        stopLeaderWatchIfDone();
    }

    private void stopLeaderWatchIfDone() {
        if (!followsLeader && hasReportedLeader) {
            leaderWatch.interrupt();
        }
    }

    private void watchLeader() {
        new MemberPoller(members.client(), Scheduler.SYSTEM).watchLeader(this::servingEndpoints, this::leaderFound);
    }

    private List<Endpoint> servingEndpoints() {
        return members.allProcesses().stream()
                .filter(NodeProcess::isServing)
                .map(process -> process.member().endpoint())
                .toList();
    }

    private void leaderFound(Endpoint leader) {
        layout().members().stream()
                .filter(member -> member.endpoint().equals(leader))
                .forEach(member -> members.emit(new ClusterEvent.LeaderKnown(member.name())));
        hasReportedLeader = true;
        stopLeaderWatchIfDone();
    }
}
