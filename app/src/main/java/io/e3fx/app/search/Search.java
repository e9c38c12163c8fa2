package io.e3fx.app.search;

import io.e3fx.app.session.KeyScan;
import io.e3fx.app.session.Problem;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import io.e3fx.launcher.client.Listing;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Streams a subtree and reports the keys that match a query, without retaining their values. Used once, by one thread.
 */
final class Search implements Listing {

    /** The search stops at this many hits, which is more than a user would go through. */
    static final int MOST_HITS = 10_000;

    /** The number of scanned keys between progress reports. */
    private static final int STEP = 1_000;

    /** An update from a running search. Immutable. */
    sealed interface News {
        /** A key or directory was found. */
        record Found(Hit hit) implements News {}

        /** The number of keys and directories scanned so far. */
        record Looked(long count) implements News {}
    }

    /** The outcome of a search. Immutable. */
    sealed interface End {
        /**
         * The whole subtree was scanned.
         *
         * @param refusedCount the number of v2 directories or v3 ranges that the user may not read
         */
        record Done(int refusedCount) implements End {}

        /** The search stopped at {@link #MOST_HITS} hits. */
        record Full() implements End {}

        /** Matching timed out on this key. */
        record TooSlow(Key key) implements End {}

        /** The rest could not be read. */
        record Failed(Problem problem) implements End {}
    }

    private final Query query;
    private final Consumer<? super News> listener;
    private final Set<Key> found = new HashSet<>();
    private final Set<KeyRange> unreadable = new HashSet<>();
    private long lookedCount;

    Search(Query query, Consumer<? super News> listener) {
        this.query = query;
        this.listener = listener;
    }

    /** Runs the search. Blocks; interruption cancels it. */
    End run(KeyScan keys, Key directory) throws InterruptedException {
        try {
            return switch (keys.read(directory, this)) {
                case KeyScan.Result.Done(int refusedCount) -> new End.Done(refusedCount + unreadable.size());
                case KeyScan.Result.Failed(Problem problem) -> new End.Failed(problem);
            };
        } catch (FullException _) {
            return new End.Full();
        } catch (Query.TooSlowException slow) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return new End.TooSlow(slow.key());
        } finally {
            listener.accept(new News.Looked(lookedCount));
        }
    }

    @Override
    public void begin() {}

    @Override
    public void child(KeyNode child) {
        lookedCount++;
        if (lookedCount % STEP == 0) {
            listener.accept(new News.Looked(lookedCount));
        }
        query.hit(child).filter(hit -> found.add(hit.key())).ifPresent(hit -> {
            listener.accept(new News.Found(hit));
            if (found.size() == MOST_HITS) {
                throw new FullException();
            }
        });
    }

    @Override
    public void unreadable(KeyRange range) {
        unreadable.add(range);
    }

    @Override
    public boolean wantsValues() {
        return query.wantsValues();
    }

    @Override
    public boolean wantsTime(KeyNode child) {
        return query.wantsTime() && query.hitAtAnyTime(child).isPresent();
    }

    @Override
    public void received(long bytes) {}

    /** Aborts the scan at the hit limit. */
    private static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException() {
            super("result limit reached", null, false, false);
        }
    }
}
