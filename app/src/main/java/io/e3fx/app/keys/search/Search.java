package io.e3fx.app.keys.search;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyNode;
import io.e3fx.client.kv.Scan;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Streams a subtree and reports the keys that match a query, without retaining their values. Used once, by one thread.
 */
final class Search implements Scan.Sink {

    /** The search stops at this many hits, which is more than a user would go through. */
    static final int MAX_HITS = 10_000;

    /** The number of scanned keys between progress reports. */
    private static final int STEP = 1_000;

    /** An update from a running search. Immutable. */
    sealed interface Update {
        /** A key or directory was found. */
        record Found(Hit hit) implements Update {}

        /** The number of keys and directories scanned so far. */
        record Scanned(long count) implements Update {}
    }

    /** The outcome of a search. Immutable. */
    sealed interface End {
        /**
         * The whole subtree was scanned.
         *
         * @param deniedCount the number of v2 directories or v3 ranges that the user may not read
         */
        record Done(int deniedCount) implements End {}

        /** The search stopped at {@link #MAX_HITS} hits. */
        record Full() implements End {}

        /** Matching timed out on this key. */
        record TooSlow(Key key) implements End {}
    }

    private final Query query;
    private final Consumer<? super Update> listener;
    private final Set<Key> found = new HashSet<>();

    private long scannedCount;

    /** The directory of the previous key; absent if the store reports its directories itself. */
    private Optional<Key> openDirectory = Optional.empty();

    Search(Query query, Consumer<? super Update> listener) {
        this.query = query;
        this.listener = listener;
    }

    /** Runs the search. Blocks; interruption cancels it. */
    End run(KeyAccess keys, Key directory) throws EtcdException, InterruptedException {
        openDirectory = keys.revisions().map(_ -> directory);
        try {
            return new End.Done(keys.scan(Scan.below(directory, query.wantsValues()), this)
                    .unreadable()
                    .size());
        } catch (FullException _) {
            return new End.Full();
        } catch (Query.TooSlowException slow) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return new End.TooSlow(slow.key());
        } finally {
            listener.accept(new Update.Scanned(scannedCount));
        }
    }

    @Override
    public void entry(KeyEntry entry) {
        if (openDirectory.isPresent()) {
            // The tree shows prefixes as directories, so the search matches prefixes too. Keys with the same prefix
            // arrive consecutively.
            Key parent = entry.key().parent();
            Deque<KeyNode> entered = new ArrayDeque<>();
            for (Key above = parent; !openDirectory.get().isAtOrBelow(above); above = above.parent()) {
                entered.push(new DirectoryNode(above));
            }
            entered.forEach(this::match);
            openDirectory = Optional.of(parent);
        }
        match(entry);
    }

    @Override
    public void subdirectory(DirectoryNode directory) {
        match(directory);
    }

    private void match(KeyNode node) {
        scannedCount++;
        if (scannedCount % STEP == 0) {
            listener.accept(new Update.Scanned(scannedCount));
        }
        query.hit(node).filter(hit -> found.add(hit.key())).ifPresent(hit -> {
            listener.accept(new Update.Found(hit));
            if (found.size() == MAX_HITS) {
                throw new FullException();
            }
        });
    }

    @Override
    public boolean wantsTtl(KeyEntry entry) {
        return query.wantsTime() && query.hitIgnoringTtl(entry).isPresent();
    }

    /** Aborts the scan at the hit limit. */
    private static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException() {
            super("result limit reached", null, false, false);
        }
    }
}
