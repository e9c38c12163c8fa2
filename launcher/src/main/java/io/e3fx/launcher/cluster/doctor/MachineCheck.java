package io.e3fx.launcher.cluster.doctor;

import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.MovePorts;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.ports.OtherClusterPorts;
import io.e3fx.launcher.cluster.ports.PortProbe;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.os.OperatingSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether this machine meets the requirements of a local cluster. Writes only a small temporary file. */
public final class MachineCheck {

    private static final int WANTED_JAVA = 25;

    /** An open file limit that suffices for three members and the app, with a few hundred watch connections. */
    private static final long ENOUGH_FILES = 1024;

    private static final long FEW_FILES = 256;

    /**
     * The free disk space that suffices for a Raft log and snapshots. The check warns if less is free, because a member
     * exits when the disk is full.
     */
    private static final long ENOUGH_BYTES = 1L << 30;

    private static final long FEW_BYTES = 128L << 20;

    /**
     * The fsync latency from which a disk counts as slow. It is far below the election timeout of 500 ms, but
     * noticeable, because each write to a cluster waits for two fsyncs.
     */
    private static final Duration SLOW = Duration.ofMillis(20);

    private static final Duration TOO_SLOW = Duration.ofMillis(200);
    private static final long MIB = 1L << 20;

    private final KnownCluster cluster;
    private final PortProbe ports;

    /** Creates a check for the given cluster, which need not exist. */
    public MachineCheck(KnownCluster cluster) {
        this(cluster, PortProbe.ofLoopback());
    }

    MachineCheck(KnownCluster cluster, PortProbe ports) {
        this.cluster = cluster;
        this.ports = ports;
    }

    /** Runs all checks, starting with basic ones such as the Java version. Takes a second or two. */
    public List<MachineFinding> findings() throws InterruptedException {
        List<MachineFinding> findings = new ArrayList<>();
        findings.add(java(Runtime.version().feature(), System.getProperty("java.home")));
        findings.add(node());
        Path folder = nearestExistingFolder(cluster.folder());
        MachineFinding writable = folder(folder);
        findings.add(writable);
        if (writable.verdict() == MachineFinding.Verdict.OK) {
            findings.add(disk(folder));
            findings.add(space(folder));
        }
        findings.addAll(alarms());
        findings.add(openFiles());
        findings.addAll(ports());
        return findings;
    }

    static MachineFinding java(int version, String home) {
        String what = "Java " + version + " in " + home;
        return version >= WANTED_JAVA
                ? MachineFinding.ok("java", what)
                : MachineFinding.fail(
                        "java", what, "Install a JDK " + WANTED_JAVA + " or newer (https://adoptium.net).");
    }

    private static MachineFinding node() {
        try {
            return MachineFinding.ok(
                    "node", "the member jars are in " + NodeRuntime.find().nodeLib());
        } catch (ClusterException e) {
            return MachineFinding.fail("node", String.valueOf(e.getMessage()), "Rebuild or reinstall e3fx.");
        }
    }

    private MachineFinding folder(Path folder) {
        if (Files.isDirectory(folder) && Files.isWritable(folder)) {
            return MachineFinding.ok("folder", "data is stored in " + cluster.folder());
        }
        return MachineFinding.fail(
                "folder", "cannot write to " + folder, "Make it writable, or set E3FX_HOME to another directory.");
    }

    private static MachineFinding disk(Path folder) {
        try {
            return disk(DiskProbe.medianSyncLatency(folder));
        } catch (IOException e) {
            return MachineFinding.fail(
                    "disk",
                    "cannot write a test file: " + ClusterException.reason(e),
                    "Check the disk that holds " + folder + ".");
        }
    }

    static MachineFinding disk(Duration median) {
        String what =
                String.format(java.util.Locale.ROOT, "a small write with fsync takes %.1f ms", median.toNanos() / 1e6);
        if (median.compareTo(TOO_SLOW) >= 0) {
            return MachineFinding.fail(
                    "disk",
                    what,
                    "The cluster will lose its leader on a disk this slow: set E3FX_HOME to a faster disk.");
        }
        return median.compareTo(SLOW) < 0
                ? MachineFinding.ok("disk", what)
                : MachineFinding.warn(
                        "disk", what, "Every write waits for fsync: consider setting E3FX_HOME to a faster disk.");
    }

    private static MachineFinding space(Path folder) {
        try {
            FileStore store = Files.getFileStore(folder);
            return space(store.getUsableSpace());
        } catch (IOException e) {
            return MachineFinding.warn(
                    "space",
                    "cannot determine the free space: " + ClusterException.reason(e),
                    "Make sure that 1 GiB is free.");
        }
    }

    static MachineFinding space(long bytes) {
        String what = bytes / MIB + " MiB free";
        if (bytes < FEW_BYTES) {
            return MachineFinding.fail("space", what, "Free disk space: a member exits when the disk is full.");
        }
        return bytes < ENOUGH_BYTES
                ? MachineFinding.warn("space", what, "Free disk space for the members' logs and snapshots.")
                : MachineFinding.ok("space", what);
    }

    private List<MachineFinding> alarms() throws InterruptedException {
        try {
            StorageStatus storage = cluster.storage(cluster.readStatus());
            return storage.alarms().stream().map(storage::alarm).toList();
        } catch (ClusterException _) {
            // Report no alarms if the cluster does not exist yet or its cluster.json is corrupt. The port check already
            // reports a corrupt file.
            return List.of();
        }
    }

    private static MachineFinding openFiles() {
        if (OperatingSystem.current().isWindows()) {
            return MachineFinding.ok("open files", "this system sets no limit");
        }
        try {
            Process shell = new ProcessBuilder("sh", "-c", "ulimit -n")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader lines = shell.inputReader()) {
                return openFiles(Optional.ofNullable(lines.readLine()).orElse(""));
            }
        } catch (IOException e) {
            return openFiles("");
        }
    }

    static MachineFinding openFiles(String limit) {
        if (limit.equals("unlimited")) {
            return MachineFinding.ok("open files", "no limit");
        }
        long files;
        try {
            files = Long.parseLong(limit.trim());
        } catch (NumberFormatException _) {
            return MachineFinding.warn(
                    "open files",
                    "cannot determine the limit",
                    "Make sure that it is at least " + ENOUGH_FILES + " ('ulimit -n').");
        }
        String what = "the limit is " + files + " per process";
        String remedy = "Raise the limit before 'up': ulimit -n " + 4 * ENOUGH_FILES;
        if (files < FEW_FILES) {
            return MachineFinding.fail("open files", what, remedy);
        }
        return files < ENOUGH_FILES
                ? MachineFinding.warn("open files", what, remedy)
                : MachineFinding.ok("open files", what);
    }

    private List<MachineFinding> ports() {
        if (!cluster.exists()) {
            OtherClusterPorts otherPorts = otherPorts();
            List<MachineFinding> findings = new ArrayList<>();
            ClusterSpec.defaultPorts()
                    .forEach((member, wanted) -> findings.addAll(checkNewPorts(member, wanted, otherPorts)));
            return List.copyOf(findings);
        }
        try {
            List<MachineFinding> findings = new ArrayList<>();
            for (ClusterStatus.ObservedMember observed : cluster.readStatus().members()) {
                findings.addAll(checkMemberPorts(observed));
            }
            return List.copyOf(findings);
        } catch (ClusterException e) {
            return List.of(MachineFinding.fail(
                    "ports", String.valueOf(e.getMessage()), "Or start over: e3fx reset " + cluster.name()));
        }
    }

    private OtherClusterPorts otherPorts() {
        try {
            return cluster.portsOfOtherClusters();
        } catch (IOException _) {
            // Ignore the error here, because the check of the cluster's directory reports it.
            return OtherClusterPorts.NONE;
        }
    }

    /**
     * Checks the ports of a cluster that does not exist yet. Conflicts are only warnings, because a new cluster skips
     * ports that are taken.
     */
    private List<MachineFinding> checkNewPorts(String member, MemberPorts wanted, OtherClusterPorts otherPorts) {
        List<MachineFinding> findings = new ArrayList<>();
        for (int port : List.of(wanted.clientPort(), wanted.peerPort())) {
            String check = "port " + port;
            Optional<String> taken = otherPorts
                    .owner(port)
                    .map(name -> "belongs to cluster " + name)
                    .or(() -> ports.isFree(port) ? Optional.empty() : Optional.of("in use by " + holder(port)));
            String remedy = "No action needed: " + member + " will use another port.";
            findings.add(taken.map(what -> MachineFinding.warn(check, what, remedy))
                    .orElseGet(() -> MachineFinding.ok(check, "free for " + member)));
        }
        return findings;
    }

    private List<MachineFinding> checkMemberPorts(ClusterStatus.ObservedMember observed) {
        String member = observed.member().name();
        MemberPorts memberPorts = observed.member().ports();
        if (observed.state().processId().isPresent()) {
            String what = "in use by " + member + " itself";
            return List.of(
                    MachineFinding.ok("port " + memberPorts.clientPort(), what),
                    MachineFinding.ok("port " + memberPorts.peerPort(), what));
        }
        Map<Integer, String> remedies = Map.of(
                memberPorts.clientPort(),
                "No action needed: " + member + " will use another client port.",
                memberPorts.peerPort(),
                "Stop that program, or move the cluster to free ports with "
                        + MovePorts.commands(observed.member().access().folder()) + ".");
        List<MachineFinding> findings = new ArrayList<>();
        for (int port : List.of(memberPorts.clientPort(), memberPorts.peerPort())) {
            String check = "port " + port;
            String what = "in use by " + holder(port);
            if (ports.isFree(port)) {
                findings.add(MachineFinding.ok(check, "free for " + member));
            } else {
                MachineFinding.Verdict verdict =
                        port == memberPorts.clientPort() ? MachineFinding.Verdict.WARN : MachineFinding.Verdict.FAIL;
                findings.add(new MachineFinding(check, verdict, what, Optional.ofNullable(remedies.get(port))));
            }
        }
        return List.copyOf(findings);
    }

    private String holder(int port) {
        return ports.holder(port).orElse("another program");
    }

    /** Returns the directory if it exists, or else its nearest existing ancestor. */
    private static Path nearestExistingFolder(Path folder) {
        Path found = folder;
        while (!Files.exists(found)) {
            Path parent = found.getParent();
            if (parent == null) {
                return found;
            }
            found = parent;
        }
        return found;
    }
}
