package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.files.ProcessTableFile;
import io.e3fx.launcher.cluster.ports.PortPlan;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The members of a cluster that this process owns: their record, their processes and their events. Thread-safe. */
final class OwnedMembers {

    private final ClusterFiles files;

    /** Held while members are started. Acquired before {@code ClustersLock} and {@code members}. */
    private final Object starts = new Object();

    private final ProcessTableFile table;
    private final ExecutorService deliveries =
            Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicReference<CountDownLatch> nextChange = new AtomicReference<>(new CountDownLatch(1));
    private volatile boolean hasStarted;

    // Guarded by synchronized (members). The record may also be read without the lock.
    private final SequencedMap<String, NodeProcess> members = new LinkedHashMap<>();
    private volatile ClusterRecord record;
    private final NodeRuntime runtime;
    private final ClusterListener listener;
    private final V2Client client;

    private volatile Consumer<ClusterEvent> observer = _ -> {};

    /** Starts no process, and opens no connection. */
    OwnedMembers(ClusterFiles files, ClusterRecord record, NodeRuntime runtime, ClusterListener listener)
            throws IOException {
        this.files = files;
        this.record = record;
        this.runtime = runtime;
        this.listener = listener;
        ClusterLayout layout = layout();
        ClientOptions options = new ClusterSetup(files.folder())
                .admitted(layout.access().guestOptions())
                .withLimits(layout.access().checkLimits());
        this.client = new V2Client(layout.endpoints(), options);
        this.table = new ProcessTableFile(files);
        for (String name : record.ports().keySet()) {
            members.put(name, process(layout, name));
        }
    }

    /** Passes each later event to the observer too, on the thread that emits it. */
    void observeEvents(Consumer<ClusterEvent> next) {
        observer = next;
    }

    /** Records that no member is running, perhaps because of a reboot, so the cluster is no longer detached. */
    void markStopped() throws IOException {
        table.markStopped();
        files.clearDetached();
    }

    /** Reports the members' ports, and adopts the processes that a previous owner has left running. */
    void adopt(Map<String, ProcessHandle> running) {
        hasStarted = !running.isEmpty();
        layout().members().forEach(this::portsAssigned);
        running.forEach((name, found) -> member(name).adopt(found));
    }

    /** Starts the stopped members that may run. */
    void startAll(Predicate<MemberLayout> mayRun) throws ClusterException {
        synchronized (starts) {
            for (NodeProcess process : processes()) {
                if (mayRun.test(process.member())) {
                    process.start();
                }
            }
            hasStarted = true;
        }
    }

    /** Forbids further starts and changes of the record. Returns false if an earlier call has done so. */
    boolean beginClosing() {
        if (!closed.compareAndSet(false, true)) {
            return false;
        }
        allProcesses().forEach(NodeProcess::retire);
        signalChange();
        return true;
    }

    boolean isClosed() {
        return closed.get();
    }

    /** Delivers the pending events, and frees the client and the process table. Stops no member. */
    void close() {
        client.close();
        deliveries.close();
        table.close();
    }

    V2Client client() {
        return client;
    }

    ClusterLayout layout() {
        return ClusterLayout.read(files.folder(), record);
    }

    Quorum quorum() {
        return layout().quorum(processes().stream()
                .filter(NodeProcess::isAwake)
                .map(process -> process.member().name())
                .toList());
    }

    void start(String member) throws ClusterException {
        synchronized (starts) {
            member(member).start();
        }
    }

    ProcessState status(String member) {
        return find(member).map(NodeProcess::status).orElseGet(ProcessState.Stopped::new);
    }

    void stop() throws InterruptedException {
        MembersShutdown.stop(allProcesses());
    }

    void stopWithOwner() throws ClusterException {
        try {
            files.clearDetached();
        } catch (IOException e) {
            throw new ClusterException("cannot clear the cluster's detached marker: " + e.getMessage(), e);
        }
    }

    NodeRuntime runtime() {
        return runtime;
    }

    /** Waits for the given members to become ready, fail or time out. */
    void awaitStart(List<NodeProcess> started, Duration gracePeriod, Duration deadline) throws InterruptedException {
        new StartWait(started, this::quorum, this::emit, nextChange::get).await(gracePeriod, deadline);
        awaitDeliveries();
    }

    /** Waits until the listener has received all queued events. */
    void awaitDeliveries() throws InterruptedException {
        CountDownLatch delivered = new CountDownLatch(1);
        try {
            deliveries.execute(delivered::countDown);
            delivered.await();
        } catch (RejectedExecutionException _) {
            // The cluster is closing, and close() delivers the queued events.
        }
    }

    /** Starts the member unless it is running. Assigns its client port first, as opening the cluster does. */
    NodeProcess startOnFreePort(String name) throws ClusterException, InterruptedException {
        synchronized (starts) {
            if (!member(name).isRunning()) {
                assignClientPort(name);
            }
            NodeProcess process = member(name);
            process.start();
            return process;
        }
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

    /** Like {@link #status}, but notices if another program has paused the process. */
    ProcessState observe(String member) {
        return find(member).map(NodeProcess::observe).orElseGet(ProcessState.Stopped::new);
    }

    private Optional<NodeProcess> find(String member) {
        synchronized (members) {
            return Optional.ofNullable(members.get(member));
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
    List<NodeProcess> allProcesses() {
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
            ClusterRecord saved = files.saveKeepingAuth(next);
            files.saveOwner(ClusterLayout.read(files.folder(), saved).endpoints());
            record = saved;
        } catch (IOException e) {
            throw new ClusterException("cannot write " + ClusterException.reason(e), e);
        }
    }

    private void portsAssigned(MemberLayout member) {
        emit(new ClusterEvent.PortsAssigned(member.name(), member.ports()));
    }

    /** Queues an event for in-order delivery to the listener. */
    void emit(ClusterEvent event) {
        if (event instanceof ClusterEvent.Ready && new ClusterSetup(files.folder()).isPending()) {
            signalChange();
            return;
        }
        if (event instanceof ClusterEvent.ProcessStarted) {
            var _ = files.sizeAtStopFile().toFile().delete();
        }
        table.onEvent(event);
        try {
            deliveries.execute(() -> listener.onEvent(event));
        } catch (RejectedExecutionException _) {
            // The cluster is closed, so the event is dropped.
        }
        // Notify the observer last, so that any events that it emits are queued after this event.
        observer.accept(event);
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

    /** Moves a stopped member off a busy client port, or back to its preferred one. */
    private void assignClientPort(String name) throws ClusterException, InterruptedException {
        PortProbe probe = PortProbe.of(record.settings());
        if (!PortPlan.mayMove(record, List.of(name), probe)) {
            return;
        }
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            ClusterRecord current = record;
            PortPlan plan = PortPlan.restarting(current, List.of(name), files.portsOfOtherClusters(), probe);
            ClusterRecord.Entry moved = plan.applyTo(current).entry(name);
            if (!moved.equals(current.entry(name))) {
                putEntry(moved);
                client.useEndpoints(layout().endpoints());
                plan.shifts().forEach(this::emit);
                emit(new ClusterEvent.PortsAssigned(name, moved.ports()));
            }
        } catch (IOException e) {
            throw new ClusterException("cannot use " + ClusterException.reason(e), e);
        }
    }
}
