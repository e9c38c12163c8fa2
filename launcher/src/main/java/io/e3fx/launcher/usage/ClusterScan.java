package io.e3fx.launcher.usage;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures a live cluster's storage usage by reading every key and value once. Thread-safe. */
public final class ClusterScan {
    private final V3Client client;
    private final Quotas quotas;

    /** Reads a member's quota from its metrics, because Status reports it only since etcd 3.6. */
    public interface Quotas {
        /** Returns the quota in bytes, or empty if it cannot be read. */
        OptionalLong read(Endpoint member) throws InterruptedException;
    }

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

    public ClusterScan(V3Client client, Quotas quotas) {
        this.client = client;
        this.quotas = quotas;
    }

    /**
     * Scans all keys with the prefix that the user may read, at the current revision. Interrupt the thread to cancel.
     *
     * @throws RejectedException with {@code COMPACTED} if that revision is compacted during the scan
     */
    public Usage run(Bytes prefix, char separator, Progress progress) throws EtcdException, InterruptedException {
        Reply<Boolean> start = client.confirm();
        long revision = start.etcdIndex().orElseThrow();
        Optional<Maintenance.Status> status = status(start.endpoint());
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
        if (status.isPresent()) {
            space = Optional.of(Space.ofMember(
                    status.get().bytes(),
                    status.get().bytesInUse(),
                    root.bytes(),
                    prefix.isEmpty() && !isRestricted,
                    status.get().quotaBytes()));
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
     * Reads the member's status and quota. Returns empty if the request is rejected, because some etcd releases allow it only for
     * root. Also returns empty if the status lacks {@code dbSizeInUse}, as it does before etcd 3.4.
     */
    public Optional<Maintenance.Status> status(Endpoint member) throws EtcdException, InterruptedException {
        try {
            Maintenance.Status status = client.maintenance().status(member);
            if (status.bytesInUse() == 0 && status.bytes() > 0) {
                return Optional.empty();
            }
            return Optional.of(status.quotaBytes().isPresent() ? status : status.orQuota(quotas.read(member)));
        } catch (RejectedException _) {
            return Optional.empty();
        }
    }
}
