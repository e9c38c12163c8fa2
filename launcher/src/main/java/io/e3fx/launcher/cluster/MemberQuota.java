package io.e3fx.launcher.cluster;

import io.e3fx.client.Bytes;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.files.Folders;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.text.Sizes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The v3 quota that a local cluster's members get from their heap and flags. */
public record MemberQuota(long bytes) {

    /** What a member counts for each version of a key, besides its name and value. */
    private static final int VERSION_BYTES = 128;

    /** The smallest version of a leased key takes about 6 bytes in a snapshot, and 185 of the quota. */
    private static final int MAX_BYTES_PER_FILE_BYTE = 32;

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
        return new MemberQuota(requested > 0 ? Math.min(requested, ofHeap) : ofHeap);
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
     * Rejects lowering the cluster's quota to this one if its members would then compact their history. Only running
     * members know their size, so a stopped cluster passes only if its files are too small to matter.
     */
    public void requireKeepsData(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        if (bytes >= of(status.layout().settings()).bytes) {
            return;
        }
        Optional<SpaceQuota> reported = cluster.storage(status).quota();
        if (reported.isPresent()) {
            requireKeeps(reported.get().usedBytes());
            return;
        }
        for (MemberLayout member : status.layout().members()) {
            if (!keeps(Folders.sizeBytes(member.dataDirectory()) * MAX_BYTES_PER_FILE_BYTE)) {
                throw new ClusterException(
                        ClusterRejection.of(ClusterRejection.Reason.QUOTA_UNCHECKED, Sizes.text(bytes)));
            }
        }
    }

    /** Returns the settings with a heap for the snapshot's data, and rejects a quota that would discard its history. */
    static ClusterSettings fitting(long dataBytes, ClusterSettings settings, int members) throws ClusterException {
        ClusterSettings fitted = settings.withMemory(MemberMemory.requiredFor(dataBytes, settings.memory(), members));
        of(fitted).requireKeeps(dataBytes);
        return fitted;
    }

    private void requireKeeps(long usedBytes) throws ClusterException {
        if (!keeps(usedBytes)) {
            throw new ClusterException(ClusterRejection.of(
                    ClusterRejection.Reason.QUOTA_TOO_LOW, Sizes.text(bytes), Sizes.text(usedBytes)));
        }
    }

    /** Members compact their history once less than a quarter of the quota is free. */
    private boolean keeps(long usedBytes) {
        return usedBytes <= bytes - bytes / 4;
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
