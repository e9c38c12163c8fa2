package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The base class for {@link KeyAccess} decorators, which forwards all reads. Writes are left abstract, so that none can
 * bypass the decorator.
 */
public abstract class ForwardingReads implements KeyAccess {
    protected abstract KeyAccess delegate();

    @Override
    public Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException {
        return delegate().get(key);
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        return delegate().scan(scan, sink);
    }

    @Override
    public Counted count(List<KeyRange> ranges) throws EtcdException, InterruptedException {
        return delegate().count(ranges);
    }

    @Override
    public WatchStream follow(TreePath directory, long since) throws EtcdException, InterruptedException {
        return delegate().follow(directory, since);
    }

    @Override
    public Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException {
        return delegate().getAt(path);
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        return delegate().list(directory, listing);
    }

    @Override
    public Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return delegate().subtree(path, bounds, progress);
    }

    @Override
    public Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {
        return delegate().walk(walk, sink);
    }

    @Override
    public Optional<Bytes> hiddenPrefix() {
        return delegate().hiddenPrefix();
    }

    @Override
    public TreePath locate(Key key) {
        return delegate().locate(key);
    }

    @Override
    public Optional<Revisions> revisions() {
        return delegate().revisions();
    }

    @Override
    public List<KeyEntry> readAll(List<Key> wanted) throws EtcdException, InterruptedException {
        return delegate().readAll(wanted);
    }

    @Override
    public Map<Long, LeaseTime> leaseTimes(List<Long> leases) throws EtcdException, InterruptedException {
        return delegate().leaseTimes(leases);
    }
}
