package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The launcher's own files in a cluster's folder. Each is written wholly or not at all.
 *
 * <ul>
 *   <li>{@code cluster.json}: the members' names and ports; kept twice, since without it nothing of the cluster is found
 *   <li>{@code processes.json}: each member's last process
 *   <li>{@code stay}: exists while the members are to outlive their owner
 *   <li>{@code owner}: the process that runs the cluster now, and the client URLs
 *   <li>{@code orders}: where that process takes orders, and the secret that they must carry; for the user alone
 *   <li>{@code initial.snap}: the snapshot that the founders begin with, until all have begun
 *   <li>{@code lock}: the process that holds its lock owns the cluster
 * </ul>
 */
final class ClusterFiles {

    private final Path folder;
    private final Path state;
    private final Path copy;
    private final Path processes;
    private final Path stay;
    private final Path owner;
    private final Path orders;
    private final Path lock;
    private final Path initialSnapshot;

    ClusterFiles(Path folder) {
        this.folder = folder;
        this.state = folder.resolve("cluster.json");
        this.copy = folder.resolve("cluster.json.copy");
        this.processes = folder.resolve("processes.json");
        this.stay = folder.resolve("stay");
        this.owner = folder.resolve("owner");
        this.orders = folder.resolve("orders");
        this.lock = folder.resolve("lock");
        this.initialSnapshot = folder.resolve("initial.snap");
    }

    Path folder() {
        return folder;
    }

    /** The folder that holds this cluster and its neighbours. */
    Path clusters() {
        return OtherClusterPorts.clusters(folder);
    }

    Path lock() {
        return lock;
    }

    Path stay() {
        return stay;
    }

    Path initialSnapshot() {
        return initialSnapshot;
    }

    Path orders() {
        return orders;
    }

    /** Whether there is a record of the cluster, readable or not. */
    boolean exists() {
        return Files.exists(state) || Files.exists(copy);
    }

    /** The two files with the record of the cluster. */
    Set<Path> founding() {
        return Set.of(state, copy);
    }

    /**
     * Reads the record of the cluster.
     *
     * @return absent when it was never founded
     * @throws ClusterException when there is a record, but neither of its two files can be read
     */
    Optional<ClusterRecord> record() throws ClusterException {
        if (!exists()) {
            return Optional.empty();
        }
        for (Path file : List.of(state, copy)) {
            try {
                return Optional.of(ClusterRecordCodec.parse(Files.readString(file)));
            } catch (IOException | IllegalArgumentException _) {
                // This file is damaged or gone; the other one is probably whole.
            }
        }
        throw new ClusterException(
                "the cluster file " + state + " is corrupt: restore the members' ports in it, or delete the directory "
                        + state.getParent() + " with all its data");
    }

    void save(ClusterRecord cluster) throws IOException {
        String text = ClusterRecordCodec.render(cluster);
        AtomicFile.write(copy, text);
        AtomicFile.write(state, text);
    }

    /** The members' last processes; none when the file is missing or damaged, because it only helps to find them again. */
    ProcessTable runs() {
        try {
            return ProcessTable.parse(Files.readString(processes));
        } catch (IOException | IllegalArgumentException _) {
            return ProcessTable.EMPTY;
        }
    }

    /** Those of the members' last processes that still exist. */
    List<ProcessHandle> runningProcesses() {
        return runs().runs().values().stream()
                .flatMap(run -> run.process().find().stream())
                .toList();
    }

    void saveRuns(ProcessTable runs) throws IOException {
        AtomicFile.write(processes, runs.render());
    }

    /** Whether the members are to outlive their owner. */
    boolean isMarkedToStay() {
        return Files.exists(stay);
    }

    void markToStay() throws IOException {
        AtomicFile.write(stay, "While this file exists, the members keep running after their owner process exits.\n");
    }

    void unmarkToStay() throws IOException {
        Files.deleteIfExists(stay);
    }

    /** Notes this process as the owner, for programs that find the cluster locked. */
    void saveOwner(List<Endpoint> endpoints) throws IOException {
        String urls = endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(","));
        AtomicFile.write(owner, ProcessHandle.current().pid() + "\n" + urls + "\n");
    }

    /** Whether a process runs the cluster, or ran it and was killed. */
    boolean hasOwner() {
        return Files.exists(owner);
    }

    /** The process that runs the cluster, or ran it and was killed. */
    OptionalLong ownerPid() {
        try {
            return OptionalLong.of(Long.parseLong(Files.readAllLines(owner).getFirst()));
        } catch (IOException | NumberFormatException | NoSuchElementException _) {
            return OptionalLong.empty();
        }
    }

    /** Notes that no process runs the cluster. */
    void removeOwner() throws IOException {
        Files.deleteIfExists(owner);
    }

    /** The exception for a cluster that another process runs. */
    ClusterInUseException inUse() {
        try {
            List<String> lines = Files.readAllLines(owner);
            if (lines.size() >= 2) {
                List<Endpoint> endpoints = Endpoint.parseList(lines.get(1));
                return new ClusterInUseException(
                        Refusal.of(Refusal.Reason.IN_USE, lines.getFirst(), lines.get(1)), endpoints);
            }
        } catch (IOException | IllegalArgumentException _) {
            // An owner that has just begun writes the file a moment later.
        }
        return new ClusterInUseException(Refusal.of(Refusal.Reason.BEING_STARTED), List.of());
    }
}
