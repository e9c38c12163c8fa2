package io.e3fx.app.operations;

import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result.Done;
import io.e3fx.app.session.Revisions;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Listing;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Reads the sources and targets of a transfer and builds its plan. Immutable. */
public final class TransferSurvey {

    public sealed interface Result {
        record Planned(TransferPlan plan) implements Result {}

        /** The keys exceed the limits of a plan. */
        record TooLarge(int nodesSoFar) implements Result {}

        /** A source key or directory does not exist. */
        record Missing(Key key) implements Result {}

        record Failed(Problem problem) implements Result {}

        record Cancelled() implements Result {}
    }

    /** etcd's default {@code --max-txn-ops}. */
    private static final int BATCH_KEYS = 128;

    /** The values that a plan replaces stay in memory with it. */
    private static final long MAX_EXISTING_BYTES = 256L << 20;

    private final KeyAccess sources;
    private final KeyAccess keys;
    private final OperationLimits limits;
    private final InstantSource clock;

    public TransferSurvey(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this(keys, keys, limits, clock);
    }

    /** Plans transfers whose sources and targets are in different keyspaces. */
    public TransferSurvey(KeyAccess sources, KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this.sources = sources;
        this.keys = keys;
        this.limits = limits;
        this.clock = clock;
    }

    /** Reads the sources and targets, and returns the plan. Blocks. */
    public Result survey(Transfer transfer, BooleanSupplier isCancelled, IntConsumer progress) {
        Instant began = clock.instant();
        List<Subtree> read = new ArrayList<>();
        int nodes = 0;
        long bytes = 0;
        for (Transfer.Route route : transfer.routes()) {
            int before = nodes;
            SubtreeReader.Bounds left = new SubtreeReader.Bounds(
                    Math.max(1, limits.planned().maxNodes() - nodes),
                    Math.max(1, limits.planned().maxValueBytes() - bytes));
            SubtreeReader.Result result = new SubtreeReader(sources, left)
                    .read(route.source(), isCancelled, count -> progress.accept(before + count));
            switch (result) {
                case SubtreeReader.Result.Read(Subtree subtree) -> {
                    read.add(subtree);
                    nodes += subtree.nodes().size();
                    bytes += subtree.valueBytes();
                }
                case SubtreeReader.Result.TooLarge(int seen) -> {
                    return new Result.TooLarge(nodes + seen);
                }
                case SubtreeReader.Result.Missing _ -> {
                    return new Result.Missing(route.source());
                }
                case SubtreeReader.Result.Failed(Problem problem) -> {
                    return new Result.Failed(problem);
                }
                case SubtreeReader.Result.Cancelled _ -> {
                    return new Result.Cancelled();
                }
            }
            if (nodes > limits.planned().maxNodes() || bytes > limits.planned().maxValueBytes()) {
                return new Result.TooLarge(nodes);
            }
        }
        return planned(transfer, read, isCancelled, began);
    }

    /**
     * Plans a transfer whose sources have already been read. Blocks while reading the targets.
     *
     * @param sources one subtree per route, with directories before their contents
     * @param began when reading began, for computing remaining TTLs
     */
    public Result planned(Transfer transfer, List<Subtree> sources, BooleanSupplier isCancelled, Instant began) {
        try {
            Optional<Revisions> revisions = keys.revisions();
            return revisions.isPresent()
                    ? plannedInV3(revisions.get(), transfer, sources, isCancelled, began)
                    : plannedInV2(
                            transfer,
                            sources.stream().map(TransferSurvey::withoutMarkers).toList(),
                            isCancelled,
                            began);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Cancelled();
        }
    }

    /** Reads only the targets themselves, however many other keys their directories have. */
    private Result plannedInV3(
            Revisions revisions, Transfer transfer, List<Subtree> sources, BooleanSupplier isCancelled, Instant began)
            throws InterruptedException {
        List<Key> targets = IntStream.range(0, sources.size())
                .boxed()
                .flatMap(i -> sources.get(i).nodes().stream()
                        .filter(node -> !node.isDirectory())
                        .map(node -> transfer.routes().get(i).place(node.key())))
                .toList();
        Map<Bytes, KeyNode> existing = new HashMap<>();
        long bytes = 0;
        for (int from = 0; from < targets.size(); from += BATCH_KEYS) {
            if (isCancelled.getAsBoolean()) {
                return new Result.Cancelled();
            }
            var read = keys.readAll(targets.subList(from, Math.min(targets.size(), from + BATCH_KEYS)));
            if (!(read instanceof Done<List<KeyNode>>(var nodes))) {
                return failed(read);
            }
            nodes.forEach(node -> existing.put(node.key().bytes(), node));
            bytes += nodes.stream().mapToLong(Subtree::valueBytes).sum();
            if (bytes > MAX_EXISTING_BYTES) {
                return new Result.TooLarge(existing.size());
            }
        }
        var ranges = revisions.unreadable();
        if (!(ranges instanceof Done<List<KeyRange>>(var unreadable))) {
            return failed(ranges);
        }
        Destination destination = new Destination.V3(
                existing,
                unreadable.stream()
                        .filter(range -> targets.stream().anyMatch(range::contains))
                        .toList());
        TransferPlan plan = TransferPlan.of(transfer, sources, destination, began);
        return plan.kind() == Transfer.Kind.FROM_SNAPSHOT
                ? withLiveLeases(revisions, plan, isCancelled)
                : new Result.Planned(plan);
    }

    private Result plannedInV2(Transfer transfer, List<Subtree> sources, BooleanSupplier isCancelled, Instant began) {
        Set<Key> targets = new HashSet<>();
        Set<Key> directories = new HashSet<>();
        Deque<Key> unread = new ArrayDeque<>();
        Map<Key, KeyNode> existing = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            Transfer.Route route = transfer.routes().get(i);
            if (Destination.V2.isValid(route.target())) {
                unread.add(route.target());
            }
            for (KeyNode node : sources.get(i).nodes()) {
                Key target = route.place(node.key());
                targets.add(target);
                if (node.isDirectory()) {
                    directories.add(target);
                }
            }
        }
        while (!unread.isEmpty()) {
            if (isCancelled.getAsBoolean()) {
                return new Result.Cancelled();
            }
            Wanted inside = new Wanted(targets);
            switch (keys.list(unread.pop(), inside)) {
                case ReadResult.Missing _ -> {}
                case ReadResult.Failed(Problem.Refused(EtcdError error)) -> {
                    if (error.is(ErrorCode.NOT_A_DIRECTORY)
                            && keys.read(Key.of(error.cause().orElse("")))
                                    instanceof ReadResult.Found(KeyNode above, long _)) {
                        existing.put(above.key(), above);
                    }
                    // Other rejections are reported when the target is written.
                }
                case ReadResult.Failed(Problem problem) -> {
                    return new Result.Failed(problem);
                }
                case ReadResult.Found(KeyNode found, long _) -> {
                    existing.put(found.key(), found);
                    for (KeyNode child : inside.children) {
                        existing.put(child.key(), child);
                        if (child.isDirectory() && directories.contains(child.key())) {
                            unread.push(child.key());
                        }
                    }
                }
            }
        }
        return new Result.Planned(TransferPlan.of(transfer, sources, new Destination.V2(existing), began));
    }

    /** v2 has real directories in place of the keys that mark them. */
    private static Subtree withoutMarkers(Subtree source) {
        return new Subtree(
                source.nodes().stream()
                        .filter(node -> !(node.isDirectoryMarker() && node.key().isOwn()))
                        .map(node -> node.isDirectoryMarker() ? KeyNode.directory(node.key()) : node)
                        .toList(),
                source.unreadable(),
                source.omitsHiddenKeys());
    }

    /** Asks for one lease at a time. */
    private static Result withLiveLeases(Revisions revisions, TransferPlan plan, BooleanSupplier isCancelled)
            throws InterruptedException {
        Set<Long> live = new HashSet<>();
        for (long lease : plan.writtenLeases().distinct().toList()) {
            if (isCancelled.getAsBoolean()) {
                return new Result.Cancelled();
            }
            var read = revisions.hasLease(lease);
            if (!(read instanceof Done<Boolean>(var exists))) {
                return failed(read);
            }
            if (exists) {
                live.add(lease);
            }
        }
        return new Result.Planned(plan.withLiveLeases(live));
    }

    private static Result failed(io.e3fx.app.session.Result<?> read) {
        return new Result.Failed(((io.e3fx.app.session.Result.Failed<?>) read).problem());
    }

    /** Collects only the children that are targets of the plan, because the directory may be very large. */
    private static final class Wanted implements Listing {
        private final Set<Key> targets;
        private final List<KeyNode> children = new ArrayList<>();

        Wanted(Set<Key> targets) {
            this.targets = targets;
        }

        @Override
        public void begin() {
            children.clear();
        }

        @Override
        public void child(KeyNode child) {
            if (targets.contains(child.key())) {
                children.add(child);
            }
        }

        @Override
        public void received(long bytes) {}
    }
}
