package io.e3fx.launcher.cluster;

import io.e3fx.client.Bytes;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.text.Sizes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The v3 quota that a local cluster's members get from their heap and flags. */
public record MemberQuota(long bytes) {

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

    public boolean isBelow(MemberQuota other) {
        return bytes < other.bytes;
    }

    /**
     * Rejects lowering the cluster's quota to this one if its members would then compact their history, which they do
     * once less than a quarter is free. Only running members know their size, so a stopped cluster passes.
     */
    public void requireKeepsData(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        if (!isBelow(of(status.layout().settings()))) {
            return;
        }
        long usedBytes =
                cluster.storage(status).quota().map(SpaceQuota::usedBytes).orElse(0L);
        if (usedBytes > bytes - bytes / 4) {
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
