package io.e3fx.app.keys.tree;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.live.Read;
import io.e3fx.app.keys.live.Reads;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess.Lookup;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Polls the keys that can change without a watch event: v2's hidden keys, and overdue keys. A key is overdue if its TTL
 * has elapsed but no expiry event has arrived, perhaps because the TTL was refreshed. Confined to the FX thread.
 */
final class Rereads {

    /** The maximum number of hidden v2 keys to track. Each tracked key is polled every few seconds. */
    static final int MAX_HIDDEN_KEYS = 50;

    /** A hidden v2 directory with more children than this is not polled. It is reloaded only on request. */
    static final int MAX_HIDDEN_CHILDREN = 1000;

    /** The maximum number of keys with an elapsed TTL that one tick examines. */
    private static final int MAX_OVERDUE = 1000;

    /** The maximum number of concurrent reads of keys whose TTL has elapsed. */
    static final int MAX_IN_FLIGHT = 16;

    /**
     * The maximum number of overdue keys in a directory that are read one by one. If there are more, the whole
     * directory is reloaded. A key is overdue if it is still in the tree after its TTL has elapsed.
     */
    static final int MAX_SINGLE_READS = 16;

    /**
     * How long after a key's expiration time to wait for the expiry event before polling the key. The event can be
     * late, because members remove expired keys only twice a second and their clocks differ slightly.
     */
    static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration HIDDEN_INTERVAL = Duration.ofSeconds(10);

    /**
     * The polling interval for a key that still exists unchanged after its expiration time. Clock skew can cause this.
     */
    static final Duration OVERDUE_INTERVAL = Duration.ofSeconds(15);

    interface Receiver {
        /** Receives what was found at a path, and the changes that have followed. */
        void accept(TreePath path, Lookup found, List<Event> later);
    }

    private final Reads reads;
    private final Supplier<KeyTree> tree;
    private final Receiver done;
    private final Consumer<TreePath> readDirectory;
    private final Set<TreePath> hidden = new LinkedHashSet<>();
    private final Map<TreePath, Instant> nextTimes = new HashMap<>();
    private Instant nextHidden = Instant.MIN;

    /**
     * Creates the poller for one tree.
     *
     * @param done receives the result of each successful read
     * @param readDirectory reloads a whole directory
     */
    Rereads(LiveReads live, Supplier<KeyTree> tree, Receiver done, Consumer<TreePath> readDirectory) {
        reads = live.reads(Reads.Kind.SHOWN);
        this.tree = tree;
        this.done = done;
        this.readDirectory = readDirectory;
    }

    /** Starts tracking a hidden key, evicting the oldest one if there are too many. */
    void track(TreePath key) {
        if (hidden.add(key) && hidden.size() > MAX_HIDDEN_KEYS) {
            hidden.remove(hidden.iterator().next());
        }
        read(key);
    }

    /** Reads the directory's tracked hidden keys, which its listing omits. */
    void directoryLoaded(TreePath directory) {
        for (TreePath key : List.copyOf(hidden)) {
            if (key.parent().equals(directory)) {
                read(key);
            }
        }
    }

    /** Starts the reads that are due. Call about once a second. */
    void tick(Instant now) {
        if (!now.isBefore(nextHidden)) {
            nextHidden = now.plus(HIDDEN_INTERVAL);
            readHidden();
        }
        readOverdue(now);
    }

    private void readHidden() {
        for (TreePath directory : tree.get().loadedDirectories()) {
            int size = tree.get()
                    .listed(directory)
                    .map(loaded -> loaded.children().size())
                    .orElse(0);
            boolean isInHidden = tree.get().isHidden(directory)
                    || directory.ancestors().stream().anyMatch(tree.get()::isHidden);
            if (isInHidden && size <= MAX_HIDDEN_CHILDREN) {
                readDirectory.accept(directory);
            }
        }
        hidden.stream().filter(key -> tree.get().directory(key).isEmpty()).forEach(this::read);
    }

    private void readOverdue(Instant now) {
        Map<TreePath, Set<TreePath>> due = new HashMap<>();
        for (TreeEntry entry : tree.get().expired(now.minus(GRACE).toEpochMilli(), MAX_OVERDUE)) {
            due.computeIfAbsent(entry.key().parent(), _ -> new LinkedHashSet<>())
                    .add(entry.key());
        }
        nextTimes.values().removeIf(time -> !time.isAfter(now));
        due.forEach((directory, keys) -> {
            if (keys.size() > MAX_SINGLE_READS) {
                if (nextTimes.putIfAbsent(directory, now.plus(OVERDUE_INTERVAL)) == null) {
                    readDirectory.accept(directory);
                }
                return;
            }
            for (TreePath key : keys) {
                if (reads.scopes().count() < MAX_IN_FLIGHT
                        && nextTimes.putIfAbsent(key, now.plus(OVERDUE_INTERVAL)) == null) {
                    read(key);
                }
            }
        });
    }

    /**
     * Whether the key's TTL was refreshed: the expiration that was read differs from the one in the tree. Such a key is
     * polled without backoff when its new TTL elapses.
     */
    private boolean isRenewed(TreePath key, Lookup result) {
        return result.node()
                .filter(node -> !node.expiration().equals(tree.get().entry(key).flatMap(TreeEntry::expiration)))
                .isPresent();
    }

    private void read(TreePath key) {
        reads.add(Read.ofLookup(key, keys -> keys.lookUp(key, Listing.NONE), response -> show(key, response), _ -> {}));
    }

    private void show(TreePath key, Read.Response<Lookup> response) {
        if (response.isBehind()) {
            // The row is probably newer.
            return;
        }
        if (response.value().node().isEmpty()) {
            hidden.remove(key);
        }
        if (isRenewed(key, response.value())) {
            nextTimes.remove(key);
        }
        done.accept(key, response.value(), response.later());
    }
}
