package io.e3fx.client.v3.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.BoundedEntries;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.v3.kv.V3Keys;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.range.RangeWatch;
import io.e3fx.client.v3.range.RangeWatch.Part;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Derives the key tree from the separators in v3 keys. Thread-safe. */
public final class V3Tree extends V3Keys implements KeyAccess {

    /**
     * The start directory, if one was set with {@link #startingAt}. Each listing of it also reloads the user's
     * permissions.
     */
    private final Optional<TreePath> top;

    private final Runnable permissionsChanged;

    public V3Tree(V3Calls calls) {
        this(calls, Retries.brief(calls.scheduler()), Optional.empty(), () -> {});
    }

    private V3Tree(V3Calls calls, Retries retries, Optional<TreePath> top, Runnable permissionsChanged) {

        super(calls, retries);
        this.top = top;
        this.permissionsChanged = permissionsChanged;
    }

    /**
     * Returns a tree that reloads the user's permissions before each listing of {@code start}, and runs {@code
     * onChange} if they have changed.
     */
    public KeyAccess startingAt(TreePath start, Runnable onChange) {
        return new V3Tree(calls, retries, Optional.of(start), onChange);
    }

    @Override
    public KeyAccess withRetries(BooleanSupplier isCancelled) {
        return new V3Tree(calls, Retries.forTask(calls.scheduler(), isCancelled), top, permissionsChanged);
    }

    @Override
    public BulkReads<KeyAccess> inBulk() {
        return new BulkReads<>(
                new V3Tree(calls.withPriority(Priority.TASK), retries, top, permissionsChanged),
                Optional.of(calls.scheduler()));
    }

    @Override
    public Optional<KeyNode> getAt(TreePath path) throws EtcdException, InterruptedException {
        return get(path.key()).map(entry -> new KeyRow(path, entry));
    }

    @Override
    public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
        return retries.read(() -> {
            if (top.equals(Optional.of(directory)) && calls.refreshPermissions()) {
                permissionsChanged.run();
            }
            V3Calls reads = listing.isBackground() ? calls.withPriority(Priority.BACKGROUND) : calls;
            return DirectoryRead.list(reads, directory, listing);
        });
    }

    @Override
    public Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {
        RangeScan ranges = new RangeScan(calls, retries);
        if (walk.mode() == Walk.Mode.ONE_REVISION || walk.mode() == Walk.Mode.IF_PRESENT) {
            ranges.pin();
            if (walk.paths().size() > 1) {
                ranges.expect(
                        walk.paths().stream()
                                .flatMap(path -> PathRead.ranges(path).stream())
                                .toList(),
                        pair -> sink.wantsTtl(new KeyRow(
                                TreeNodes.path(calls, pair.getKey()),
                                Pairs.withValue(Pairs.key(pair.getKey()), pair))));
            }
        }
        for (TreePath path : walk.paths()) {
            PathRead read = new PathRead(calls, ranges, path, walk.wantsValues(), sink);
            switch (walk.mode()) {
                case SUBTREE, ONE_REVISION -> read.subtree();
                case IF_PRESENT -> read.subtreeIfPresent();
                case BELOW -> read.below();
            }
        }
        return ranges.coverage();
    }

    @Override
    public Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        BoundedEntries<KeyRow> found = new BoundedEntries<>(bounds, progress);
        Scan.Coverage coverage = walk(Walk.subtree(path), found);
        List<KeyRow> entries = found.entries();
        progress.accept(entries.size());
        return new Subtree.Flat(entries, coverage.unreadable());
    }

    @Override
    public Optional<Bytes> hiddenPrefix() {
        return Optional.empty();
    }

    @Override
    public TreePath locate(Key key) {
        return TreePath.of(key.bytes(), calls.separator());
    }

    /**
     * Whether a watch on this path can be resumed after its last event. A user with several readable ranges has a watch
     * for each, so one may have been further ahead, and resuming from there would skip events of the others.
     */
    public boolean isResumable(TreePath path) throws EtcdException, InterruptedException {
        return calls.readableOf(ByteRange.of(path.range())).size() < 2;
    }

    @Override
    public ChangeStream follow(TreePath path, long since) throws EtcdException, InterruptedException {
        return follow(path, since, since);
    }

    /**
     * Like {@link #follow(TreePath, long)}. The key that has the directory's name needs its own watcher, which may have been
     * behind the other one, so it resumes at its own revision.
     */
    public ChangeStream follow(TreePath path, long since, long ownKeySince) throws EtcdException, InterruptedException {
        if (since > 0 && !isResumable(path)) {
            throw GrpcErrors.rejected(
                    Reason.COMPACTED,
                    "A watch on multiple ranges cannot be resumed",
                    path.toString(),
                    since,
                    calls.rotation().endpoints().getFirst());
        }
        long first = since > 0 ? since : nextRevision();
        List<Part> parts = new ArrayList<>();
        calls.readableOf(ByteRange.of(path.range())).forEach(range -> parts.add(new Part(range, first)));
        if (!path.isRoot() && !parts.isEmpty()) {
            calls.readableOf(ByteRange.singleKey(Pairs.bytes(path.bytes())))
                    .forEach(range -> parts.add(new Part(range, since > 0 ? ownKeySince : first)));
        }
        return open(path, first, parts);
    }

    /**
     * Watches the readable parts of some ranges. Each range has its own order of events, and a change in two overlapping
     * ranges is reported twice. The caller closes the stream.
     *
     * @param path the directory that contains the ranges
     * @param ranges the first revision to report for each range, which is at least {@code since}
     */
    public ChangeStream follow(TreePath path, long since, Map<KeyRange, Long> ranges)
            throws EtcdException, InterruptedException {
        List<Part> parts = new ArrayList<>();
        for (Map.Entry<KeyRange, Long> wanted : ranges.entrySet()) {
            calls.readableOf(ByteRange.of(wanted.getKey()))
                    .forEach(range -> parts.add(new Part(range, wanted.getValue())));
        }
        if (parts.isEmpty()) {
            // Watch one key anyway, so that the stream reports progress and failures.
            calls.readableOf(ByteRange.of(path.range())).stream()
                    .limit(1)
                    .forEach(
                            range -> parts.add(new Part(ByteRange.singleKey(range.key()), since, /* isMuted= */ true)));
        }
        return open(path, since, parts);
    }

    private ChangeStream open(TreePath path, long since, List<Part> parts) throws EtcdException, InterruptedException {
        // Previous values would double the traffic, and cost etcd a read for each event.
        RangeWatch watch = RangeWatch.openParts(calls, parts, path.toString(), since, /* wantsPrevious= */ false);
        boolean hasAllKeys = parts.equals(List.of(new Part(ByteRange.ALL, since)));
        return new ChangeStream(calls, Watch.subtree(path), watch, hasAllKeys);
    }

    @Override
    public WriteOutcome write(Write write) {
        try {
            return write instanceof CreateInOrder create ? createInOrder(create) : super.write(write);
        } catch (EtcdException failure) {
            return WriteOutcome.of(failure);
        } catch (InterruptedException _) {
            return WriteOutcome.interrupted();
        }
    }

    /** Creates a key whose name is the next revision number. Retries if another write has taken that name. */
    private WriteOutcome createInOrder(CreateInOrder write) throws EtcdException, InterruptedException {
        String separator = write.key().equals(Key.EMPTY) ? "" : String.valueOf(calls.separator());
        while (true) {
            Bytes name = Bytes.of(separator + String.format(Locale.ROOT, "%020d", nextRevision()));
            WriteOutcome outcome = create(new Key(write.key().bytes().concat(name)), write.value(), write.ttl());
            if (!(outcome instanceof WriteOutcome.Conflict)) {
                return outcome;
            }
        }
    }

    private long nextRevision() throws EtcdException, InterruptedException {
        return calls.call(V3Method.RANGE, calls.probeRequest()).etcdIndex().orElse(0) + 1;
    }
}
