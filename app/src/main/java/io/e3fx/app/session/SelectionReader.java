package io.e3fx.app.session;

import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdError;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.SubtreeListing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Streams selected keys and subtrees, and reports the ranges that the user may not read. Thread-safe. */
public final class SelectionReader {

    /** Receives the keys on the reading thread. An exception aborts the read and propagates. */
    public interface Sink {
        /** A key with its value and TTL. */
        void key(KeyNode node);

        /** A directory; those that are only a view of a prefix are omitted. */
        void directory(KeyNode node, boolean isEmpty);

        /** A range that the user may not read. */
        void unreadable(KeyRange range);

        /** Sets the position to which {@link #reset} returns. */
        void mark();

        /** Discards what was received since the mark, because a member failed and another one sends it again. */
        void reset();
    }

    private static final int NOT_FOUND = 404;

    private final KeyAccess keys;
    private final Optional<SubtreeListing> pages;

    SelectionReader(KeyAccess keys, Optional<SubtreeListing> pages) {
        this.keys = keys;
        this.pages = pages;
    }

    /**
     * Whether keys are read at a single revision, in key order. Otherwise a directory's keys come first, then its
     * subdirectories from last to first.
     */
    public boolean hasRevisions() {
        return pages.isPresent();
    }

    /** Streams the selection to the sink, and returns the revision of the read, if any. Blocks. */
    public Result<OptionalLong> read(List<Key> selection, Sink sink) throws InterruptedException {
        if (pages.isPresent()) {
            Response response = new Response(sink);
            return Result.of(() -> OptionalLong.of(pages.get().listAtOneRevision(selection, response)));
        }
        for (Key top : selection) {
            Optional<Problem> problem = readDirectories(top, sink);
            if (problem.isPresent()) {
                return new Result.Failed<>(problem.get());
            }
        }
        return new Result.Done<>(OptionalLong.empty());
    }

    private Optional<Problem> readDirectories(Key top, Sink sink) throws InterruptedException {
        Deque<Key> unread = new ArrayDeque<>(List.of(top));
        while (!unread.isEmpty()) {
            Key next = unread.pop();
            Response response = new Response(sink);
            ReadResult result = keys.list(next, response);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            switch (result) {
                case ReadResult.Failed(Problem problem) -> {
                    return Optional.of(problem);
                }
                case ReadResult.Missing _
                when next.equals(top) -> {
                    return Optional.of(notFound(top));
                }
                // Deleted since its parent was listed.
                case ReadResult.Missing _ -> sink.reset();
                case ReadResult.Found(KeyNode node, var _) when !node.isDirectory() -> sink.key(node);
                case ReadResult.Found(KeyNode node, var _) -> {
                    sink.directory(node, response.isEmpty);
                    response.directories.forEach(unread::push);
                }
            }
        }
        return Optional.empty();
    }

    private static Problem notFound(Key key) {
        return new Problem.Refused(new EtcdError(
                NOT_FOUND,
                OptionalInt.of(ErrorCode.KEY_NOT_FOUND),
                "Key not found",
                Optional.of(key.toString()),
                OptionalLong.empty()));
    }

    private static final class Response implements Listing {
        private final Sink sink;
        private final List<Key> directories = new ArrayList<>();
        private boolean isEmpty = true;

        Response(Sink sink) {
            this.sink = sink;
            sink.mark();
        }

        @Override
        public void begin() {
            sink.reset();
            directories.clear();
            isEmpty = true;
        }

        @Override
        public void child(KeyNode child) {
            isEmpty = false;
            if (!child.isDirectory()) {
                sink.key(child);
            } else {
                directories.add(child.key());
            }
        }

        @Override
        public void unreadable(KeyRange range) {
            sink.unreadable(range);
        }

        @Override
        public void received(long bytes) {}
    }
}
