package io.e3fx.app.session;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Listing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Reads a directory with everything below it, in pages with v3 and one directory at a time with v2. It stops at a bound or
 * when it is cancelled, even in the middle of a response. Immutable.
 */
public final class SubtreeReader {

    /**
     * Limits on a read.
     *
     * @param maxNodes the maximum number of keys and directories
     * @param maxValueBytes the maximum total size of the values
     */
    public record Bounds(int maxNodes, long maxValueBytes) {
        public Bounds {
            if (maxNodes < 1 || maxValueBytes < 1) {
                throw new IllegalArgumentException("bounds must be positive");
            }
        }
    }

    public sealed interface Result {
        record Read(Subtree subtree) implements Result {}

        /**
         * The subtree exceeds the bounds.
         *
         * @param nodesSoFar the number of nodes seen before the read stopped
         */
        record TooLarge(int nodesSoFar) implements Result {}

        /** The key or directory does not exist. */
        record Missing() implements Result {}

        /** A directory could not be read. */
        record Failed(Problem problem) implements Result {}

        record Cancelled() implements Result {}
    }

    private final KeyAccess keys;
    private final Bounds bounds;

    public SubtreeReader(KeyAccess keys, Bounds bounds) {
        this.keys = keys;
        this.bounds = bounds;
    }

    /**
     * Reads the subtree at a path. Blocks.
     *
     * @param isCancelled checked before each request and while a response is being received
     * @param progress receives the number of nodes read so far
     */
    public Result read(Key path, BooleanSupplier isCancelled, IntConsumer progress) {
        return keys.revisions()
                .map(revisions -> readPages(revisions, path, isCancelled, progress))
                .orElseGet(() -> readDirectories(path, isCancelled, progress));
    }

    private Result readPages(Revisions revisions, Key path, BooleanSupplier isCancelled, IntConsumer progress) {
        Inside inside = new Inside(isCancelled, progress, 0, 0);
        try {
            switch (revisions.listWhole(path, inside)) {
                case io.e3fx.app.session.Result.Failed(Problem problem) -> {
                    return new Result.Failed(problem);
                }
                case io.e3fx.app.session.Result.Done(Boolean exists)
                when !exists -> {
                    return new Result.Missing();
                }
                case io.e3fx.app.session.Result.Done<Boolean> _ -> {}
            }
        } catch (Enough _) {
            return isCancelled.getAsBoolean() ? new Result.Cancelled() : new Result.TooLarge(inside.children.size());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Result.Cancelled();
        }
        List<KeyNode> nodes = inside.children;
        if (nodes.isEmpty() || !nodes.getFirst().key().equals(path)) {
            nodes.addFirst(KeyNode.directory(path));
        }
        progress.accept(nodes.size());
        return new Result.Read(new Subtree(nodes, inside.unreadable, false));
    }

    private Result readDirectories(Key path, BooleanSupplier isCancelled, IntConsumer progress) {
        List<KeyNode> nodes = new ArrayList<>();
        Deque<Key> unread = new ArrayDeque<>(List.of(path));
        long bytes = 0;
        while (!unread.isEmpty()) {
            Key next = unread.pop();
            Inside inside = new Inside(isCancelled, _ -> {}, nodes.size(), bytes);
            if (isCancelled.getAsBoolean()) {
                return new Result.Cancelled();
            }
            ReadResult result;
            try {
                result = keys.list(next, inside);
            } catch (Enough _) {
                return isCancelled.getAsBoolean()
                        ? new Result.Cancelled()
                        : new Result.TooLarge(nodes.size() + inside.children.size());
            }
            switch (result) {
                case ReadResult.Missing _
                when next.equals(path) -> {
                    return new Result.Missing();
                }
                case ReadResult.Missing _ -> {
                    // The directory was deleted after its parent was listed.
                    nodes.removeIf(node -> node.key().equals(next));
                }
                case ReadResult.Failed failed -> {
                    return new Result.Failed(failed.problem());
                }
                case ReadResult.Found found -> {
                    if (next.equals(path)) {
                        nodes.add(found.node());
                        bytes += Subtree.valueBytes(found.node());
                    }
                    nodes.addAll(inside.children);
                    bytes += inside.bytes;
                    inside.children.stream()
                            .filter(KeyNode::isDirectory)
                            .map(KeyNode::key)
                            .forEach(unread::push);
                }
            }
            if (nodes.size() > bounds.maxNodes() || bytes > bounds.maxValueBytes()) {
                return new Result.TooLarge(nodes.size());
            }
            progress.accept(nodes.size());
        }
        return new Result.Read(new Subtree(nodes, List.of(), nodes.getFirst().isDirectory()));
    }

    /** Aborts a listing. */
    private static final class Enough extends RuntimeException {
        private static final long serialVersionUID = 1;

        Enough() {
            super("read limit reached", null, false, false);
        }
    }

    /** Collects the nodes of one listing, and aborts it when the bounds are exceeded. */
    private final class Inside implements Listing {
        private final BooleanSupplier isCancelled;
        private final IntConsumer progress;
        private final int nodesBefore;
        private final long bytesBefore;
        private final List<KeyNode> children = new ArrayList<>();
        private final List<KeyRange> unreadable = new ArrayList<>();
        private long bytes;

        Inside(BooleanSupplier isCancelled, IntConsumer progress, int nodesBefore, long bytesBefore) {
            this.isCancelled = isCancelled;
            this.progress = progress;
            this.nodesBefore = nodesBefore;
            this.bytesBefore = bytesBefore;
        }

        @Override
        public void begin() {
            children.clear();
            unreadable.clear();
            bytes = 0;
        }

        @Override
        public void unreadable(KeyRange range) {
            unreadable.add(range);
        }

        @Override
        public void child(KeyNode child) {
            children.add(child);
            bytes += Subtree.valueBytes(child);
            boolean isTooMuch =
                    nodesBefore + children.size() > bounds.maxNodes() || bytesBefore + bytes > bounds.maxValueBytes();
            if (isTooMuch) {
                throw new Enough();
            }
        }

        @Override
        public void received(long count) {
            progress.accept(nodesBefore + children.size());
            if (isCancelled.getAsBoolean()) {
                throw new Enough();
            }
        }
    }
}
