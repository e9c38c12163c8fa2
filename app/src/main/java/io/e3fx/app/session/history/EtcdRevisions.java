package io.e3fx.app.session.history;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import java.util.function.Function;

/** The revisions that a v3 cluster has not compacted. Thread-safe. */
public record EtcdRevisions(V3Client client, Function<V3Client, KeyAccess> keys) implements PastRevisions {

    @Override
    public Range available(long knownOldest) throws EtcdException, InterruptedException {
        long newest = client.confirm().etcdIndex().orElse(1);
        Range known = new Range(Math.min(knownOldest, newest), newest);
        // Find the oldest readable revision by bisection, because etcd's "compacted" error does not name it.
        return isReadable(known.oldest()) ? known : new Range(known.bisect(this::isReadable), newest);
    }

    @Override
    public KeyAccess keysAt(long revision) {
        return keys.apply(client.at(revision));
    }

    @Override
    public RevisionChanges changesAt(TreePath top, long revision, RevisionChanges.Effort effort)
            throws EtcdException, InterruptedException {
        return new RevisionReader(this, top, revision).read(effort);
    }

    private boolean isReadable(long revision) throws EtcdException, InterruptedException {
        try {
            var _ = client.at(revision).confirm();
            return true;
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.COMPACTED)) {
                return false;
            }
            throw rejected;
        }
    }
}
