package io.e3fx.launcher.cluster;

import io.e3fx.capacity.QuotaCompaction;
import io.e3fx.client.Bytes;
import io.e3fx.files.RecordedSize;
import io.e3fx.files.Revisions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.cluster.spec.StoreSize;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The v3 quota that a local cluster's members get from their heap and flags.
 *
 * @param compacts whether the members compact their history once less than a quarter of the quota is free
 */
public record MemberQuota(long bytes, boolean compacts) {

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
     * size is unknown, because its members have no record, passes.
     */
    public void requireKeepsData(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        if (bytes < of(status.layout().settings()).bytes) {
            Optional<StoreSize> size = reportedSize(cluster, status)
                    .or(() -> recordedSize(status.layout()))
                    .or(() -> sizeAtStop(cluster));
            if (size.isPresent()) {
                requireKeeps(size.get());
            }
        }
    }

    private static Optional<StoreSize> reportedSize(KnownCluster cluster, ClusterStatus status)
            throws InterruptedException {
        return cluster.storage(status).quota().map(space -> new StoreSize(space.usedBytes(), space.historyBytes()));
    }

    /** Returns the record of the member that has got furthest. */
    private static Optional<StoreSize> recordedSize(ClusterLayout layout) {
        return layout.members().stream()
                .map(MemberLayout::dataDirectory)
                .max(Comparator.comparingLong(MemberQuota::recordedRevision))
                .flatMap(RecordedSize::read)
                .map(size -> new StoreSize(size.bytes(), size.historyBytes()));
    }

    private static long recordedRevision(Path dataDirectory) {
        return Revisions.read(Revisions.memberFile(dataDirectory))
                .orElse(Revisions.NONE)
                .v3Revision();
    }

    private static Optional<StoreSize> sizeAtStop(KnownCluster cluster) {
        try {
            String[] numbers = Files.readString(new ClusterFiles(cluster.folder()).sizeAtStopFile())
                    .split(" ", -1);
            return numbers.length == 2
                    ? Optional.of(new StoreSize(number(numbers[0]), number(numbers[1])))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns the settings with a heap for the snapshot's data, and rejects a quota that would discard its history.
     *
     * @param initial the cluster's {@link InitialRevisions}, with which it discards that history anyway
     */
    static ClusterSettings fitting(
            SavedCluster snapshot, long dataBytes, ClusterSettings settings, int members, Revisions initial)
            throws ClusterException, InterruptedException {
        ClusterSettings fitted = settings.withMemory(MemberMemory.requiredFor(dataBytes, settings.memory(), members));
        MemberQuota quota = of(fitted);
        // The exact size takes another pass through the file.
        if (initial.equals(Revisions.NONE) && quota.mayCompactAt(dataBytes)) {
            quota.requireKeeps(snapshot.storeSize());
        }
        return fitted;
    }

    private boolean mayCompactAt(long usedBytes) {
        return compacts && QuotaCompaction.isNearQuota(bytes, usedBytes);
    }

    private void requireKeeps(StoreSize size) throws ClusterException {
        if (compacts && QuotaCompaction.isDue(bytes, size.bytes(), size.historyBytes())) {
            throw new ClusterException(ClusterRejection.of(
                    ClusterRejection.Reason.QUOTA_TOO_LOW, Sizes.text(bytes), Sizes.text(size.bytes())));
        }
    }

    /** Rejects a seed whose import would exceed the quota. */
    void requireFits(SpooledFile seed) throws ClusterException {
        long seedBytes = seed.entries(Instant.EPOCH)
                .mapToLong(entry -> StoreSize.ofVersion(
                        (long) entry.key().bytes().size()
                                + entry.value().map(Bytes::size).orElse(0),
                        false))
                .sum();
        if (seedBytes > bytes) {
            throw new ClusterException("the seed needs " + Sizes.text(seedBytes) + " in each member, but the quota is "
                    + Sizes.text(bytes) + ": raise --memory or --quota-backend-bytes");
        }
    }
}
