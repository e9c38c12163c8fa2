package io.e3fx.launcher.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A cluster that has just got its owner: the lock, the ports, and the processes that were found. Immutable.
 *
 * @param files of its folder
 * @param lock held until it is closed
 * @param cluster the record from now on
 * @param shifts the events about ports that could not be had
 * @param found the members' processes that an earlier owner has left running, by name
 */
record ClusterOpening(
        ClusterFiles files,
        FileChannel lock,
        ClusterRecord cluster,
        List<ClusterEvent> shifts,
        Map<String, ProcessHandle> found) {

    /** How long members that lost their owner may take to end, and their ports to come free. */
    private static final Duration ORPHANS_DEADLINE = Duration.ofSeconds(6);

    private static final Duration PAUSE = Duration.ofMillis(100);

    ClusterOpening {
        shifts = List.copyOf(shifts);
        found = Map.copyOf(found);
    }

    /**
     * Becomes the owner of the cluster in this folder, making the folder if need be, and chooses the ports of all members.
     *
     * @param wish the settings of a new cluster; an existing one must have them
     * @throws ClusterInUseException when it has an owner
     * @throws ClusterException when a port or the folder cannot be used
     */
    static ClusterOpening of(Path folder, ClusterSpec wish) throws ClusterException, InterruptedException {
        return locked(folder, (files, lock) -> settle(folder, files, lock, wish));
    }

    /**
     * Becomes the owner of a cluster that is marked to stay, and takes over its running members.
     *
     * @param starting the members that are to be started if they do not run: only their ports are chosen
     * @throws ClusterException as with {@link #of}; also when there is no such cluster
     */
    static ClusterOpening takeOver(Path folder, Set<String> starting) throws ClusterException, InterruptedException {
        return locked(folder, (files, lock) -> {
            ClusterRecord remembered =
                    files.record().orElseThrow(() -> new ClusterException("the cluster does not exist"));
            return again(files, lock, remembered, starting);
        });
    }

    /** The first work of the new owner. */
    @FunctionalInterface
    private interface Settlement {
        ClusterOpening settle(ClusterFiles files, FileChannel lock)
                throws IOException, ClusterException, InterruptedException;
    }

    private static ClusterOpening locked(Path folder, Settlement settlement)
            throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(folder);
        Optional<FileChannel> held = Optional.empty();
        try {
            FileChannel lock = lock(files);
            held = Optional.of(lock);
            ClusterOpening opening = settlement.settle(files, lock);
            held = Optional.empty();
            return opening;
        } catch (IOException e) {
            throw unusable(folder, e);
        } finally {
            held.ifPresent(ClusterOpening::closeQuietly);
        }
    }

    /** Lets another process become the owner. */
    void release() {
        closeQuietly(lock);
    }

    private static ClusterOpening settle(Path folder, ClusterFiles files, FileChannel lock, ClusterSpec wish)
            throws IOException, ClusterException, InterruptedException {
        Optional<ClusterRecord> remembered = files.record();
        if (remembered.isPresent() && (hasData(folder, remembered.get()) || Files.exists(files.initialSnapshot()))) {
            refuseOther(remembered.get(), wish);
            ClusterRecord cluster =
                    remembered.get().with(remembered.get().settings().changedBy(wish));
            if (!cluster.equals(remembered.get())) {
                files.save(cluster);
            }
            return again(files, lock, cluster, cluster.ports().keySet());
        }
        ClusterRecord wanted = wish.founding(remembered);
        ClusterSettings settings = remembered
                .map(ClusterRecord::settings)
                .orElse(ClusterSettings.NONE)
                .changedBy(wish);
        if (wish.from().isPresent()) {
            settings = settings.withMemory(
                    wish.from().get().check(settings.memory(), wanted.members().size()));
        }
        // No other process may choose ports until these are recorded.
        try (ClustersLock _ = ClustersLock.take(files.clusters())) {
            PortPlan plan = PortPlan.founding(wanted.ports(), OtherClusterPorts.of(folder), PortProbe.ofLoopback());
            ClusterRecord cluster = wanted.withPorts(plan).with(settings.founding());
            Files.deleteIfExists(files.initialSnapshot());
            if (wish.from().isPresent()) {
                wish.from().get().copyTo(files.initialSnapshot());
            }
            files.save(cluster);
            return new ClusterOpening(files, lock, cluster, plan.shifts(), Map.of());
        }
    }

    private static ClusterOpening again(
            ClusterFiles files, FileChannel lock, ClusterRecord remembered, Set<String> starting)
            throws IOException, ClusterException, InterruptedException {
        Map<String, ProcessHandle> found = find(remembered, files.runs());
        if (!files.isMarkedToStay()) {
            awaitEnd(found.values());
            found = Map.of();
        }
        Set<String> looked = new LinkedHashSet<>(starting);
        looked.retainAll(remembered.ports().keySet());
        looked.removeAll(found.keySet());
        if (files.hasOwner()) {
            awaitPorts(remembered, looked);
        }
        if (looked.stream().map(remembered::entry).noneMatch(ClusterRecord.Entry::isDisplaced)
                && !PortPlan.isAnyBusy(remembered.ports(), looked, PortProbe.ofLoopback())) {
            return new ClusterOpening(files, lock, remembered, List.of(), found);
        }
        try (ClustersLock _ = ClustersLock.take(files.clusters())) {
            PortPlan plan = PortPlan.restarting(
                    remembered, looked, OtherClusterPorts.of(files.folder()), PortProbe.ofLoopback());
            ClusterRecord cluster = remembered.withPorts(plan);
            // From now on the ports are the cluster's, and other commands must find it there.
            files.save(cluster);
            return new ClusterOpening(files, lock, cluster, plan.shifts(), found);
        }
    }

    private static void refuseOther(ClusterRecord remembered, ClusterSpec wish) throws ClusterException {
        if (wish.from().isPresent()) {
            throw new ClusterException(
                    "this cluster already exists: restore the file under another name, or recreate this"
                            + " cluster with --fresh, which deletes its data");
        }
        int members = remembered.members().size();
        if (wish.members().isPresent() && wish.members().getAsInt() != members) {
            throw new ClusterException("this cluster already exists with " + members
                    + (members == 1 ? " member" : " members")
                    + ": start it without a member count, or recreate it with --fresh, which deletes its data");
        }
        if (!wish.isWhereWished(remembered)) {
            throw new ClusterException(
                    "this cluster already exists with different ports: start it without a base port, or"
                            + " recreate it with --fresh, which deletes its data");
        }
    }

    /**
     * Refuses when members run, after waiting for members that end because their owner has ended.
     *
     * @throws ClusterException with a line for the user
     */
    static void refuseRunning(ClusterFiles files, String name) throws ClusterException, InterruptedException {
        List<ProcessHandle> running = files.runningProcesses();
        if (files.isMarkedToStay() && !running.isEmpty()) {
            throw new ClusterException("cluster '" + name + "' is running: stop it with 'e3fx down " + name + "'");
        }
        awaitEnd(running);
    }

    static ClusterException unusable(Path folder, IOException e) {
        String remedy = DiskSpaceWait.namesFullDisk(reason(e)) ? "; free disk space and try again" : "";
        return new ClusterException(Refusal.of(Refusal.Reason.FOLDER, folder, reason(e) + remedy), e);
    }

    /** The text of an exception for people: its kind stands where its message is a path alone. */
    static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> denied.getFile() + ": permission denied";
            case FileAlreadyExistsException there -> there.getFile() + " is not a directory";
            case NoSuchFileException missing -> missing.getFile() + ": no such file or directory";
            case FileSystemException other when other.getReason() != null -> other.getFile() + ": " + other.getReason();
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        };
    }

    private static Map<String, ProcessHandle> find(ClusterRecord remembered, ProcessTable runs) {
        Map<String, ProcessHandle> found = new LinkedHashMap<>();
        for (ClusterRecord.Entry member : remembered.members()) {
            runs.run(member.name())
                    .flatMap(run -> run.process().find())
                    .ifPresent(process -> found.put(member.name(), process));
        }
        return found;
    }

    /** Waits for members that have lost their owner and end by themselves; kills a paused one, which cannot. */
    static void awaitEnd(Iterable<ProcessHandle> orphans) throws InterruptedException {
        long end = System.nanoTime() + ORPHANS_DEADLINE.toNanos();
        for (ProcessHandle orphan : orphans) {
            if (Signals.isPaused(orphan.pid())) {
                orphan.destroyForcibly();
            }
            try {
                orphan.onExit().get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                orphan.destroyForcibly();
                orphan.onExit().join();
            } catch (ExecutionException e) {
                throw new IllegalStateException("unexpected failure while waiting for a process to exit", e);
            }
        }
    }

    /** Waits for the ports of members whose owner was killed a moment ago, and which still hold them. */
    private static void awaitPorts(ClusterRecord cluster, Set<String> members) throws InterruptedException {
        PortProbe probe = PortProbe.ofLoopback();
        long end = System.nanoTime() + ORPHANS_DEADLINE.toNanos();
        while (PortPlan.isAnyBusy(cluster.ports(), members, probe) && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
        }
    }

    private static boolean hasData(Path folder, ClusterRecord cluster) {
        return ClusterLayout.of(folder, cluster).members().stream()
                .anyMatch(member -> Files.exists(member.dataDirectory()));
    }

    /**
     * Becomes the owner, until the channel is closed; makes the folder if need be.
     *
     * @throws ClusterInUseException when there is an owner
     */
    static FileChannel lock(ClusterFiles files) throws IOException, ClusterException, InterruptedException {
        // First, without opening the file: a process that closes it anywhere loses its lock.
        if (OwnerLink.isOwned(files)) {
            throw files.inUse();
        }
        // No process may delete the folder meanwhile: a lock in a deleted file keeps nobody out.
        try (ClustersLock _ = ClustersLock.take(files.clusters())) {
            Files.createDirectories(files.folder());
            return lockFile(files);
        }
    }

    private static FileChannel lockFile(ClusterFiles files) throws IOException, ClusterException {
        FileChannel channel = FileChannel.open(files.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel;
            }
        } catch (OverlappingFileLockException _) {
            // Another object in this process owns the cluster.
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        channel.close();
        throw files.inUse();
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // No data was written through the channel.
        }
    }
}
