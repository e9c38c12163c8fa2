package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.launcher.cluster.spec.ClusterName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a cluster's quota and disk at one moment.
 *
 * @param cluster the cluster's name
 * @param quota empty if no member responds
 * @param isDiskFull whether the disk lacks space for the next Raft log segments
 */
public record StorageStatus(String cluster, Optional<SpaceQuota> quota, boolean isDiskFull) {

    private static final long FULL_DISK_BYTES = 2L << 20;

    public static boolean isOnFullDisk(Path path) {
        return path.toFile().getUsableSpace() < FULL_DISK_BYTES && path.toFile().getTotalSpace() > 0;
    }

    /** The names of the active alarms. */
    public List<String> alarms() {
        return quota.map(SpaceQuota::alarms).orElse(List.of());
    }

    /** Returns the problems that prevent writes, each with its remedy. */
    public List<MachineFinding> problems() {
        List<MachineFinding> problems = new ArrayList<>();
        if (isDiskFull) {
            problems.add(MachineFinding.fail(
                    "disk",
                    "the disk is full: a member exits when it cannot write its log",
                    "Free disk space, then start the members that have exited."));
        }
        alarms().forEach(alarm -> problems.add(alarm(alarm)));
        return problems;
    }

    /** Returns the description and remedy for one of the {@link #alarms}. */
    public MachineFinding alarm(String alarm) {
        String name = cluster.equals(ClusterName.DEFAULT) ? "" : " " + cluster;
        String disarm = "; then run 'etcdctl alarm disarm' with the variables of 'e3fx env" + name + "'.";
        return alarm.equals("NOSPACE")
                ? MachineFinding.fail(
                        "alarm",
                        "alarm NOSPACE: v3 rejects writes that need space",
                        "Delete keys and compact, or restart with more memory ('e3fx down%1$s', 'e3fx up%1$s --memory SIZE')"
                                        .formatted(name)
                                + disarm)
                : MachineFinding.fail(
                        "alarm",
                        "alarm " + alarm + ": v3 rejects requests",
                        "Compare the members with 'endpoint hashkv --cluster' and wipe one that differs" + disarm);
    }
}
