package io.e3fx.launcher.cluster;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.logs.NodeLog;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.FaultFile;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import io.e3fx.launcher.cluster.spec.OwnerLeavingException;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A handle to a cluster on disk, which may be owned by any process or by none. Queries have no side effects and always
 * read the current state. Immutable.
 */
public final class KnownCluster {

    /** How long an owner may take to release its cluster after a {@code down} command. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private static final String NOTHING_RAN =
            "no members were running; the cluster is now marked as stopped, and its data is kept";

    /** How much of a cluster to delete. */
    public enum Extent {
        /**
         * Deletes the keys, member identities and logs. The member count, ports and secrets are preserved, unless
         * {@code cluster.json} is corrupt.
         */
        DATA,
        /** Deletes the whole directory, so that the cluster no longer exists. */
        EVERYTHING
    }

    private final Path folder;
    private final ClusterFiles files;

    /** Creates a handle for the directory, which need not contain a cluster. */
    public KnownCluster(Path folder) {
        this.folder = folder;
        this.files = new ClusterFiles(folder);
    }

    public String name() {
        return String.valueOf(folder.getFileName());
    }

    public Path folder() {
        return folder;
    }

    public boolean exists() {
        return files.exists();
    }

    /**
     * Reads the current state of the cluster and its members.
     *
     * @throws ClusterException if the cluster does not exist or its file is corrupt
     */
    public ClusterStatus readStatus() throws ClusterException {
        return readStatus(Set.of());
    }

    /**
     * Reads the state without asking the system whether the given members are paused, which takes a process on macOS.
     *
     * @param responding the members that have responded to the caller's latest poll
     */
    public ClusterStatus readStatus(Set<String> responding) throws ClusterException {
        ClusterStatus status = observe(responding);
        boolean hasUnexplainedExit = status.members().stream()
                .anyMatch(member -> member.state() instanceof ProcessState.Failed failed
                        && failed.exitCode().isEmpty());
        // The exit may have been requested after the files were read. They have the request by now.
        return hasUnexplainedExit ? observe(responding) : status;
    }

    private ClusterStatus observe(Set<String> responding) throws ClusterException {
        ClusterRecord record = files.requireRecord();
        ClusterLayout layout = ClusterLayout.read(folder, record);
        ClusterStatus.Ownership ownership = ownership();
        ProcessTable runs = files.processTable();
        List<ClusterStatus.ObservedMember> members = new ArrayList<>();
        for (MemberLayout member : layout.members()) {
            Optional<ProcessTable.Run> latest = runs.run(member.name());
            Optional<IssuedCommand> fault = latest.flatMap(run ->
                    new FaultFile(folder, member.name()).read(run.process().pid()));
            boolean mayBePaused = !responding.contains(member.name())
                    || fault.filter(issued -> issued.command() instanceof ClusterCommand.Pause)
                            .isPresent();
            ProcessState state = latest.map(run -> state(member, run, ownership, mayBePaused))
                    .orElseGet(ProcessState.Stopped::new);
            if (state instanceof ProcessState.Failed failed) {
                state = new MemberExit(member).explain(failed);
            }
            members.add(new ClusterStatus.ObservedMember(member, state, fault));
        }
        return new ClusterStatus(layout, ownership, ownerPid(ownership), members);
    }

    /** Combines the record of the member's last process with what the operating system reports now. */
    private static ProcessState state(
            MemberLayout member, ProcessTable.Run run, ClusterStatus.Ownership ownership, boolean mayBePaused) {
        if (run.process().find().isPresent()) {
            long pid = run.process().pid();
            if (mayBePaused && Signals.isPaused(pid)) {
                return new ProcessState.Paused(pid);
            }
            if (ownership != ClusterStatus.Ownership.OWNED) {
                return new ProcessState.Running(pid);
            }
            if (run.exit().isPresent()) {
                return new ProcessState.Stopping(pid);
            }
            return run.isStarting() ? new ProcessState.Starting(pid) : new ProcessState.Running(pid);
        }
        if (run.exit().isPresent()) {
            return run.exit().get().state();
        }
        // The process is gone, but no exit was recorded. If the cluster has an owner or is detached, the process should
        // still be running, so it must have crashed. Otherwise it stopped when its owner exited.
        return switch (ownership) {
            case OWNED, DETACHED ->
                new ProcessState.Failed(OptionalInt.empty(), new NodeLog(member.logFile()).lastLines());
            case NONE -> new ProcessState.Stopped();
        };
    }

    /**
     * Sends a command to the cluster's owner. If the cluster is detached, takes ownership temporarily and executes the
     * command in this process. Threads and processes may call this concurrently.
     *
     * @return a description of the result for the user
     * @throws ClusterException if the command fails or the cluster is not running
     */
    public String execute(ClusterCommand command, NodeRuntime runtime) throws ClusterException, InterruptedException {
        try (MemberAdmins admins = new MemberAdmins()) {
            return execute(command, runtime, admins);
        }
    }

    String execute(ClusterCommand command, NodeRuntime runtime, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        long endNanos = System.nanoTime() + OwnerLock.HANDOVER_TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt(command, runtime, admins);
            } catch (ClusterInUseException | OwnerLeavingException e) {
                // The owner is changing, and the command was not executed.
                if (System.nanoTime() - endNanos > 0) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private String attempt(ClusterCommand command, NodeRuntime runtime, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        Optional<OwnerLink> owner = OwnerLink.find(files);
        if (command instanceof ClusterCommand.Admin admin && owner.isEmpty()) {
            return executeHere(admin, admins);
        }
        Optional<String> response = owner.isPresent() ? send(owner.get(), command) : Optional.empty();
        if (response.isPresent()) {
            if (command instanceof ClusterCommand.Down) {
                awaitRelease();
            }
            return response.get();
        }
        if (command instanceof ClusterCommand.Down
                && (files.isDetached() || readStatus().isRunning())) {
            return stopWithoutOwner();
        }
        if (!files.isDetached()) {
            throw new NotRunningException(name());
        }
        return takeOver(command, runtime);
    }

    private Optional<String> send(OwnerLink owner, ClusterCommand command) throws ClusterException {
        try {
            return owner.send(command);
        } catch (ClusterException e) {
            // A closing owner withdraws its port file, and then resets the connections that it has not accepted.
            boolean isPublished = OwnerLink.read(files.commandPortFile())
                    .map(OwnerLink::secret)
                    .equals(Optional.of(owner.secret()));
            if (e.getCause() instanceof SocketException && !isPublished) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Executes a command without an owner, which would only report it. */
    String executeHere(ClusterCommand.Admin command, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        return new AdminCommands(requireRunning(), admins, _ -> {}).execute(command);
    }

    /**
     * Makes this process the cluster's owner while it executes the command. If no member is running, only a start
     * command is allowed.
     */
    private String takeOver(ClusterCommand command, NodeRuntime runtime) throws ClusterException, InterruptedException {
        Set<String> starting = Set.of();
        if (command instanceof ClusterCommand.Start(var members)) {
            starting = Set.copyOf(members);
        } else {
            var _ = requireRunning();
        }
        try (LocalCluster cluster = LocalCluster.takeOver(folder, starting, runtime)) {
            if (!cluster.isDetached()) {
                // Another process has stopped the cluster in the meantime.
                throw new NotRunningException(name());
            }
            return cluster.commandReceiver().executeCommand(command);
        }
    }

    private ClusterStatus requireRunning() throws ClusterException {
        ClusterStatus status = readStatus();
        status.requireRunning();
        return status;
    }

    /**
     * Saves the data of a running cluster to a file from which a new cluster can be bootstrapped.
     *
     * @param target replaced atomically
     * @throws ClusterException if no member has all committed data, or the file cannot be written
     */
    public void save(Path target) throws ClusterException, InterruptedException {
        SavedCluster saved = snapshot();
        saved.checkSaveFile();
        saved.copyTo(target);
    }

    private SavedCluster snapshot() throws ClusterException, InterruptedException {
        ClusterStatus cluster = readStatus();
        if (!cluster.quorum().hasMajority()) {
            throw new ClusterException(cluster.quorum().message());
        }
        ClusterException problem = new NotRunningException(name());
        for (MemberLayout member : cluster.awake()) {
            try {
                return MemberAdmin.forSnapshot(member).snapshot();
            } catch (ClusterException e) {
                problem = e;
            }
        }
        throw problem;
    }

    /** Returns root's stored login, after trying it in these APIs if the cluster has a quorum. Updates curl's copy of it, and the {@link AuthRecord}. */
    public RootLogin login(ClusterStatus observed, ApiVersion... apis) throws IOException, InterruptedException {
        return StoredPassword.login(new AuthRecord(folder).reconcile(observed), apis);
    }

    /**
     * Takes note of a root login that the cluster has accepted. A different stored password is replaced if {@code stores}
     * is set, and erased otherwise.
     *
     * @return the login, with its file if it is stored
     */
    public Credentials updateLogin(Credentials root, boolean stores) throws ClusterException, InterruptedException {
        ClusterStatus status = readStatus();
        try {
            Credentials login = StoredPassword.update(status.layout().access(), root, stores);
            var _ = new AuthRecord(folder).reconcile(status);
            return login;
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /** Reads the quota and alarms from the first member that responds in time, and checks whether the disk is full. */
    public StorageStatus storage(ClusterStatus observed) throws InterruptedException {
        boolean isDiskFull = StorageStatus.isOnFullDisk(folder);
        for (MemberLayout member : observed.awake()) {
            Optional<SpaceQuota> quota =
                    new MemberAdmin(member, observed.layout().access().reportLimits()).quota();
            if (quota.isPresent()) {
                return new StorageStatus(name(), quota, isDiskFull);
            }
        }
        return new StorageStatus(name(), Optional.empty(), isDiskFull);
    }

    /**
     * Stores the members' heap size, flags, ports and client address for the next start of a stopped cluster.
     *
     * @param memory empty for the default
     * @param firstPort the first member's preferred client port, which changes no port; its temporary one, which it then
     *     keeps; or the port of a {@link ClusterMove}
     * @param access the requested {@code --listen} and {@code --auth}; without an address, both stay as they are
     * @throws ClusterException if the cluster does not exist, is running, a flag is invalid, or its file cannot be written
     */
    public void configure(Optional<MemberMemory> memory, List<String> flags, int firstPort, ClusterSpec access)
            throws ClusterException, InterruptedException {
        var _ = ExtraFlags.check(flags);
        try (FileChannel _ = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, name());
            ClusterRecord record = files.recordWithRemovedLast();
            // The new address is stored last, so that a rejected port neither exposes the cluster nor resets its auth.
            ClusterSpec interim = access.listen().isPresent() ? ClusterSpec.ANY.unshared() : ClusterSpec.ANY;
            ClusterRecord changed = record.with(
                    record.settings().withMemory(memory).changedBy(interim.withMemberFlags(Optional.of(flags))));
            ClusterRecord.Entry first = changed.members().getFirst();
            if (first.preferredClientPort() == firstPort) {
                files.save(changed);
            } else if (first.ports().clientPort() == firstPort) {
                files.save(changed.with(first.preferringCurrentPort()));
            } else {
                ClusterMove.save(files, changed, firstPort);
            }
            if (access.listen().isPresent()) {
                storeAccess(access);
            }
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /** Like {@link #configure}, for only the client address and auth. */
    public void configureAccess(ClusterSpec access) throws ClusterException, InterruptedException {
        var _ = readStatus();
        try (FileChannel _ = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, name());
            storeAccess(access);
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    private void storeAccess(ClusterSpec access) throws IOException, ClusterException {
        // A member of a crashed, detached cluster could be started alone, which would skip the setup of auth.
        files.clearDetached();
        ClusterRecord saved =
                ClusterOpening.changeSettings(files, files.record().orElseThrow(), access);
        new ClusterSecrets(ClusterLayout.of(folder, saved).access()).prepare(Instant.now());
    }

    /**
     * Deletes the cluster's data, if any.
     *
     * @throws ClusterInUseException if the cluster has an owner that is not idle
     * @throws ClusterException if the cluster is running, or a file cannot be deleted
     */
    public void wipe(Extent extent) throws ClusterException, InterruptedException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (FileChannel own = OwnerLock.acquire(files)) {
            Orphans.requireStopped(files, name());
            if (extent == Extent.DATA && files.isReadable()) {
                ClusterRecord stored = files.record().orElseThrow();
                ClusterRecord current = stored.withoutRemoved(folder);
                new DataReplacement(files).clear();
                if (!current.equals(stored)) {
                    files.save(current);
                }
                return;
            }
            for (Path child : DataReplacement.children(folder)) {
                if (!child.equals(files.lock())) {
                    Folders.delete(child);
                }
            }
            deleteFolder(own);
        } catch (IOException e) {
            throw new ClusterException("cannot delete " + ClusterException.reason(e), e);
        }
    }

    /**
     * Deletes the cluster's lock file and directory. Holds the lock on the parent directory, so that no other process
     * can take ownership during the deletion. A process that opens the directory afterwards creates a new cluster.
     */
    private void deleteFolder(FileChannel own) throws IOException, ClusterException, InterruptedException {
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            own.close();
            Files.deleteIfExists(files.lock());
            Files.deleteIfExists(folder);
        }
    }

    /** Collects the ports of the other clusters in the same home. */
    public OtherClusterPorts portsOfOtherClusters() throws IOException {
        return files.portsOfOtherClusters();
    }

    /**
     * Returns the addresses that may be given to clients: all but those that another program has. That of a stopped member
     * stays while its port is free, because failover tests need it. Probes only the ports of members without a process.
     */
    public ClusterAddresses addresses(ClusterStatus observed) {
        return ClusterAddresses.probe(observed);
    }

    /** Whether a member that has a process is at this address. Sends nothing. */
    public boolean runsAt(Endpoint address) {
        if (files.ports().stream().noneMatch(ports -> ports.clientPort() == address.port())) {
            return false;
        }
        try {
            return readStatus().members().stream()
                    .filter(observed -> observed.state().processId().isPresent())
                    .map(ClusterStatus.ObservedMember::member)
                    .flatMap(member -> Stream.of(member.endpoint(), new Endpoint(member.advertisedClientUrl())))
                    .anyMatch(own -> Hosts.isSame(own, address));
        } catch (ClusterException _) {
            return false;
        }
    }

    /** Returns the endpoints of {@link #addresses}, or an empty list if the cluster record is missing or corrupt. */
    public List<Endpoint> endpoints() {
        try {
            return addresses(readStatus()).endpoints();
        } catch (ClusterException _) {
            return List.of();
        }
    }

    /** Returns the stored address of {@code --listen}; empty also if the cluster does not exist or cannot be read. */
    public Optional<ListenAddress> listenAddress() {
        try {
            return exists() ? readStatus().layout().settings().listen() : Optional.empty();
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    /** Whether the data began with a backup's history. A backup that is restored after a reset loses it. */
    public boolean hasBackupHistory() {
        return Files.exists(files.backupHistoryMarker());
    }

    /** Returns the setting "Keep running when the app quits"; empty if it was never set, or cannot be read. */
    public Optional<Boolean> keepsRunning() {
        try {
            return switch (Files.readString(files.keepRunningFile()).strip()) {
                case "true" -> Optional.of(true);
                case "false" -> Optional.of(false);
                default -> Optional.empty();
            };
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Stores {@link #keepsRunning}. Only the app acts on it, and the members are not affected. */
    public void setKeepsRunning(boolean keepsRunning) throws ClusterException {
        try {
            AtomicFile.write(files.keepRunningFile(), keepsRunning + "\n");
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /**
     * Returns the members that are not at their preferred client port, if another program still has that port. Probes
     * those ports, so it is too slow for polling. Empty if the cluster cannot be read.
     */
    public List<ClusterEvent.PortShifted> movedPorts() {
        try {
            List<ClusterEvent.PortShifted> moved = new ArrayList<>();
            Optional<ClusterRecord> record = files.record();
            if (record.isEmpty()) {
                return List.of();
            }
            PortProbe probe = PortProbe.of(record.get().settings());
            for (ClusterRecord.Entry member : record.get().members()) {
                int wanted = member.preferredClientPort();
                if (member.isPortShifted() && !probe.isFree(wanted)) {
                    moved.add(new ClusterEvent.PortShifted(
                            member.name(),
                            ClusterEvent.PortUse.CLIENT,
                            wanted,
                            member.ports().clientPort(),
                            probe.holder(wanted)));
                }
            }
            return List.copyOf(moved);
        } catch (ClusterException _) {
            return List.of();
        }
    }

    /** Returns the total size of the cluster's files. Files created or deleted during the scan may be missed. */
    public long sizeBytes() {
        return Folders.sizeBytes(folder);
    }

    private ClusterStatus.Ownership ownership() {
        if (isOwnedHere() || OwnerLink.isOwned(files)) {
            return ClusterStatus.Ownership.OWNED;
        }
        return files.isDetached() ? ClusterStatus.Ownership.DETACHED : ClusterStatus.Ownership.NONE;
    }

    /** Spares an owner from connecting to its own port. The lock alone is also held to configure or wipe a cluster. */
    private boolean isOwnedHere() {
        return OwnerLockFile.isHeldHere(files)
                && Files.exists(files.commandPortFile())
                && files.ownerPid()
                        .equals(OptionalLong.of(ProcessHandle.current().pid()));
    }

    private OptionalLong ownerPid(ClusterStatus.Ownership ownership) {
        return switch (ownership) {
            case OWNED -> files.ownerPid();
            case DETACHED, NONE -> OptionalLong.empty();
        };
    }

    /**
     * Stops members that have no owner: they are either detached, or were paused when their owner exited. Also works
     * on a full disk.
     */
    private String stopWithoutOwner() throws ClusterException, InterruptedException {
        try (FileChannel _ = OwnerLock.tryAcquire(files)) {
            List<ProcessHandle> running = files.runningProcesses();
            files.clearDetached();
            running.forEach(member -> DetachedProcess.requestStop(member, files.detachedMarker()));
            Orphans.awaitExit(running);
            return running.isEmpty() ? NOTHING_RAN : CommandHandler.ALL_STOPPED;
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        }
    }

    /**
     * Waits briefly for the owner to release the cluster, so that the next command finds it unowned. A long-running
     * owner, such as the app, may not release it.
     */
    private void awaitRelease() throws InterruptedException {
        long end = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        while (OwnerLink.isOwned(files) && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
        }
    }
}
