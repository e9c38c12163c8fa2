package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.WatchStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Adapts the v2 API to the v3 model: guards become conditions, and failed conditions become conflicts. Thread-safe. */
final class V2Keys implements KeyAccess {
    private final V2Client client;
    private final Optional<ClusterIdentity> cluster;
    private final Scheduler scheduler;
    private final Retries retries;

    V2Keys(V2Client client, Optional<ClusterIdentity> cluster, Scheduler scheduler, Retries retries) {
        this.client = client;
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.retries = retries;
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new V2Keys(client, cluster, scheduler, Retries.forTask(scheduler, isCancelled));
    }

    @Override
    public Optional<KeyEntry> get(Key key) throws EtcdException, InterruptedException {
        return stored(key).filter(KeyEntry.class::isInstance).map(KeyEntry.class::cast);
    }

    /** Reads the key or directory with this name. v2 has one request for both. */
    private Optional<Stored> stored(Key key) throws EtcdException, InterruptedException {
        return findInTree(locate(key)).map(KeyNode::stored);
    }

    @Override
    public Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException {
        return stored(path.key()).map(stored -> KeyNode.of(path, stored));
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        try {
            Reply<V2Node> reply = retries.read(() -> client.list(directory, listing));
            return new Lookup(
                    Optional.of(reply.value().entry()), reply.etcdIndex().orElse(0));
        } catch (RejectedException rejected) {
            if (!isMissing(rejected.error())) {
                throw rejected;
            }
            return new Lookup(Optional.empty(), rejected.error().etcdIndex().orElse(0));
        }
    }

    @Override
    public Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        return new DirectoryWalk(this).subtree(path, bounds, progress);
    }

    @Override
    public Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {
        return new DirectoryWalk(this).read(walk, sink);
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        if (!scan.after().isEmpty()) {
            throw new IllegalArgumentException("the v2 API cannot resume a scan");
        }
        return walk(Walk.below(V2Names.directory(scan.range()), scan.wantsValues()), sink.compose(KeyRow::entry));
    }

    @Override
    public WatchStream follow(TreePath directory, long since) throws EtcdException, InterruptedException {
        return client.follow(directory, since);
    }

    @Override
    public Counted count(List<KeyRange> ranges) throws EtcdException, InterruptedException {
        if (!V2Names.directory(ranges.getFirst()).ranges().containsAll(ranges)) {
            throw new IllegalArgumentException("the v2 API cannot count the ranges " + ranges);
        }
        Reply<KeyCount> reply = client.count(ranges.getFirst());
        return new Counted(reply.value(), reply.etcdIndex().orElse(0));
    }

    @Override
    public List<KeyEntry> readAll(List<Key> keys) {
        return List.of();
    }

    @Override
    public Map<Long, LeaseTime> leaseTimes(List<Long> leases) {
        return Map.of();
    }

    @Override
    public Optional<Bytes> hiddenPrefix() {
        return Optional.of(V2Names.HIDDEN_PREFIX);
    }

    @Override
    public TreePath locate(Key key) {
        return V2Names.path(key);
    }

    @Override
    public Optional<Revisions> revisions() {
        return Optional.empty();
    }

    @Override
    public WriteOutcome write(Write write) {
        Optional<Long> since = cluster.map(identity -> identity.newestIndex() + 1);
        // Before a retry, the event history must show whether the first attempt was applied. A TTL refresh produces no
        // event, so it is not retried.
        boolean isRepeatable = write.isGuarded() && !(write instanceof Write.SetTtl) && since.isPresent();
        try {
            return new WriteOutcome.Applied(retries.write(
                            () -> attempt(write),
                            _ -> true,
                            () -> since.isPresent() ? findEvent(write, since.get()) : Optional.empty(),
                            isRepeatable)
                    .toWriteEvent());
        } catch (RejectedException rejected) {
            return conflict(write.key(), rejected.error()).orElseGet(() -> new WriteOutcome.Rejected(rejected));
        } catch (EtcdException failure) {
            return WriteOutcome.of(failure);
        } catch (InterruptedException _) {
            return WriteOutcome.interrupted();
        }
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        V2Keys limited = new V2Keys(client.withPriority(Priority.TASK), cluster, scheduler, retries);
        new SingleWrites(limited, isStopped, listener).apply(mutation, maxInFlight, scheduler);
    }

    private Event attempt(Write write) throws EtcdException, InterruptedException {
        try {
            return send(write).value().event();
        } catch (OutcomeUnknownException unknown) {
            if (unknown.is(FailureCause.DIRECTORY_TTL_UNSUPPORTED)) {
                throw V2Client.unsupported(
                        FailureCause.DIRECTORY_TTL_UNSUPPORTED,
                        "this version of etcd cannot change the TTL of a directory");
            }
            throw unknown;
        }
    }

    private Reply<V2Response> send(Write write) throws EtcdException, InterruptedException {
        if (!write.key().bytes().isText() || !write.value().isText()) {
            throw V2Client.unsupported(
                    FailureCause.BINARY_UNSUPPORTED, "the v2 API cannot store binary keys or values");
        }
        String key = write.key().bytes().text();
        String value = write.value().text();
        Ttl ttl = write.ttl();
        return switch (write) {
            case Write.Put put ->
                switch (put.guard()) {
                    case Guard.Matches matches -> client.compareAndSwap(key, value, matches, ttl);
                    case Guard.Existence.ANY -> client.set(key, value, ttl);
                    case Guard.Existence.MUST_NOT_EXIST -> client.create(key, value, ttl);
                    case Guard.Existence.MUST_EXIST -> client.update(key, value, ttl);
                };
            case CreateInOrder _ -> client.createInOrder(key, value, ttl);
            case Write.SetTtl _, Write.Delete _
            when write.guard().equals(Guard.ABSENT) ->
                throw V2Client.unsupported("the v2 API can require a missing key only for a put");
            case Write.SetTtl refresh ->
                refresh.guard() instanceof Guard.Matches matches
                        ? client.refresh(key, refresh.ttl(), matches)
                        : client.refresh(key, refresh.ttl());
            case Write.Delete delete ->
                delete.guard() instanceof Guard.Matches matches
                        ? client.compareAndDelete(key, matches)
                        : client.delete(key);
            case Write.DeletePrefix prefix
            when prefix.isGuarded() -> throw V2Client.unsupported("the v2 API cannot compare a directory");
            case Write.DeletePrefix _ -> client.deleteRecursively(key);
            case DirectoryWrite.Create _ -> client.mkdir(key, ttl);
            case DirectoryWrite.Set _ -> client.setDirectory(key, ttl);
            case DirectoryWrite.Update _ -> client.updateDirectory(key, ttl);
            case DirectoryWrite.Delete _ -> client.deleteDirectory(key);
            case DirectoryWrite.DeleteWithHidden _ -> deleteWithHidden(key);
            case Write.Extension _ ->
                throw V2Client.unsupported("the v2 API does not support this write of " + write.key());
        };
    }

    private Reply<V2Response> deleteWithHidden(String directory) throws EtcdException, InterruptedException {
        // A stale member could list nothing although the directory has keys.
        boolean listsNothing =
                client.get(directory, ReadOption.QUORUM).value().nodes().isEmpty();
        return listsNothing ? client.deleteRecursively(directory) : client.deleteDirectory(directory);
    }

    /**
     * Converts a failed guard to a conflict. Returns empty for any other error, or if the conflicting entry cannot be
     * read.
     */
    private Optional<WriteOutcome> conflict(Key key, EtcdError error) {
        try {
            if (isMissing(error)) {
                return Optional.of(new WriteOutcome.Conflict(key, Optional.empty()));
            }
            if (ErrorCode.of(error) == ErrorCode.COMPARE_FAILED) {
                return Optional.of(new WriteOutcome.Conflict(key, stored(key)));
            }
            if (ErrorCode.of(error) == ErrorCode.KEY_EXISTS) {
                return stored(key).map(current -> new WriteOutcome.Conflict(key, Optional.of(current)));
            }
        } catch (EtcdException _) {
            // The entry could not be read, so the caller reports the write's original error.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /**
     * Whether the error proves that the key does not exist. "Key not found" is no proof if the name contains U+FFFD. A
     * v2 listing replaces invalid UTF-8 with that character, so the requested name may differ from the key's real name.
     */
    private static boolean isMissing(EtcdError error) {
        return ErrorCode.of(error) == ErrorCode.KEY_NOT_FOUND
                && error.cause().map(Bytes::of).filter(LostBytes::areIn).isEmpty();
    }

    /** Searches the event history to find out whether a write was applied, because v2 cannot read past states. */
    private Optional<Event> findEvent(Write write, long since) throws EtcdException, InterruptedException {
        Reply<Boolean> newest = client.confirm();
        List<Event> events = new ArrayList<>();
        PastEvents.replay(
                client.via(newest.endpoint()),
                Watch.key(locate(write.key())).from(since),
                newest.etcdIndex().orElse(0),
                events::add);
        return events.stream().filter(event -> mayHaveCaused(write, event)).findFirst();
    }

    /**
     * Whether the write may have caused the event. This is never certain, because another client may have made an
     * identical write.
     */
    private static boolean mayHaveCaused(Write write, Event event) {
        KeyNode node = event.node();
        if (!node.path().key().equals(write.key()) || event.isDelete() != write.isDelete()) {
            return false;
        }
        return switch (write) {
            case Write.Put put -> node.value().equals(Optional.of(put.value()));
            case Write.Delete _, Write.DeletePrefix _, DirectoryWrite.Delete _, DirectoryWrite.DeleteWithHidden _ ->
                !event.isExpiry();
            case DirectoryWrite _ -> node instanceof DirectoryNode;
            case Write.SetTtl _, Write.Extension _ -> false;
        };
    }
}
