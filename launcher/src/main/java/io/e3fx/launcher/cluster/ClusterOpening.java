package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Revisions;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.ports.PortPlan;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.Security;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of taking ownership of a cluster: the lock, the assigned ports and any running processes. Immutable.
 *
 * @param lock held until the channel is closed
 * @param cluster the updated cluster record
 * @param portShifts the events that report unavailable ports
 * @param runningProcesses the processes that a previous owner left running, by member name
 */
record ClusterOpening(
        ClusterFiles files,
        FileChannel lock,
        ClusterRecord cluster,
        List<ClusterEvent> portShifts,
        Map<String, ProcessHandle> runningProcesses) {

    private static final Duration PAUSE = Duration.ofMillis(100);

    ClusterOpening {
        portShifts = List.copyOf(portShifts);
        runningProcesses = Map.copyOf(runningProcesses);
    }

    /**
     * Takes ownership of the cluster, creating its directory if necessary, and assigns the ports of all members.
     *
     * @param spec the settings for a new cluster; an existing cluster must be compatible with them
     * @throws ClusterInUseException if the cluster already has an owner
     * @throws ClusterException if a port or the directory cannot be used
     */
    static ClusterOpening of(Path folder, ClusterSpec spec) throws ClusterException, InterruptedException {
        return of(folder, (files, lock) -> initialize(folder, files, lock, spec));
    }

    /** Like {@link #of}, but replaces the data of the stopped cluster. The old data stays until the new is on disk. */
    static ClusterOpening replacing(Path folder, ClusterSpec spec) throws ClusterException, InterruptedException {
        return of(folder, (files, lock) -> {
            Orphans.requireStopped(files, String.valueOf(folder.getFileName()));
            DataReplacement replacement = new DataReplacement(files);
            ClusterOpening opening;
            try {
                Optional<ClusterRecord> stored = files.isReadable() ? files.record() : Optional.empty();
                opening = bootstrap(
                        files, replacement.stage(), lock, stored.map(old -> old.withoutRemoved(folder)), spec);
            } catch (IOException | ClusterException | InterruptedException e) {
                replacement.finish();
                throw e;
            }
            replacement.commit();
            return opening;
        });
    }

    private static ClusterOpening of(Path folder, Initializer initializer)
            throws ClusterException, InterruptedException {
        ClusterOpening opening = locked(folder, OwnerLock::acquire, initializer);
        try {
            new ClusterSetup(folder)
                    .prepare(ClusterLayout.of(folder, opening.cluster()).access());
            return opening;
        } catch (IOException e) {
            opening.release();
            throw ClusterException.unusable(folder, e);
        }
    }

    /**
     * Takes ownership of a detached cluster and adopts its running members.
     *
     * @param starting the members about to be started; only their ports are assigned
     * @throws ClusterException as for {@link #of}, or if the cluster does not exist
     */
    static ClusterOpening takeOver(Path folder, Set<String> starting) throws ClusterException, InterruptedException {
        return locked(folder, OwnerLock::tryAcquire, (files, lock) -> {
            ClusterRecord stored = files.requireRecord();
            return reopen(files, lock, stored, starting);
        });
    }

    /** The initialization that a new owner performs after acquiring the lock. */
    @FunctionalInterface
    private interface Initializer {
        ClusterOpening initialize(ClusterFiles files, FileChannel lock)
                throws IOException, ClusterException, InterruptedException;
    }

    @FunctionalInterface
    private interface Locker {
        FileChannel lock(ClusterFiles files) throws IOException, ClusterException, InterruptedException;
    }

    private static ClusterOpening locked(Path folder, Locker locker, Initializer initializer)
            throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(folder);
        Optional<FileChannel> held = Optional.empty();
        try {
            FileChannel lock = locker.lock(files);
            held = Optional.of(lock);
            ClusterOpening opening = initializer.initialize(files, lock);
            secrets(folder, opening.cluster()).prepare(Instant.now());
            held = Optional.empty();
            return opening;
        } catch (IOException e) {
            throw ClusterException.unusable(folder, e);
        } finally {
            held.ifPresent(ClusterOpening::closeQuietly);
        }
    }

    private static ClusterSecrets secrets(Path folder, ClusterRecord cluster) {
        return new ClusterSecrets(ClusterLayout.of(folder, cluster).access());
    }

    /** Lets another process become the owner. */
    void release() {
        closeQuietly(lock);
    }

    private static ClusterOpening initialize(Path folder, ClusterFiles files, FileChannel lock, ClusterSpec spec)
            throws IOException, ClusterException, InterruptedException {
        Optional<ClusterRecord> stored = files.record();
        if (stored.isPresent()) {
            Seeding.requireFinishable(files, spec);
        }
        if (stored.isPresent() && (hasData(folder, stored.get()) || Files.exists(files.initialSnapshot()))) {
            requireCompatible(folder, stored.get(), spec);
            MemberQuota.of(stored.get().settings().changedBy(spec)).requireKeepsData(new KnownCluster(folder));
            ClusterRecord cluster = changeSettings(files, stored.get(), spec);
            return reopen(
                    files, lock, cluster, cluster.withoutRemoved(folder).ports().keySet());
        }
        return bootstrap(files, files, lock, stored, spec);
    }

    /** Writes the record, snapshot, revisions and seed marker of a new cluster to {@code target}. */
    private static ClusterOpening bootstrap(
            ClusterFiles files, ClusterFiles target, FileChannel lock, Optional<ClusterRecord> stored, ClusterSpec spec)
            throws IOException, ClusterException, InterruptedException {
        ClusterRecord wanted = spec.initialRecord(stored);
        ClusterSettings settings =
                stored.map(ClusterRecord::settings).orElse(ClusterSettings.NONE).changedBy(spec);
        Revisions revisions = InitialRevisions.afterReset(files);
        if (spec.snapshot().isPresent()) {
            settings = MemberQuota.fitting(
                    spec.snapshot().get(),
                    spec.snapshot().get().dataBytes(),
                    settings,
                    wanted.members().size(),
                    revisions);
        }
        // Hold the lock until the ports are saved, so that no other process selects the same ports.
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            PortPlan plan =
                    PortPlan.bootstrapping(wanted.ports(), files.portsOfOtherClusters(), PortProbe.of(settings));
            ClusterRecord cluster = plan.applyTo(wanted).with(settings.withNewToken());
            Seeding.begin(target, spec);
            Files.deleteIfExists(secrets(target.folder(), cluster).authMarker());
            Files.deleteIfExists(target.initialSnapshot());
            Files.deleteIfExists(target.backupHistoryMarker());
            if (spec.snapshot().isPresent()) {
                spec.snapshot().get().copyTo(target.initialSnapshot());
                if (revisions.equals(Revisions.NONE)) {
                    AtomicFile.write(
                            target.backupHistoryMarker(),
                            "While this file exists, the members compact their history only near the quota.\n");
                }
            }
            InitialRevisions.save(revisions, target);
            target.save(cluster);
            return new ClusterOpening(files, lock, cluster, plan.shifts(), Map.of());
        }
    }

    /** Stores the requested settings of an existing cluster, which the caller owns, and returns its new record. */
    static ClusterRecord changeSettings(ClusterFiles files, ClusterRecord stored, ClusterSpec spec)
            throws IOException, ClusterException {
        ClusterRecord cluster = stored.with(stored.settings().changedBy(spec));
        requireListenChangeable(files, stored, cluster);
        Security before = stored.settings().security();
        boolean changesListen =
                !cluster.settings().listen().equals(stored.settings().listen());
        if (spec.security().auth() && (!before.auth() || changesListen)) {
            // Without the marker, starting members reject clients until auth is enabled.
            Files.deleteIfExists(secrets(files.folder(), cluster).authMarker());
        }
        if (!cluster.equals(stored)) {
            files.save(cluster);
        }
        return cluster;
    }

    private static ClusterOpening reopen(
            ClusterFiles files, FileChannel lock, ClusterRecord stored, Set<String> starting)
            throws IOException, ClusterException, InterruptedException {
        Map<String, ProcessHandle> runningProcesses = findProcesses(stored, files.processTable());
        if (!files.isDetached()) {
            Orphans.awaitExit(runningProcesses.values());
            runningProcesses = Map.of();
        }
        Set<String> toCheck = new LinkedHashSet<>(starting);
        toCheck.retainAll(stored.ports().keySet());
        toCheck.removeAll(runningProcesses.keySet());
        if (files.hasOwner()) {
            awaitPorts(stored, toCheck);
        }
        // A lost listen address must not prevent commands that start no member, such as 'down'.
        PortProbe probe = toCheck.isEmpty() ? PortProbe.ofLoopback() : PortProbe.of(stored.settings());
        if (!PortPlan.mayMove(stored, toCheck, probe)) {
            return new ClusterOpening(files, lock, stored, List.of(), runningProcesses);
        }
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            PortPlan plan = PortPlan.restarting(stored, toCheck, files.portsOfOtherClusters(), probe);
            ClusterRecord cluster = plan.applyTo(stored);
            // Record the ports while holding the lock, so that other commands see them as taken.
            files.save(cluster);
            return new ClusterOpening(files, lock, cluster, plan.shifts(), runningProcesses);
        }
    }

    /** Rejects a change that running members would not follow, because the stored address says who can reach them. */
    private static void requireListenChangeable(ClusterFiles files, ClusterRecord stored, ClusterRecord next)
            throws ClusterException {
        if (!next.settings().listen().equals(stored.settings().listen())
                && files.isDetached()
                && !files.runningProcesses().isEmpty()) {
            throw new ClusterException("this cluster is running: stop it with '"
                    + ClusterName.commandLine(
                            "down", String.valueOf(files.folder().getFileName()))
                    + "' before you change --listen");
        }
    }

    static void requireCompatible(Path folder, ClusterRecord stored, ClusterSpec spec) throws ClusterException {
        if (spec.snapshot().isPresent()) {
            throw new ClusterException("this cluster already exists: start it with its own data with '"
                    + ClusterName.commandLine("up", String.valueOf(folder.getFileName()))
                    + "', restore the file under another name, or recreate this"
                    + " cluster with --fresh, which deletes its data");
        }
        int members = stored.withoutRemoved(folder).members().size();
        if (spec.members().isPresent() && spec.members().getAsInt() != members) {
            throw new ClusterException("this cluster already exists with " + members
                    + (members == 1 ? " member" : " members")
                    + ": start it without a member count, and then use 'e3fx "
                    + (spec.members().getAsInt() > members ? "add" : "remove")
                    + "', or recreate it with --fresh, which deletes its data");
        }
        Optional<String> option = stored.settings().security().missingOption(spec.security());
        if (option.isPresent()) {
            throw new ClusterException(
                    "this cluster already exists without " + option.get()
                            + ": copy it with 'save' and 'up NAME --from', or recreate it with --fresh, which deletes its data");
        }
        if (!spec.matchesBasePort(stored)) {
            throw new ClusterException(
                    "this cluster already exists with different ports: start it without a base port, or"
                            + " move it with --move-to, which keeps its data");
        }
    }

    private static Map<String, ProcessHandle> findProcesses(ClusterRecord stored, ProcessTable runs) {
        Map<String, ProcessHandle> runningProcesses = new LinkedHashMap<>();
        for (ClusterRecord.Entry member : stored.members()) {
            runs.run(member.name())
                    .flatMap(run -> run.process().find())
                    .ifPresent(process -> runningProcesses.put(member.name(), process));
        }
        return runningProcesses;
    }

    /**
     * Waits until the members' ports are free. If the previous owner was just killed, its members may still be exiting.
     */
    private static void awaitPorts(ClusterRecord cluster, Set<String> members) throws InterruptedException {
        PortProbe probe = PortProbe.ofLoopback();
        long end = System.nanoTime() + Orphans.DEADLINE.toNanos();
        while (PortPlan.isAnyBusy(cluster.ports(), members, probe) && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
        }
    }

    private static boolean hasData(Path folder, ClusterRecord cluster) {
        return ClusterLayout.of(folder, cluster).members().stream()
                .anyMatch(member -> Files.exists(member.dataDirectory()));
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // A failure to close loses nothing, because no data was written through the channel.
        }
    }
}
