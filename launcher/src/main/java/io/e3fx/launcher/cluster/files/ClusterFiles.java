package io.e3fx.launcher.cluster.files;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The launcher's files in a cluster's directory. Each is written atomically.
 * <ul>
 * <li>{@code cluster.json}: the members' names and ports; stored twice, because the cluster is unusable without it
 * <li>{@code processes.json}: each member's most recent process
 * <li>{@code stay}: exists while the cluster is detached, that is, while the members outlive their owner
 * <li>{@code keep-running}: {@code true} or {@code false}, the app's setting whether the cluster outlives it
 * <li>{@code last-snapshot}: the path of the snapshot that was saved last
 * <li>{@code size-at-stop}: the bytes of the quota that were in use when 1.10.0 stopped the members, until one starts
 * <li>{@code MEMBER.fault}: the last fault command for that member
 * <li>{@code fault-counts}: written by the members, which share the counts of injected faults through it
 * <li>{@code stop-PID}: asks that member to stop; only on Windows
 * <li>{@code owner}: the PID of the owner process, and the client URLs
 * <li>{@code orders}: the port on which the owner accepts commands, and their secret; readable only by the user
 * <li>{@code control}: the same for the process that serves the control API of a detached cluster
 * <li>{@code initial.snap}: the snapshot from which the initial members bootstrap; deleted once all have started
 * <li>{@code initial-revisions}: the revision and the v2 index at which they bootstrap after a reset
 * <li>{@code backup-history}: exists if the data began with the history of a backup; a reset deletes it
 * <li>{@code fresh}, {@code fresh.tmp}, {@code fresh.cleared}: the new files of a reset that is in progress
 * <li>{@code seeding}: exists until all keys of the seed file have been written
 * <li>{@code seed}: the digest of the seed, once it has been imported
 * <li>{@code setup}: exists until seed and auth are in place; holds the token with which the owner reaches the members
 * <li>{@code secrets}, {@code auth-enabled}: see {@link ClusterSecrets}
 * <li>{@code lock}: locked by the process that owns the cluster
 * <li>{@code record-lock}: locked while the record of a running cluster is updated
 * </ul>
 */
public final class ClusterFiles {

    /** The third line of the owner file, if the owner is the app. */
    private static final String APP_LINE = "app\n";

    /** A process can hold a file lock only once, so its threads take turns. */
    private static final Object RECORD_UPDATES = new Object();

    private final Path folder;
    private final Path state;
    private final Path stateBackup;
    private final Path processes;
    private final Path owner;

    public ClusterFiles(Path folder) {
        this.folder = folder;
        this.state = folder.resolve("cluster.json");
        this.stateBackup = folder.resolve("cluster.json.copy");
        this.processes = folder.resolve("processes.json");
        this.owner = folder.resolve("owner");
    }

    public Path folder() {
        return folder;
    }

    /** Returns the parent directory, which contains all clusters. */
    public Path clustersFolder() {
        return OtherClusterPorts.clustersFolder(folder);
    }

    public Path lock() {
        return folder.resolve("lock");
    }

    public Path detachedMarker() {
        return folder.resolve("stay");
    }

    public Path seedingMarker() {
        return folder.resolve("seeding");
    }

    public Path seedDigest() {
        return folder.resolve("seed");
    }

    public Path lastSnapshotFile() {
        return folder.resolve("last-snapshot");
    }

    public Path sizeAtStopFile() {
        return folder.resolve("size-at-stop");
    }

    public Path keepRunningFile() {
        return folder.resolve("keep-running");
    }

    public Path setupFile() {
        return folder.resolve("setup");
    }

    public Path initialSnapshot() {
        return folder.resolve("initial.snap");
    }

    public Path initialRevisionsFile() {
        return folder.resolve("initial-revisions");
    }

    public Path backupHistoryMarker() {
        return folder.resolve("backup-history");
    }

    public Path commandPortFile() {
        return folder.resolve("orders");
    }

    public Path relayPortFile() {
        return folder.resolve("control");
    }

    /** Returns whether the cluster record exists, even if it is corrupt. */
    public boolean exists() {
        return Files.exists(state) || Files.exists(stateBackup);
    }

    /** Whether this process can read the cluster's state, or can see that the cluster was deleted from its home. */
    public boolean isAccessible() {
        Path clusters = folder.getParent();
        boolean seesHome = clusters != null && Files.isDirectory(clusters);
        return seesHome
                && Stream.of(state, processes).allMatch(file -> Files.isReadable(file) || Files.notExists(file));
    }

    /** Returns the files that are kept when the data is deleted: the cluster record, secrets and settings. */
    public Set<Path> configuration() {
        return Set.of(state, stateBackup, folder.resolve(LocalAccess.SECRETS), keepRunningFile(), lastSnapshotFile());
    }

    /**
     * Reads the cluster record.
     *
     * @return empty if the cluster was never created
     * @throws ClusterException if the record exists but neither copy is readable
     */
    public Optional<ClusterRecord> record() throws ClusterException {
        if (!exists()) {
            return Optional.empty();
        }
        for (Path file : List.of(state, stateBackup)) {
            try {
                return Optional.of(ClusterRecordCodec.parse(Files.readString(file)));
            } catch (IOException | IllegalArgumentException _) {
                // This copy of the cluster record is corrupt or missing. Try the next copy, if there is one.
            }
        }
        throw new ClusterException(
                "the cluster file " + state + " is corrupt: restore the members' ports in it, or delete the directory "
                        + state.getParent() + " with all its data");
    }

    /** Like {@link #record()}, but fails if the cluster does not exist. */
    public ClusterRecord requireRecord() throws ClusterException {
        return record().orElseThrow(() -> new ClusterException("the cluster does not exist"));
    }

    public void save(ClusterRecord cluster) throws IOException {
        String text = ClusterRecordCodec.render(cluster);
        AtomicFile.write(stateBackup, text);
        AtomicFile.write(state, text);
    }

    /** Changes whether the record has auth, and returns it. Only this may be changed by a process that is not the owner. */
    public ClusterRecord saveAuth(boolean auth) throws IOException, ClusterException {
        return update(stored -> stored.with(stored.settings().withAuth(auth)));
    }

    /** Stores the owner's copy of the record without undoing a {@link #saveAuth}, and returns the result. */
    public ClusterRecord saveKeepingAuth(ClusterRecord next) throws IOException, ClusterException {
        return update(stored ->
                next.with(next.settings().withAuth(stored.settings().security().auth())));
    }

    private ClusterRecord update(UnaryOperator<ClusterRecord> change) throws IOException, ClusterException {
        synchronized (RECORD_UPDATES) {
            try (FileChannel channel = FileChannel.open(
                            folder.resolve("record-lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = channel.lock()) {
                ClusterRecord next = change.apply(requireRecord());
                save(next);
                return next;
            }
        }
    }

    /** Reads the process table. It only serves to find processes, so a missing or corrupt file counts as empty. */
    public ProcessTable processTable() {
        try {
            return ProcessTable.parse(Files.readString(processes));
        } catch (IOException | IllegalArgumentException _) {
            return ProcessTable.EMPTY;
        }
    }

    /** Returns the recorded member processes that are still alive. */
    public List<ProcessHandle> runningProcesses() {
        return processTable().runs().values().stream()
                .flatMap(run -> run.process().find().stream())
                .toList();
    }

    public void saveProcessTable(ProcessTable runs) throws IOException {
        AtomicFile.write(processes, runs.render());
    }

    /** Returns whether the cluster is detached, so that the members outlive their owner. */
    public boolean isDetached() {
        return Files.exists(detachedMarker());
    }

    public void markDetached() throws IOException {
        AtomicFile.write(
                detachedMarker(),
                "While this file exists, the members keep running after their owner process exits.\n");
    }

    public void clearDetached() throws IOException {
        Files.deleteIfExists(detachedMarker());
    }

    /** Records this process as the owner, for other processes that find the cluster locked. */
    public void saveOwner(List<Endpoint> endpoints) throws IOException {
        String urls = Endpoint.formatList(endpoints);
        long pid = ProcessHandle.current().pid();
        boolean isApp = isOwnerApp() && ownerPid().equals(OptionalLong.of(pid));
        AtomicFile.write(owner, pid + "\n" + urls + "\n" + (isApp ? APP_LINE : ""));
    }

    /** Records that the owner, which must be this process, is the app. */
    public void markOwnerAsApp() throws IOException {
        AtomicFile.write(owner, Files.readString(owner) + APP_LINE);
    }

    /** Returns whether the recorded owner is the app. It may have been killed since. */
    public boolean isOwnerApp() {
        try {
            return Files.readString(owner).endsWith(APP_LINE);
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns whether an owner is recorded. It may have been killed since. */
    public boolean hasOwner() {
        return Files.exists(owner);
    }

    /** Returns the PID in the cluster's owner file. That process may no longer be running. */
    public OptionalLong ownerPid() {
        try {
            return OptionalLong.of(Long.parseLong(Files.readAllLines(owner).getFirst()));
        } catch (IOException | NumberFormatException | NoSuchElementException _) {
            return OptionalLong.empty();
        }
    }

    public void removeOwner() throws IOException {
        Files.deleteIfExists(owner);
    }

    /** Returns the exception to throw if another process owns the cluster. */
    public ClusterInUseException inUse() {
        try {
            List<String> lines = Files.readAllLines(owner);
            if (lines.size() >= 2) {
                // This throws if the line is incomplete.
                var _ = Endpoint.parseList(lines.get(1));
                return new ClusterInUseException(
                        ClusterRejection.of(ClusterRejection.Reason.IN_USE, lines.getFirst(), lines.get(1)));
            }
        } catch (IOException | IllegalArgumentException _) {
            // An owner that has just started has not written the file yet.
        }
        return new ClusterInUseException(ClusterRejection.of(ClusterRejection.Reason.BEING_STARTED));
    }

    /** Returns whether the cluster record exists and is not corrupt. */
    public boolean isReadable() {
        try {
            return record().isPresent();
        } catch (ClusterException _) {
            return false;
        }
    }

    /** Returns the members' ports, or an empty list if the cluster does not exist or its file is corrupt. */
    public List<MemberPorts> ports() {
        try {
            return record().stream()
                    .flatMap(cluster -> cluster.ports().values().stream())
                    .toList();
        } catch (ClusterException _) {
            return List.of();
        }
    }

    /**
     * Collects the ports of all other clusters. Reads each cluster's file once, and skips corrupt files.
     *
     * @throws IOException if the parent directory cannot be read
     */
    public OtherClusterPorts portsOfOtherClusters() throws IOException {
        Map<Integer, String> owners = new HashMap<>();
        for (Path other : clustersIn(clustersFolder())) {
            if (!other.equals(folder.toAbsolutePath())) {
                String name = String.valueOf(other.getFileName());
                for (MemberPorts ports : new ClusterFiles(other).ports()) {
                    owners.putIfAbsent(ports.clientPort(), name);
                    owners.putIfAbsent(ports.peerPort(), name);
                }
            }
        }
        return new OtherClusterPorts(owners);
    }

    /** Returns the directories of the clusters in the given directory, sorted by name. */
    public static List<Path> clustersIn(Path clusters) throws IOException {
        return Folders.children(clusters).stream()
                .filter(folder -> ClusterName.isValid(String.valueOf(folder.getFileName())))
                .filter(folder -> new ClusterFiles(folder).exists())
                .sorted(Comparator.comparing(folder -> String.valueOf(folder.getFileName())))
                .toList();
    }

    /** Like {@link #requireRecord}, but the first member is a current one, so that its port is the cluster's first. */
    public ClusterRecord recordWithRemovedLast() throws ClusterException {
        return requireRecord().withRemovedLast(folder);
    }
}
