package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Event;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Listing;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Subtree;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.GrpcErrors;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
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

/** Reads keys by ranges and writes them in guarded transactions. Thread-safe. */
final class V3Keys implements KeyAccess, Revisions {
    private final V3Client client;
    private final V3Calls calls;
    /** Receives the listed directories; {@link ChangeStream} reports their changes. */
    private final Set<Key> directories;

    private final Retries retries;

    /** See {@link V3Client#keys(Key, Runnable)}. */
    private final Optional<Key> top;

    private final Runnable permissionsChanged;

    V3Keys(V3Client client, Set<Key> directories, Retries retries, Optional<Key> top, Runnable permissionsChanged) {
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
    public Optional<KeyNode> get(Key key) throws EtcdException, InterruptedException {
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
                    : Optional.of(new KeyExpirations(calls).withTtl(Pairs.withValue(key, found.getKvs(0))));
        });
    }

    @Override
    public Lookup list(Key directory, Listing listing) throws EtcdException, InterruptedException {
        return retries.read(() -> listOnce(directory, listing));
    }

    private Lookup listOnce(Key path, Listing listing) throws EtcdException, InterruptedException {
        if (top.equals(Optional.of(path)) && client.refreshPermissions()) {
            permissionsChanged.run();
        }
        boolean isRoot = path.isRoot();
        listing.begin();
        boolean mayHaveOwn = !isRoot
                && !calls.readableOf(ByteRange.only(Pairs.bytes(path.bytes()))).isEmpty();
        Reply<RangeResponse> reply = calls.call(
                V3Method.RANGE,
                mayHaveOwn
                        ? RangeRequest.newBuilder()
                                .setKey(Pairs.bytes(path.bytes()))
                                .setRevision(calls.pinnedRevision())
                                .build()
                        : calls.query());
        Optional<KeyValue> own =
                mayHaveOwn ? reply.value().getKvsList().stream().findFirst() : Optional.empty();
        long revision = reply.etcdIndex().orElse(0);
        DirectoryRead level = new DirectoryRead(calls, listing, directories, revision);
        if (!path.isOwn()) {
            for (Part part : Part.of(path, ByteString.copyFromUtf8(String.valueOf(calls.separator())))) {
                for (ByteRange range : calls.readableOf(part.range())) {
                    level.read(range, part.prefix());
                }
            }
            level.end();
        }
        boolean isMarked = own.isPresent() && Pairs.isDirectory(own.get());
        if (isRoot || isMarked || level.count() > 0) {
            if (own.isPresent() && !isMarked) {
                listing.child(listing.wantsValues() ? key(path.own(), own.get()) : Pairs.key(path.own(), own.get()));
            }
            return new Lookup(Optional.of(new DirectoryNode(path)), revision);
        }
        if (!mayHaveOwn
                && calls.readableOf(ByteRange.below(Pairs.bytes(path.prefix()))).isEmpty()) {
            throw GrpcErrors.rejected(Reason.PERMISSION_DENIED, "permission denied", path, revision, reply.endpoint());
        }
        return new Lookup(own.isPresent() ? Optional.of(key(path, own.get())) : Optional.empty(), revision);
    }

    private KeyNode key(Key path, KeyValue pair) throws EtcdException, InterruptedException {
        return new KeyExpirations(calls).treeNode(path, pair);
    }

    /** A range of a directory's keys whose child names all follow the same prefix. */
    private record Part(ByteRange range, ByteString prefix) {
        /** The root has three parts: the keys with a leading separator, and those that sort before and after them. */
        static List<Part> of(Key directory, ByteString separator) {
            if (!directory.isRoot()) {
                ByteString prefix = Pairs.bytes(directory.prefix());
                return List.of(new Part(ByteRange.below(prefix), prefix));
            }
            ByteRange separated = ByteRange.below(separator);
            return List.of(
                    new Part(new ByteRange(ByteString.EMPTY, separator), ByteString.EMPTY),
                    new Part(separated, separator),
                    new Part(new ByteRange(separated.end(), ByteString.EMPTY), ByteString.EMPTY));
        }
    }

    @Override
    public Scan.Coverage scan(Scan scan, Scan.Sink sink) throws EtcdException, InterruptedException {
        return new RangeScan(calls, retries).read(scan, sink);
    }

    @Override
    public Counted countBelow(Key directory) throws EtcdException, InterruptedException {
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
    public long count(Key path) throws EtcdException, InterruptedException {
        return retries.read(() -> client.count(path).value().keys()
                + (path.isRoot() ? 0 : readAllOnce(List.of(path.own())).size()));
    }

    @Override
    public Changes deletedBy(Key path, long revision, Subtree.Bounds bounds) {
        try {
            return readsAt(revision, bounds).deletedBy(path);
        } catch (InterruptedException _) {
            return interrupted(path);
        }
    }

    @Override
    public Changes changedBy(String path, String json, long revision, Subtree.Bounds bounds) {
        try {
            return readsAt(revision, bounds).changedBy(RawRequest.parse("POST", path, Optional.of(json)));
        } catch (InterruptedException _) {
            return interrupted(Key.ROOT);
        }
    }

    private RevisionReads readsAt(long revision, Subtree.Bounds bounds) {
        return new RevisionReads(calls, revision, bounds, retries);
    }

    private static Changes interrupted(Key key) {
        Thread.currentThread().interrupt();
        return new Changes.Incomplete(Event.Type.DELETE, key, false);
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
            return outcome instanceof WriteOutcome.Applied(Event event)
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
            Key key = calls.path(Pairs.bytes(write.key().prefix())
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
    private Event withTtls(Write write, Event event) throws InterruptedException {

        long grantedSeconds = MutationLeases.grantedSeconds(write);
        KeyExpirations expirations = new KeyExpirations(calls);
        KeyNode node = grantedSeconds > 0 && event.node() instanceof KeyEntry written
                ? expirations.withTtl(written, Optional.of(Duration.ofSeconds(grantedSeconds)))
                : withTtl(event.node(), expirations);
        Optional<KeyNode> previous = event.prevNode().isPresent()
                ? Optional.of(withTtl(event.prevNode().get(), expirations))
                : Optional.empty();
        return event.withNodes(node, previous);
    }

    private static KeyNode withTtl(KeyNode node, KeyExpirations expirations) throws InterruptedException {
        try {
            return node instanceof KeyEntry entry ? expirations.withTtl(entry) : node;
        } catch (EtcdException _) {
            // The write was applied anyway.
            return node;
        }
    }
}
