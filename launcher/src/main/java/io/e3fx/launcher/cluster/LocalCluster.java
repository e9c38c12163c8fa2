package io.e3fx.launcher.cluster;

import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.MemberPoller;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.v2.V2Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The members of a cluster on this machine, each a process of its own, with data that stays from one start to the next.
 * Thread-safe.
 *
 * <p>The process that opens a cluster owns it until {@link #close()}; a second owner is refused. When the owner's process
 * ends in any way, the members end within seconds. A cluster that is marked to stay ({@link #keepRunning}) lives on, and the
 * next owner takes its members over; an owner that finds none drops the mark. Peer ports are chosen when the cluster is
 * founded and stay. A busy client port gives way to another one until it is free at a later opening.
 */
public final class LocalCluster implements AutoCloseable {

    private static final ClientLimits HEALTH_LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(2));

    private final ClusterOpening opening;
    private final NodeRuntime runtime;
    private final ClusterListener listener;
    private final V2Client client;
    private final ProcessTableFile table;
    private final Thread leaderWatch = Thread.ofVirtual().name("leader").unstarted(this::watchLeader);
    private final Housekeeping housekeeping;
    private final MemberChanges changes;
    private final OrderHandler handler;
    private final OwnerPort ownerPort;
    private final ExecutorService deliveries =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean stopsInAnyCase;

    // Guarded by members; a layout is read without it.
    private final SequencedMap<String, NodeProcess> members = new LinkedHashMap<>();
    private ClusterRecord record;
    private volatile ClusterLayout layout;

    private LocalCluster(Path folder, ClusterOpening opening, NodeRuntime runtime, ClusterListener listener)
            throws IOException {
        this.opening = opening;
        this.runtime = runtime;
        this.listener = listener;
        this.record = opening.cluster();
        this.layout = ClusterLayout.of(folder, record);
        this.changes = new MemberChanges(this);
        this.handler = new OrderHandler(this);
        // The one step that can fail comes first, while nothing else is open.
        this.ownerPort = new OwnerPort(opening.files(), handler);
        this.client = new V2Client(layout.endpoints(), HEALTH_LIMITS);
        this.table = new ProcessTableFile(opening.files());
        this.housekeeping = new Housekeeping(this);
        for (MemberLayout member : layout.members()) {
            members.put(member.name(), process(member));
        }
    }

    /**
     * Becomes the owner of the cluster in this folder, founding it with three members if it is not there, and chooses its
     * ports. It starts no process, but takes over those that an earlier owner has left running.
     *
     * @param folder everything of the cluster, see {@link ClusterHome#folder}
     * @param runtime the Java and the jars of the members' processes
     * @param listener hears what happens, from the ports on
     * @throws ClusterInUseException when it has an owner
     * @throws ClusterException when a port or the folder cannot be used
     */
    public static LocalCluster open(Path folder, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        return open(folder, ClusterSpec.ANY, runtime, listener);
    }

    /**
     * The same with a wish.
     *
     * @param wish the settings of a new cluster; an existing one must have them
     */
    public static LocalCluster open(Path folder, ClusterSpec wish, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException, InterruptedException {
        return open(folder, ClusterOpening.of(folder, wish), runtime, listener);
    }

    /** The same for a cluster that is marked to stay; only the ports of members that are to be started are chosen. */
    static LocalCluster takeOver(Path folder, Set<String> starting, NodeRuntime runtime)
            throws ClusterException, InterruptedException {
        return open(folder, ClusterOpening.takeOver(folder, starting), runtime, _ -> {});
    }

    private static LocalCluster open(Path folder, ClusterOpening opening, NodeRuntime runtime, ClusterListener listener)
            throws ClusterException {
        try {
            LocalCluster cluster = new LocalCluster(folder, opening, runtime, listener);
            cluster.begin();
            return cluster;
        } catch (IOException e) {
            opening.release();
            throw ClusterOpening.unusable(folder, e);
        }
    }

    private void begin() throws IOException {
        try {
            if (opening.found().isEmpty()) {
                // The members that were to stay have ended in another way, with the system perhaps.
                opening.files().unmarkToStay();
            }
            opening.shifts().forEach(this::happened);
            layout.members().forEach(this::portsChosen);
            opening.found().forEach((name, found) -> member(name).adopt(found));
            opening.files().saveOwner(layout.endpoints());
            ownerPort.open();
            leaderWatch.start();
            housekeeping.start();
        } catch (IOException | RuntimeException e) {
            // No member was started, and the members that were found are to stay.
            close();
            throw e;
        }
    }

    /** The folder, members and settings at the moment. */
    public ClusterLayout layout() {
        return layout;
    }

    /**
     * Starts every member that does not run, unless it was never added. Does not wait: see {@link #awaitReady}. A member that
     * cannot start does not stop the others; its status says why.
     *
     * @throws ClusterException when the cluster is closed, also meanwhile
     */
    public void start() throws ClusterException {
        for (NodeProcess process : all()) {
            if (changes.mayRun(process.member())) {
                process.start();
            }
        }
    }

    /**
     * Waits until all members serve that can, however long it takes. When so many have failed that the others are no
     * majority, it waits until those have answered. {@link #quorum} and {@link #status} show the result. Then it finishes a
     * change of the members that a crash cut off; {@link ClusterEvent.ChangeUnfinished} reports one that cannot be finished.
     *
     * @param patience how long members that serve wait for the others
     * @throws ClusterException when none runs, with a line for each that says why; or when the cluster is closed meanwhile
     */
    public void awaitReady(Duration patience) throws ClusterException, InterruptedException {
        List<NodeProcess> settled = new ArrayList<>(all());
        settled.removeIf(process -> changes.isUnfinished(process.member().name()));
        awaitStart(settled, patience, StartWait.FOREVER);
        if (closed.get()) {
            throw new ClusterException("the cluster was closed: open it again");
        }
        if (quorum().running() == 0) {
            List<String> reasons = new ArrayList<>();
            for (NodeProcess process : settled) {
                process.whyItDoesNotServe().ifPresent(reasons::add);
            }
            if (!reasons.isEmpty()) {
                throw new ClusterException(String.join("\n", reasons));
            }
        }
        dropInitialSnapshot();
        changes.finishAll();
    }

    /** Deletes the initial snapshot, once each founder has data of its own. */
    private void dropInitialSnapshot() {
        if (all().stream().allMatch(NodeProcess::isServing)) {
            try {
                Files.deleteIfExists(opening.files().initialSnapshot());
            } catch (IOException _) {
                // The file only takes room; the next start tries again.
            }
        }
    }

    /** Waits for members that were started, within these times. */
    void awaitStart(List<NodeProcess> started, Duration patience, Duration deadline) throws InterruptedException {
        new StartWait(started, this::quorum, this::happened).await(patience, deadline);
    }

    /** Where clients reach the members that run now. */
    public List<Endpoint> endpoints() {
        return all().stream()
                .filter(NodeProcess::isAwake)
                .map(process -> process.member().endpoint())
                .toList();
    }

    /** How many members run now. */
    public Quorum quorum() {
        List<NodeProcess> now = all();
        return new Quorum(
                now.size(), (int) now.stream().filter(NodeProcess::isAwake).count());
    }

    /**
     * Starts one member that does not run; its status says whether that was possible.
     *
     * @throws ClusterException when the cluster is closed
     * @throws NoSuchElementException when no member has this name
     */
    public void start(String member) throws ClusterException {
        member(member).start();
    }

    /** What the process of one member is doing. */
    public ProcessState status(String member) {
        return member(member).status();
    }

    /** The command by which a person would start this member by hand. */
    public NodeCommand command(String member) {
        ClusterLayout now = layout;
        return NodeCommand.of(runtime, now, now.member(member));
    }

    /** The changes of the members. */
    MemberChanges changes() {
        return changes;
    }

    /** Executes commands from this process, and those that arrive at the owner's port. */
    public Order.Receiver orders() {
        return handler;
    }

    /**
     * Returns when the cluster was ordered down and its members are gone, while it still has its owner; also when it is
     * closed.
     */
    public void awaitDown() throws InterruptedException {
        handler.awaitDown();
    }

    /** The same, but returns false when that has not happened in this time. */
    public boolean awaitDown(Duration timeout) throws InterruptedException {
        return handler.awaitDown(timeout);
    }

    /** Stops all members at the same time, and returns when their processes are gone. */
    public void stop() throws InterruptedException {
        MembersShutdown.stop(all());
    }

    /**
     * Marks the cluster to stay: its members outlive this owner, until {@link #endWithOwner} or an order to go down.
     *
     * @throws ClusterException when the mark cannot be written
     */
    public void keepRunning() throws ClusterException {
        try {
            opening.files().markToStay();
        } catch (IOException e) {
            throw new ClusterException("cannot mark the cluster as detached: " + e.getMessage(), e);
        }
    }

    /** Takes the mark away: the members end with this owner. */
    public void endWithOwner() throws ClusterException {
        try {
            opening.files().unmarkToStay();
        } catch (IOException e) {
            throw new ClusterException("cannot clear the cluster's detached marker: " + e.getMessage(), e);
        }
    }

    /** Whether the members outlive this owner. */
    public boolean isKeptRunning() {
        return opening.files().isMarkedToStay();
    }

    /** Gives the cluster up, and stops all members even if it is marked to stay. */
    public void stopAndClose() {
        try {
            endWithOwner();
        } catch (ClusterException _) {
            // The next owner finds no member, and drops the mark.
        }
        stopsInAnyCase = true;
        close();
    }

    /**
     * Gives the cluster up: stops all members unless it is marked to stay. No member can be started any more. The listener
     * hears all earlier events first.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        // Comes first, so that no thread starts a member after it was stopped.
        all().forEach(NodeProcess::retire);
        handler.close();
        ownerPort.close();
        housekeeping.close();
        leaderWatch.interrupt();
        boolean stopsAll = stopsInAnyCase || !isKeptRunning();
        boolean interrupted = stopsAll && MembersShutdown.stopWhateverHappens(all());
        client.close();
        deliveries.close();
        try {
            opening.files().removeOwner();
        } catch (IOException _) {
            // The next owner overwrites the file.
        }
        table.close();
        opening.release();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The processes of the moment, in the members' order. */
    List<NodeProcess> all() {
        synchronized (members) {
            return List.copyOf(members.values());
        }
    }

    ClusterRecord record() {
        synchronized (members) {
            return record;
        }
    }

    /**
     * Adds a member, or replaces the entry of one that has no process; does not start it.
     *
     * @throws ClusterException when it cannot be recorded, or the cluster is closed
     */
    void put(ClusterRecord.Entry entry) throws ClusterException {
        synchronized (members) {
            if (closed.get()) {
                throw new ClusterException("the cluster was closed: open it again");
            }
            become(record.with(entry));
            members.put(entry.name(), process(layout.member(entry.name())));
        }
    }

    /** Records how far the change of a member is. */
    void note(ClusterRecord.Entry entry) throws ClusterException {
        synchronized (members) {
            become(record.with(entry));
        }
    }

    /** Forgets a member, whose process must have ended. */
    void forget(String name) throws ClusterException {
        synchronized (members) {
            become(record.without(name));
            members.remove(name);
        }
        table.forget(name);
    }

    private void become(ClusterRecord next) throws ClusterException {
        ClusterLayout changed = ClusterLayout.of(layout.folder(), next);
        try {
            opening.files().save(next);
            opening.files().saveOwner(changed.endpoints());
        } catch (IOException e) {
            throw new ClusterException("cannot write " + ClusterOpening.reason(e), e);
        }
        record = next;
        layout = changed;
    }

    /** The client that asks the members; its limits are short. */
    V2Client client() {
        return client;
    }

    private void watchLeader() {
        try {
            new MemberPoller(client, Scheduler.SYSTEM).watchLeader(this::endpoints, this::leaderFound);
        } catch (InterruptedException _) {
            // Closed.
        }
    }

    private void leaderFound(Endpoint leader) {
        layout.members().stream()
                .filter(member -> member.endpoint().equals(leader))
                .forEach(member -> happened(new ClusterEvent.LeaderKnown(member.name())));
    }

    private void portsChosen(MemberLayout member) {
        happened(new ClusterEvent.PortsChosen(member.name(), member.ports()));
    }

    /** Tells the listener of an event, after all earlier ones. */
    void happened(ClusterEvent event) {
        table.note(event);
        try {
            deliveries.execute(() -> listener.onEvent(event));
        } catch (RejectedExecutionException _) {
            // The cluster is closed, and nobody listens.
        }
        // Events that follow from this one come after it.
        housekeeping.note(event);
    }

    private NodeProcess process(MemberLayout member) {
        return new NodeProcess(member, NodeCommand.of(runtime, layout, member), client, this::happened);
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
