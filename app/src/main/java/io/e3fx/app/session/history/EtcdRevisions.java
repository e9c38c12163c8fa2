package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.v3.V3Client;
import java.util.function.Function;

/** The revisions that a v3 cluster has not compacted. Thread-safe. */
public record EtcdRevisions(V3Client client, Function<V3Client, KeyAccess> keys) implements PastRevisions {

    @Override
    public Range available(long knownOldest) throws EtcdException, InterruptedException {
        long newest = client.confirm().etcdIndex().orElse(1);
        long first = Math.min(knownOldest, newest);
        return new Range(isCompacted(first) ? oldest(first, newest) : first, newest);
    }

    @Override
    public KeyAccess keysAt(long revision) {
        return keys.apply(client.at(revision));
    }

    /**
     * Finds the oldest readable revision by binary search, because a range request's error does not include the
     * compacted revision.
     */
    private long oldest(long compacted, long current) throws EtcdException, InterruptedException {
        long low = compacted;
        long high = current;
        while (high - low > 1) {
            long middle = low + (high - low) / 2;
            if (isCompacted(middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    private boolean isCompacted(long revision) throws EtcdException, InterruptedException {
        try {
            var _ = client.at(revision).confirm();
            return false;
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.COMPACTED)) {
                return true;
            }
            throw rejected;
        }
    }
}
