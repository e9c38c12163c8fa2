package io.e3fx.launcher.usage;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.PeerConnections;
import io.e3fx.client.members.PublishedStatus;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures a live cluster's storage usage by reading every key and value once. Thread-safe. */
public final class ClusterScan {
    private final V3Client client;
    private final PeerConnections.Metrics metrics;

    private record Database(long bytes, long bytesInUse, OptionalLong quotaBytes) {}

    /** Is notified after each page, on the scanning thread. */
    public interface Progress {
        /**
         * Reports the scan's progress.
         *
         * @param keys the number of keys scanned so far
         * @param knownKeys the total number of keys, as far as it is known; it grows during the scan if the user's
         *     permissions cover several separate ranges
         */
        void scanned(long keys, long knownKeys);
    }

    public ClusterScan(V3Client client, PeerConnections.Metrics metrics) {
        this.client = client;
        this.metrics = metrics;
    }

    /**
     * Scans all keys with the prefix that the user may read, at the current revision. Interrupt the thread to cancel.
     *
     * @throws RejectedException with {@code COMPACTED} if that revision is compacted during the scan
     */
    public Usage run(Bytes prefix, char separator, Progress progress) throws EtcdException, InterruptedException {
        Reply<Boolean> start = client.confirm();
        long revision = start.etcdIndex().orElseThrow();
        Optional<Database> database = database(start.endpoint());
        UsageTally tally = new UsageTally(prefix, separator);
        Scan.Coverage coverage = client.at(revision)
                .inBackground()
                .keys()
                .scan(Scan.withValues(prefix), new Scan.Sink<>() {
                    private long keys;

                    @Override
                    public void entry(KeyEntry entry) {
                        tally.add(
                                entry.key().bytes(), entry.value().orElseThrow().size(), entry.version(), 0);
                        keys++;
                    }

                    @Override
                    public void pageEnded(Scan.Page page) {
                        progress.scanned(keys, page.knownKeys());
                    }
                });
        boolean isRestricted = !coverage.unreadable().isEmpty();
        UsageNode root = tally.finish();
        Optional<Space> space = Optional.empty();
        if (database.isPresent()) {
            space = Optional.of(Space.ofMember(
                    database.get().bytes(),
                    database.get().bytesInUse(),
                    root.bytes(),
                    prefix.isEmpty() && !isRestricted,
                    database.get().quotaBytes()));
        }
        return new Usage(
                revision,
                root,
                tally.largest(),
                tally.mostRewritten(),
                Optional.of(start.endpoint()),
                isRestricted,
                space);
    }

    /**
     * Reads the member's size and quota. The metrics have the quota, which Status lacks before etcd 3.6, and the size if
     * the user may not call Status. Returns empty if the status lacks {@code dbSizeInUse}, as it does before etcd 3.4.
     */
    private Optional<Database> database(Endpoint member) throws EtcdException, InterruptedException {
        try {
            Maintenance.Status status = client.maintenance().status(member);
            if (status.bytesInUse() == 0 && status.bytes() > 0) {
                return Optional.empty();
            }
            OptionalLong quota = status.quotaBytes().isPresent()
                    ? status.quotaBytes()
                    : Space.parseQuota(metrics.read(member).orElse(""));
            return Optional.of(new Database(status.bytes(), status.bytesInUse(), quota));
        } catch (RejectedException _) {
            return publishedDatabase(member);
        }
    }

    private Optional<Database> publishedDatabase(Endpoint member) throws InterruptedException {
        try {
            String id = client.via(member).stats().value().id();
            long requestedNanos = client.calls().scheduler().nanoTime();
            String text = metrics.read(member).orElse("");
            return PublishedStatus.parse(text, requestedNanos)
                    .filter(status -> status.memberId().equals(id))
                    .flatMap(PublishedStatus::size)
                    .map(size -> new Database(size.bytes(), size.bytesInUse(), Space.parseQuota(text)));
        } catch (EtcdException _) {
            // The keys can be measured without the size.
            return Optional.empty();
        }
    }
}
