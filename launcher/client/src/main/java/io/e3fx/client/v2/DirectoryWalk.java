package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.tree.Walk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

/**
 * Scans a v2 store depth first. Each directory is one page of the scan. In mode {@link Walk.Mode#BELOW}, subdirectories
 * are visited from first to last. In other modes they are visited from last to first, which is their order in exported
 * files. Used once, by one thread.
 */
public final class DirectoryWalk {
    private final KeyAccess keys;
    private final List<KeyRange> unreadable = new ArrayList<>();
    private boolean hasListed;

    public DirectoryWalk(KeyAccess keys) {
        this.keys = keys;
    }

    public Scan.Coverage read(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {

        for (TreePath top : walk.paths()) {
            Deque<TreePath> unread = new ArrayDeque<>(List.of(top));
            while (!unread.isEmpty()) {
                TreePath next = unread.pop();
                visit(next, next.equals(top), walk, sink).forEach(unread::push);
                sink.pageEnded(new Scan.Page(0, unread.isEmpty()));
            }
        }
        return new Scan.Coverage(OptionalLong.empty(), unreadable, hasListed);
    }

    /** Implements {@link KeyAccess#subtree}. Fails if any part is unreadable. */
    public Subtree subtree(TreePath path, ReadBounds bounds, IntConsumer progress)
            throws EtcdException, InterruptedException {
        SubtreeCollector collector = new SubtreeCollector(path, bounds, progress);
        Scan.Coverage coverage = read(Walk.subtree(path), collector);
        DirectoryTree tree = new DirectoryTree(collector.existing(), coverage.omitsHiddenKeys());
        progress.accept(tree.listing().size());
        return hasListed ? tree : Subtree.of(tree.keys());
    }

    /** Returns the sink itself if it is a {@link TreeSink}, and otherwise an adapter that ignores directories. */
    private static TreeSink forDirectories(Scan.Sink<KeyRow> sink) {
        return sink instanceof TreeSink tree ? tree : sink::entry;
    }

    /** Passes one node and its children to the sink. Returns the node's subdirectories in reverse visiting order. */
    private List<TreePath> visit(TreePath path, boolean isTop, Walk walk, Scan.Sink<KeyRow> sink)
            throws EtcdException, InterruptedException {
        boolean isBelow = walk.mode() == Walk.Mode.BELOW;
        Response response = new Response(sink, walk.wantsValues());
        Optional<KeyNode> node = list(path, response, isBelow);
        if (!isTop && !isBelow && node.filter(DirectoryNode.class::isInstance).isEmpty()) {
            forDirectories(sink).omitted(path, TreeSink.Omission.DELETED);
        }
        if (node.isEmpty()) {
            if (isTop && !isBelow) {
                throw RejectedException.notFound(path.toString());
            }
            response.begin();
        } else if (node.get() instanceof DirectoryNode directory) {
            hasListed = true;
            if (isTop && !isBelow && directory.path().equals(path)) {
                forDirectories(sink).directory(directory);
            }
            if (response.isEmpty || directory.expires()) {
                forDirectories(sink)
                        .omitted(
                                directory.path(),
                                response.isEmpty ? TreeSink.Omission.EMPTY_DIRECTORY : TreeSink.Omission.DIRECTORY_TTL);
            }
        } else if (!isBelow && node.get() instanceof KeyRow entry) {
            sink.entry(entry);
        }
        return isBelow ? response.directories.reversed() : response.directories;
    }

    private Optional<KeyNode> list(TreePath path, Response response, boolean skipsUnreadable)
            throws EtcdException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            KeyAccess.Lookup found = keys.list(path, response);
            forDirectories(response.sink).listedAt(found.revision());
            return found.node();
        } catch (SinkException aborted) {
            throw aborted.failure;
        } catch (RejectedException rejected) {
            if (ErrorCode.of(rejected.error()) == ErrorCode.NOT_A_DIRECTORY) {
                // Nothing exists below a key.
                return Optional.empty();
            }
            if (!skipsUnreadable || !rejected.is(EtcdException.Reason.PERMISSION_DENIED)) {
                throw rejected;
            }
            // Record the keys in the directory as unreadable. For /dir, that is the range from "/dir/" to "/dir0",
            // because '0' follows '/'.
            unreadable.add(new KeyRange(path.prefix(), path.bytes().concat(Bytes.of("0"))));
            return Optional.empty();
        }
    }

    /** Wraps the sink's checked exception, so that it can propagate through a {@link Listing} callback. */
    private static final class SinkException extends RuntimeException {
        private final EtcdException failure;

        SinkException(EtcdException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    private static final class Response implements Listing {
        private final Scan.Sink<KeyRow> sink;
        private final boolean wantsValues;
        private final List<TreePath> directories = new ArrayList<>();
        private boolean isEmpty = true;

        Response(Scan.Sink<KeyRow> sink, boolean wantsValues) {
            this.sink = sink;
            this.wantsValues = wantsValues;
        }

        @Override
        public void begin() {
            if (!isEmpty) {
                sink.pageDiscarded();
            }
            directories.clear();
            isEmpty = true;
        }

        @Override
        public void child(KeyNode child) {
            isEmpty = false;
            try {
                if (child instanceof KeyRow entry) {
                    sink.entry(entry);
                } else if (child instanceof DirectoryNode directory
                        && forDirectories(sink).wantsDirectory(directory.path())) {
                    directories.add(directory.path());
                    forDirectories(sink).directory(directory);
                }
            } catch (EtcdException failure) {
                throw new SinkException(failure);
            }
        }

        @Override
        public boolean wantsValues() {
            return wantsValues;
        }
    }
}
