package io.e3fx.launcher.cluster;

import io.e3fx.client.Bytes;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.files.AtomicFile;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The v3 quota that a local cluster's members get from their heap and flags.
 *
 * @param compacts whether the members compact their history once less than a quarter of the quota is free
 */
public record MemberQuota(long bytes, boolean compacts) {

    /** What a member counts for each version of a key, besides its name and value. */
    private static final int VERSION_BYTES = 128;

    public static MemberQuota of(ClusterSettings settings) {
        return of(settings.memory(), settings.memberFlags());
    }

    /** Ignores a malformed flag, which {@link ExtraFlags#check} reports. */
    public static MemberQuota of(Optional<MemberMemory> memory, List<String> flags) {
        long requested = 0;
        for (String flag : flags) {
            if (ExtraFlags.name(flag).equals("quota-backend-bytes")) {
                requested = number(flag.substring(flag.indexOf('=') + 1));
            }
        }
        long ofHeap = MemberMemory.quotaBytes(memory);
        return new MemberQuota(
                requested > 0 ? Math.min(requested, ofHeap) : ofHeap, NodeCommand.compactsNearQuota(flags));
    }

    /** Accepts Go's syntax, as a member does. */
    private static long number(String text) {
        try {
            return Long.decode(text.replace("_", ""));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    /**
     * Rejects lowering the cluster's quota to this one if its members would then compact their history. A cluster whose
     * size is unknown, as after a crash, passes.
     */
    public void requireKeepsData(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        if (bytes < of(status.layout().settings()).bytes) {
            requireKeeps(
                    cluster.storage(status).quota().map(SpaceQuota::usedBytes).orElseGet(() -> sizeAtStop(cluster)));
        }
    }

    /** Stores the size of a cluster that is about to stop, because only running members know it. */
    static void rememberSize(KnownCluster cluster) {
        try {
            Optional<SpaceQuota> reported =
                    cluster.storage(cluster.readStatus()).quota();
            if (reported.isPresent()) {
                AtomicFile.write(sizeFile(cluster), Long.toString(reported.get().usedBytes()));
            }
        } catch (IOException | ClusterException _) {
            // The size stays unknown.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long sizeAtStop(KnownCluster cluster) {
        try {
            return number(Files.readString(sizeFile(cluster)));
        } catch (IOException _) {
            return 0;
        }
    }

    private static Path sizeFile(KnownCluster cluster) {
        return new ClusterFiles(cluster.folder()).sizeAtStopFile();
    }

    /** Returns the settings with a heap for the snapshot's data, and rejects a quota that would discard its history. */
    static ClusterSettings fitting(long dataBytes, ClusterSettings settings, int members) throws ClusterException {
        ClusterSettings fitted = settings.withMemory(MemberMemory.requiredFor(dataBytes, settings.memory(), members));
        of(fitted).requireKeeps(dataBytes);
        return fitted;
    }

    private void requireKeeps(long usedBytes) throws ClusterException {
        if (compacts && usedBytes > bytes - bytes / 4) {
            throw new ClusterException(ClusterRejection.of(
                    ClusterRejection.Reason.QUOTA_TOO_LOW, Sizes.text(bytes), Sizes.text(usedBytes)));
        }
    }

    /** Rejects a seed whose import would exceed the quota. */
    void requireFits(SpooledFile seed) throws ClusterException {
        long seedBytes = seed.entries(Instant.EPOCH)
                .mapToLong(entry -> (long) VERSION_BYTES
                        + entry.key().bytes().size()
                        + entry.value().map(Bytes::size).orElse(0))
                .sum();
        if (seedBytes > bytes) {
            throw new ClusterException("the seed needs " + Sizes.text(seedBytes) + " in each member, but the quota is "
                    + Sizes.text(bytes) + ": raise --memory or --quota-backend-bytes");
        }
    }
}
