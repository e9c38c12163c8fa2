package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.Folders;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ProcessTable;
import io.e3fx.launcher.cluster.logs.NodeLog;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.FaultFile;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.process.Signals;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the state of a cluster on disk, which may be owned by any process or by none. Queries have no side effects and
 * always read the current state. {@link RunningCluster} and {@link StoppedCluster} change it. Immutable.
 */
public final class KnownCluster {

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

    /** Returns the stored value of {@code --memory}; empty also if the cluster does not exist or cannot be read. */
    public Optional<MemberMemory> memory() {
        try {
            return files.record().flatMap(cluster -> cluster.settings().memory());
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
}
