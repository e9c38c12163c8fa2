package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Revisions;
import io.e3fx.client.tree.Scan;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.range.PageCursor.Paging;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.tree.ChangeStream;
import io.e3fx.client.v3.tree.DirectoryRead;
import io.e3fx.client.v3.tree.PathRead;
import io.e3fx.client.v3.tree.TreeNodes;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Reads keys by ranges and writes them in guarded transactions. Thread-safe. */
final class V3Keys implements KeyAccess, Revisions {
    private final V3Client client;
    private final V3Calls calls;
    /** Receives the listed directories; {@link ChangeStream} reports their changes. */
    private final Set<TreePath> directories;

    private final Retries retries;

    /** The directory whose listing reloads the user's permissions; see {@link V3Client#keys(TreePath, Runnable)}. */
    private final Optional<TreePath> top;

    private final Runnable permissionsChanged;

    V3Keys(
            V3Client client,
            Set<TreePath> directories,
            Retries retries,
            Optional<TreePath> top,
            Runnable permissionsChanged) {
        this.top = top;
        this.permissionsChanged = permissionsChanged;
        this.client = client;
        this.calls = client.calls();
        this.directories = directories;
        this.retries = retries;
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new V3Keys(
                client, directories, Retries.forTask(calls.scheduler(), isCancelled), top, permissionsChanged);
    }

    @Override
    public Optional<KeyNode> get(TreePath key) throws EtcdException, InterruptedException {
        ByteString name = Pairs.bytes(key.bytes());
        return retries.read(() -> {
            if (calls.readableOf(ByteRange.only(name)).isEmpty()) {
                throw GrpcErrors.rejected(
                        Reason.PERMISSION_DENIED,
                        "permission denied",
                        key,
                        0,
                        client.endpoints().getFirst());
            }
            RangeResponse found =
                    new RangeReader(calls, 0).read(RangeRequest.newBuilder().setKey(name));
            return found.getKvsCount() == 0
                    ? Optional.empty()
                    : Optional.of(new KeyRow(
                            key, new KeyExpirations(calls).withTtl(Pairs.withValue(key.key(), found.getKvs(0)))));
        });
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        return retries.read(() -> {
            if (top.equals(Optional.of(directory)) && client.refreshPermissions()) {
                permissionsChanged.run();
            }
            return DirectoryRead.list(calls, directory, listing, directories);
        });
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException {
        RangeScan ranges = new RangeScan(calls, retries);
        if (scan.mode() == Scan.Mode.ONE_REVISION) {
            ranges.pin();
        }
        for (TreePath path : scan.paths()) {
            PathRead read = new PathRead(calls, ranges, path, scan.wantsValues(), sink);
            switch (scan.mode()) {
                case SUBTREE, ONE_REVISION -> read.subtree();
                case BELOW -> read.below();
                case PREFIX_IN_SMALL_PAGES -> read.prefix(Paging.SMALL, scan.after());
                case NAMES -> read.prefix(Paging.NAMES, scan.after());
            }
        }
        return ranges.coverage();
    }

    @Override
    public Subtree subtree(TreePath path, Subtree.Bounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        List<KeyRow> entries = new ArrayList<>();
        Scan.Coverage coverage = scan(Scan.subtree(path), new Scan.Sink() {
            private long valueBytes;

            @Override
            public void entry(KeyRow entry) throws TooLargeException {
                entries.add(entry);
                valueBytes += Subtree.valueBytes(entry);
                bounds.check(entries.size(), valueBytes);
            }

            @Override
            public void pageEnded(Scan.Page page) {
                progress.accept(entries.size());
            }
        });
        progress.accept(entries.size());
        return new Subtree.Flat(entries, coverage.unreadable());
    }

    @Override
    public Counted countBelow(TreePath directory) throws EtcdException, InterruptedException {
        ByteRange below = ByteRange.below(Pairs.bytes(directory.prefix()));
        List<ByteRange> readable = new ArrayList<>(calls.readableOf(below));
        KeyCount.Precision precision =
                below.without(readable).isEmpty() ? KeyCount.Precision.EXACT : KeyCount.Precision.AT_LEAST;
        if (!directory.isRoot()) {
            readable.addAll(calls.readableOf(ByteRange.only(Pairs.bytes(directory.bytes()))));
        }
        RangeReader reader = new RangeReader(calls, 0);
        List<RangeResponse> counts = reader.readAll(readable.stream()
                .map(range -> RangeReader.request(range).setCountOnly(true))
                .toList());
        long keys = counts.stream().mapToLong(RangeResponse::getCount).sum();
        return new Counted(new KeyCount(keys, precision), reader.revision());
    }

    @Override
    public List<KeyEntry> readAll(List<Key> keys) throws EtcdException, InterruptedException {
        return retries.read(() -> readAllOnce(keys));
    }

    private List<KeyEntry> readAllOnce(List<Key> keys) throws EtcdException, InterruptedException {
        List<Key> readable = new ArrayList<>();
        for (Key key : keys) {
            if (!calls.readableOf(ByteRange.only(Pairs.bytes(key.bytes()))).isEmpty()) {
                readable.add(key);
            }
        }
        List<RangeResponse> responses = new RangeReader(calls, 0)
                .readAll(readable.stream()
                        .map(key -> RangeRequest.newBuilder().setKey(Pairs.bytes(key.bytes())))
                        .toList());
        List<KeyEntry> nodes = new ArrayList<>();
        for (int i = 0; i < responses.size(); i++) {
            for (KeyValue pair : responses.get(i).getKvsList()) {
                nodes.add(Pairs.withValue(readable.get(i), pair));
            }
        }
        return nodes;
    }

    @Override
    public Optional<Instant> leaseExpiration(long lease) throws EtcdException, InterruptedException {
        if (client.endpoints().contains(V3Client.SNAPSHOT)) {
            // The leases of a snapshot never expire.
            return Optional.empty();
        }
        return retries.read(() -> new KeyExpirations(calls).left(lease))
                .map(calls.scheduler().instant()::plus);
    }

    @Override
    public TreePath locate(Key key) {
        return TreeNodes.locate(TreePath.of(key.bytes(), calls.separator()), directories, top);
    }

    @Override
    public Optional<Revisions> revisions() {
        return Optional.of(this);
    }

    @Override
    public List<KeyRange> unreadable() throws EtcdException, InterruptedException {
        return ByteRange.ALL.without(retries.read(() -> calls.readableOf(ByteRange.ALL)));
    }

    @Override
    public boolean hasLease(long lease) throws EtcdException, InterruptedException {
        return retries.read(() -> KeyExpirations.exists(calls, lease));
    }

    @Override
    public long count(Write.DeletePrefix delete) throws EtcdException, InterruptedException {
        TreePath path = TreePath.deletedBy(delete);
        return retries.read(() -> client.count(path).value().keys()
                + (path.isRoot() ? 0 : readAllOnce(List.of(path.key())).size()));
    }

    @Override
    public Changes deletedBy(Write.DeletePrefix delete, long revision, Subtree.Bounds bounds) {
        try {
            return readsAt(revision, bounds).deletedBy(delete);
        } catch (InterruptedException _) {
            return interrupted(delete.key());
        }
    }

    @Override
    public Changes changedBy(String path, String json, long revision, Subtree.Bounds bounds) {
        try {
            return readsAt(revision, bounds).changedBy(RawRequest.parse("POST", path, Optional.of(json)));
        } catch (InterruptedException _) {
            return interrupted(Key.EMPTY);
        }
    }

    private RevisionReads readsAt(long revision, Subtree.Bounds bounds) {
        return new RevisionReads(calls, revision, bounds, retries);
    }

    private static Changes interrupted(Key key) {
        Thread.currentThread().interrupt();
        return new Changes.Incomplete(EventType.DELETE, key, false);
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Mutation.Listener listener) {
        new MutationRun(calls, mutation, retries, isStopped, listener).run();
    }

    @Override
    public WriteOutcome write(Write write) {
        try {
            if (write instanceof Write.Append) {
                return append(write);
            }
            List<Mutation.Step> steps = new ArrayList<>();
            apply(Mutation.of(write), 1, () -> false, steps::addAll);
            WriteOutcome outcome = steps.getFirst().outcome();
            return outcome instanceof WriteOutcome.Applied(WriteEvent event)
                    ? new WriteOutcome.Applied(withTtls(write, event))
                    : outcome;
        } catch (EtcdException failure) {
            return WriteOutcome.of(failure);
        } catch (InterruptedException _) {
            return WriteOutcome.interrupted();
        }
    }

    /** Creates a key named after the next revision, and retries if another write has taken that name. */
    private WriteOutcome append(Write write) throws EtcdException, InterruptedException {
        while (true) {
            long next = calls.call(V3Method.RANGE, calls.query()).etcdIndex().orElse(0) + 1;
            Key key = Pairs.key(Pairs.bytes(locate(write.key()).prefix())
                    .concat(ByteString.copyFromUtf8(String.format(Locale.ROOT, "%020d", next))));
            WriteOutcome outcome = write(Write.create(key, write.value(), write.ttl()));
            if (!(outcome instanceof WriteOutcome.Conflict)) {
                return outcome;
            }
        }
    }

    /**
     * Adds TTLs to the event of a single write, because the editor displays them. Mutations skip this, since it would
     * cost one request per lease.
     */
    private WriteEvent withTtls(Write write, WriteEvent event) throws InterruptedException {

        long grantedSeconds = MutationLeases.grantedSeconds(write);
        KeyExpirations expirations = new KeyExpirations(calls);
        Stored node = grantedSeconds > 0 && event.node() instanceof KeyEntry written
                ? expirations.withTtl(written, Optional.of(Duration.ofSeconds(grantedSeconds)))
                : withTtl(event.node(), expirations);
        Optional<Stored> previous = event.prevNode().isPresent()
                ? Optional.of(withTtl(event.prevNode().get(), expirations))
                : Optional.empty();
        return new WriteEvent(event.type(), event.label(), node, previous);
    }

    private static Stored withTtl(Stored node, KeyExpirations expirations) throws InterruptedException {
        try {
            return node instanceof KeyEntry entry ? expirations.withTtl(entry) : node;
        } catch (EtcdException _) {
            // Omit the TTL rather than fail, because the write itself was applied.
            return node;
        }
    }
}
