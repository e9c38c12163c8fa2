package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.V2Client;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.owner.OwnerPort;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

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
    private final boolean isTemporary;

    /** Held while members are started. Acquired before {@code ClustersLock} and {@code members}. */
    private final Object starts = new Object();

    private final ClusterOpening opening;
    private final ClusterSetup setup;
    private final NodeRuntime runtime;
    private final ClusterListener listener;
    private final V2Client client;
    private final ProcessTableFile table;
    private final Thread leaderWatch =
            Thread.ofPlatform().daemon().name("leader").unstarted(this::watchLeader);
    private final Housekeeping housekeeping;
    private final MemberChanges changes;
    private final CommandHandler handler;
    private final OwnerPort ownerPort;
    private final ExecutorService deliveries =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicReference<CountDownLatch> nextChange = new AtomicReference<>(new CountDownLatch(1));
    private volatile boolean hasStarted;
    private volatile boolean stopsEvenIfDetached;
    private volatile boolean followsLeader = true;
    private volatile boolean hasReportedLeader;
    private volatile Optional<SpooledFile> seed = Optional.empty();

    // Guarded by synchronized (members). The record may also be read without the lock.
    private final SequencedMap<String, NodeProcess> members = new LinkedHashMap<>();
    private volatile ClusterRecord record;

    private LocalCluster(ClusterOpening opening, boolean isTemporary, NodeRuntime runtime, ClusterListener listener)
            throws IOException {
        this.opening = opening;
        this.isTemporary = isTemporary;
        this.setup = new ClusterSetup(opening.files().folder());
        this.runtime = runtime;
        this.listener = listener;
        this.record = opening.cluster();
        ClusterLayout layout = layout();
        this.changes = new MemberChanges(this);
        this.handler = new CommandHandler(this);
        ClientOptions options = setup.admitted(layout.access().guestOptions())
                .withLimits(layout.access().checkLimits());
        // Bind the port before creating the client, so that a failure to bind leaves nothing to close.
        this.ownerPort = new OwnerPort(opening.files().commandPortFile(), handler, handler, this::release);
        this.client = new V2Client(layout.endpoints(), options);
        this.table = new ProcessTableFile(opening.files());
        this.housekeeping = new Housekeeping(this);
        for (String name : record.ports().keySet()) {
            members.put(name, process(layout, name));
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
        return open(ClusterOpening.of(folder, spec), spec, runtime, listener);
    }

    static LocalCluster open(ClusterOpening opening, ClusterSpec spec, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException {
        LocalCluster cluster = open(opening, false, runtime, listener);
        cluster.seed = spec.seed();
        return cluster;
    }

    /** Takes ownership of a detached cluster. Assigns ports only to the members in {@code starting}. */
    static LocalCluster takeOver(Path folder, Set<String> starting, NodeRuntime runtime)
            throws ClusterException, InterruptedException {
        return open(ClusterOpening.takeOver(folder, starting), true, runtime, _ -> {});
    }

    private static LocalCluster open(
            ClusterOpening opening, boolean isTemporary, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException {
        try {
            LocalCluster cluster = new LocalCluster(opening, isTemporary, runtime, listener);
            cluster.begin();
            return cluster;
        } catch (IOException e) {
            opening.release();
            throw ClusterException.unusable(opening.files().folder(), e);
        }
    }

    private void begin() throws IOException {
        try {
            hasStarted = !opening.runningProcesses().isEmpty();
            if (!hasStarted && !isTemporary) {
                table.markStopped();
                // No member is running, perhaps because of a reboot, so the cluster is no longer detached.
                opening.files().clearDetached();
            }
            opening.portShifts().forEach(this::emit);
            layout().members().forEach(this::portsAssigned);
            opening.runningProcesses().forEach((name, found) -> member(name).adopt(found));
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
        return ClusterLayout.read(opening.files().folder(), record);
    }

    NodeRuntime runtime() {
        return runtime;
    }

    /**
     * Starts all stopped members, except those that have not joined the cluster yet. Does not wait; see {@link
     * #awaitReady}. If a member fails to start, its status reports the cause and the others still start.
     *
     * @throws ClusterException if the cluster is closed before or during the call
     */
    public void start() throws ClusterException {
        synchronized (starts) {
            for (NodeProcess process : processes()) {
                if (changes.mayRun(process.member())) {
                    process.start();
                }
            }
            hasStarted = true;
        }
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
        List<NodeProcess> settled = new ArrayList<>(processes());
        settled.removeIf(process -> changes.isUnfinished(process.member().name()));
        awaitStart(settled, gracePeriod, StartWait.NO_TIMEOUT);
        if (closed.get()) {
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
            AuthSetup.run(this);
        }
        dropInitialSnapshot();
        if (seed.isPresent()) {
            Seeding.run(seed.get(), layout, () -> closed.get() || !quorum().hasMajority());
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

    /** Lets clients in, and emits the {@link ClusterEvent.Ready} events that {@link #emit} has withheld. */
    private void finishSetup() throws ClusterException, InterruptedException {
        setup.finish(processes());
        for (NodeProcess process : processes()) {
            if (process.isServing()) {
                emit(new ClusterEvent.Ready(
                        process.member().name(), process.member().endpoint()));
            }
        }
        awaitDeliveries();
    }

    /** Deletes the initial snapshot once all initial members have restored it. */
    private void dropInitialSnapshot() {
        if (processes().stream().allMatch(NodeProcess::isServing)) {
            try {
                Files.deleteIfExists(opening.files().initialSnapshot());
            } catch (IOException _) {
                // A leftover snapshot only wastes space, and the next start tries to delete it again.
            }
        }
    }

    /** Waits for the given members to become ready, fail or time out. */
    void awaitStart(List<NodeProcess> started, Duration gracePeriod, Duration deadline) throws InterruptedException {
        new StartWait(started, this::quorum, this::emit, nextChange::get).await(gracePeriod, deadline);
        awaitDeliveries();
    }

    /** Waits until the listener has received all queued events. */
    private void awaitDeliveries() throws InterruptedException {
        CountDownLatch delivered = new CountDownLatch(1);
        try {
            deliveries.execute(delivered::countDown);
            delivered.await();
        } catch (RejectedExecutionException _) {
            // The cluster is closing, and close() delivers the queued events.
        }
    }

    /** Returns the client endpoints of the members that are running and not paused. */
    public List<Endpoint> endpoints() {
        return processes().stream()
                .filter(NodeProcess::isAwake)
                .map(process -> process.member().endpoint())
                .toList();
    }

    /** Counts the members that are running and not paused. */
    public Quorum quorum() {
        return layout().quorum(processes().stream()
                .filter(NodeProcess::isAwake)
                .map(process -> process.member().name())
                .toList());
    }

    /**
     * Starts the member unless it is running. A failure to start is reported in its status.
     *
     * @throws ClusterException if the cluster is closed
     * @throws NoSuchElementException if there is no such member
     */
    public void start(String member) throws ClusterException {
        synchronized (starts) {
            member(member).start();
        }
    }

    /** Starts the member unless it is running. Assigns its client port first, as opening the cluster does. */
    NodeProcess startOnFreePort(String name) throws ClusterException, InterruptedException {
        synchronized (starts) {
            if (!member(name).isRunning()) {
                changes.assignClientPort(name);
            }
            NodeProcess process = member(name);
            process.start();
            return process;
        }
    }

    /** Responds to a process that asks for the cluster. */
    private OwnerLink.Release release() {
        if (isTemporary) {
            return OwnerLink.Release.AFTER_COMMANDS;
        }
        return handler.releaseIfIdle() ? OwnerLink.Release.NOW : OwnerLink.Release.REJECTED;
    }

    /** Forbids further starts if the members were started and all have exited since. Returns whether that is so. */
    boolean retireIfIdle() {
        synchronized (starts) {
            if (!hasStarted || allProcesses().stream().anyMatch(NodeProcess::isRunning)) {
                return false;
            }
            allProcesses().forEach(NodeProcess::retire);
            return true;
        }
    }

    /**
     * Returns the state of the member's process. A member that is being added or removed may have no process, and then
     * counts as stopped.
     */
    public ProcessState status(String member) {
        return find(member).map(NodeProcess::status).orElseGet(ProcessState.Stopped::new);
    }

    /** Like {@link #status}, but notices if another program has paused the process. */
    ProcessState observe(String member) {
        return find(member).map(NodeProcess::observe).orElseGet(ProcessState.Stopped::new);
    }

    private Optional<NodeProcess> find(String member) {
        synchronized (members) {
            return Optional.ofNullable(members.get(member));
        }
    }

    MemberChanges changes() {
        return changes;
    }

    /** Returns the handler that executes commands, whether they come from this process or from another one. */
    public ClusterCommand.Receiver commandReceiver() {
        return handler;
    }

    /** Returns a cluster to its initial state. */
    @FunctionalInterface
    interface ResetAction {
        /** Blocks until the cluster is reset, and returns a sentence for the user. May be called concurrently. */
        String run() throws ClusterException, InterruptedException;
    }

    /** Makes the cluster accept {@link ClusterCommand.Reset}, which it otherwise rejects. */
    void allowReset(ResetAction action) {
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
        MembersShutdown.stop(allProcesses());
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
        try {
            opening.files().clearDetached();
        } catch (IOException e) {
            throw new ClusterException("cannot clear the cluster's detached marker: " + e.getMessage(), e);
        }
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
        if (isTemporary) {
            handler.drain(COMMANDS_TIMEOUT);
        } else if (isDetached()) {
            handler.drain(OwnerLock.HANDOVER_TIMEOUT);
        }
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        // Forbid further starts first, so that no other thread can restart a member after it is stopped.
        allProcesses().forEach(NodeProcess::retire);
        signalChange();
        handler.close();
        ownerPort.close();
        housekeeping.close();
        leaderWatch.interrupt();
        boolean stopsAll = stopsEvenIfDetached || !isDetached();
        boolean interrupted = stopsAll && MembersShutdown.stopUninterruptibly(allProcesses());
        client.close();
        deliveries.close();
        try {
            opening.files().removeOwner();
        } catch (IOException _) {
            // A leftover owner file is harmless, because the next owner overwrites it.
        }
        table.close();
        opening.release();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the processes of the current members, in member order. */
    List<NodeProcess> processes() {
        ClusterLayout layout = layout();
        return allProcesses().stream()
                .filter(process -> !layout.isRemoved(process.member().name()))
                .toList();
    }

    /** Includes removed members. One that was paused or isolated has not noticed its removal, and still runs. */
    private List<NodeProcess> allProcesses() {
        synchronized (members) {
            return List.copyOf(members.values());
        }
    }

    ClusterRecord record() {
        return record;
    }

    /**
     * Saves a member in {@code cluster.json} without starting it. An existing member of the same name is replaced, and
     * must not be running.
     *
     * @throws ClusterException if the entry cannot be saved, or the cluster is closed
     */
    void putEntry(ClusterRecord.Entry entry) throws ClusterException {
        synchronized (members) {
            saveRecord(record.with(entry));
            members.put(entry.name(), process(layout(), entry.name()));
        }
    }

    /** Persists the progress of a membership change. */
    void updateEntry(ClusterRecord.Entry entry) throws ClusterException {
        synchronized (members) {
            saveRecord(record.with(entry));
        }
    }

    /** Removes a member from {@code cluster.json} and from the process table. Its process must have exited. */
    void removeEntry(String name) throws ClusterException {
        synchronized (members) {
            saveRecord(record.without(name));
            members.remove(name);
        }
        table.forget(name);
    }

    private void saveRecord(ClusterRecord next) throws ClusterException {
        if (closed.get()) {
            throw new ClusterException("the cluster was closed: open it again");
        }
        try {
            ClusterRecord saved = opening.files().saveKeepingAuth(next);
            opening.files()
                    .saveOwner(
                            ClusterLayout.read(opening.files().folder(), saved).endpoints());
            record = saved;
        } catch (IOException e) {
            throw new ClusterException("cannot write " + ClusterException.reason(e), e);
        }
    }

    /** Returns the client for health checks, which has short timeouts. The caller must not close it. */
    public V2Client client() {
        return client;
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
        new MemberPoller(client, Scheduler.SYSTEM).watchLeader(this::servingEndpoints, this::leaderFound);
    }

    private List<Endpoint> servingEndpoints() {
        return allProcesses().stream()
                .filter(NodeProcess::isServing)
                .map(process -> process.member().endpoint())
                .toList();
    }

    private void leaderFound(Endpoint leader) {
        layout().members().stream()
                .filter(member -> member.endpoint().equals(leader))
                .forEach(member -> emit(new ClusterEvent.LeaderKnown(member.name())));
        hasReportedLeader = true;
        stopLeaderWatchIfDone();
    }

    private void portsAssigned(MemberLayout member) {
        emit(new ClusterEvent.PortsAssigned(member.name(), member.ports()));
    }

    /** Queues an event for in-order delivery to the listener. */
    void emit(ClusterEvent event) {
        if (event instanceof ClusterEvent.Ready && setup.isPending()) {
            signalChange();
            return;
        }
        if (event instanceof ClusterEvent.ProcessStarted) {
            var _ = opening.files().sizeAtStopFile().toFile().delete();
        }
        table.onEvent(event);
        try {
            deliveries.execute(() -> listener.onEvent(event));
        } catch (RejectedExecutionException _) {
            // The cluster is closed, so the event is dropped.
        }
        // Notify housekeeping last, so that any events that it emits are queued after this event.
        housekeeping.onEvent(event);
        signalChange();
    }

    private void signalChange() {
        nextChange.getAndSet(new CountDownLatch(1)).countDown();
    }

    private NodeProcess process(ClusterLayout layout, String name) {
        MemberLayout member = layout.member(name);
        return new NodeProcess(member, runtime, NodeCommand.of(runtime, layout, member), client, table, this::emit);
    }

    NodeProcess member(String name) {
        synchronized (members) {
            NodeProcess process = members.get(name);
            if (process == null) {
                throw new NoSuchElementException(
                        "unknown member " + name + ": the members are " + String.join(", ", members.keySet()));
            }
            return process;
        }
    }
}
