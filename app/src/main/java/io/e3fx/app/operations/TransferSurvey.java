package io.e3fx.app.operations;

import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.Result.Done;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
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

/** Reads what a transfer would take and what is where it would go, and makes the plan. Immutable. */
public final class TransferSurvey {

    /** What reading gave. Immutable. */
    public sealed interface Result {
        /** All was read. */
        record Planned(TransferPlan plan) implements Result {}

        /** It is more than one plan may hold. */
        record TooLarge(int nodesSoFar) implements Result {}

        /** There is nothing of that name. */
        record Missing(Key key) implements Result {}

        /** It could not be read. */
        record Failed(Problem problem) implements Result {}

        /** It was told to end. */
        record Cancelled() implements Result {}
    }

    private final KeyAccess sources;
    private final KeyAccess keys;
    private final OperationLimits limits;
    private final InstantSource clock;

    /** Reads no more than the limits allow. */
    public TransferSurvey(KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this(keys, keys, limits, clock);
    }

    /** The same where what is taken is in another store than the places where it goes. */
    public TransferSurvey(KeyAccess sources, KeyAccess keys, OperationLimits limits, InstantSource clock) {
        this.sources = sources;
        this.keys = keys;
        this.limits = limits;
        this.clock = clock;
    }

    /** Reads; waits for the answers. */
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
     * Compares what was read with what is at the targets; waits for the answers.
     *
     * @param sources for each route, directories before what is in them
     * @param began when reading began, for times to live
     */
    public Result planned(Transfer transfer, List<Subtree> sources, BooleanSupplier isCancelled, Instant began) {
        Set<Key> targets = new HashSet<>();
        Set<Key> directories = new HashSet<>();
        Deque<Key> unread = new ArrayDeque<>();
        Map<Key, KeyNode> existing = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            Transfer.Route route = transfer.routes().get(i);
            if (sources.get(i).directoryCount() < 2 || !readInPages(route.target(), existing, isCancelled)) {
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
                    // What else is refused is told when something is made there.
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
        TransferPlan plan = TransferPlan.of(transfer, sources, existing, began);
        return plan.kind() == Transfer.Kind.FROM_SNAPSHOT
                ? withLiveLeases(plan, isCancelled)
                : new Result.Planned(plan);
    }

    /**
     * Asks for one lease at a time. One that the user may not read counts as gone, and so does one in its last second, which is how
     * the client reports a missing lease.
     */
    private Result withLiveLeases(TransferPlan plan, BooleanSupplier isCancelled) {
        Set<Long> live = new HashSet<>();
        try {
            for (long lease : plan.writtenLeases().distinct().toList()) {
                if (isCancelled.getAsBoolean()) {
                    return new Result.Cancelled();
                }
                switch (keys.leaseExpiration(lease)) {
                    case Done<Optional<Instant>>(var end) ->
                        end.filter(clock.instant().plusSeconds(1)::isBefore).ifPresent(_ -> live.add(lease));
                    case io.e3fx.app.session.Result.Failed<Optional<Instant>>(var problem) -> {
                        return new Result.Failed(problem);
                    }
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Cancelled();
        }
        return new Result.Planned(plan.withLiveLeases(live));
    }

    /** Reads a v3 target at once, unless it is larger than a plan. Returns whether it did. */
    private boolean readInPages(Key target, Map<Key, KeyNode> existing, BooleanSupplier isCancelled) {
        if (keys.revisions().isPresent()
                && new SubtreeReader(keys, limits.planned()).read(target, isCancelled, _ -> {})
                        instanceof SubtreeReader.Result.Read(Subtree there)) {
            there.nodes().forEach(node -> existing.put(node.key(), node));
            return true;
        }
        return false;
    }

    /** Of a directory, which may be very large, the children where something shall go: no more than the plan has. */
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
