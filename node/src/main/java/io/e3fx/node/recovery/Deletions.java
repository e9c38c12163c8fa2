package io.e3fx.node.recovery;

import com.google.protobuf.ByteString;
import io.e3fx.node.api.v3.LoggedRequest;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.V3Request;
import io.e3fx.snapshot.recovery.RecoveryListing.Cause;
import io.e3fx.snapshot.recovery.RecoveryListing.Deletion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Collects the deletions that removed most keys with a prefix. Confined to one thread.
 *
 * <p>Kubernetes and scripts delete one key or one batch per revision, so similar revisions form a series. A series ends
 * after a pause, or when as many keys have been created in its directories as it has deleted. Routine turnover thus
 * does not hide where a loss began.
 */
final class Deletions {
    private static final int MAX_COUNT = 20;

    /** The longest pause within a series. The log has no times. This also bounds the number of open series. */
    private static final int MAX_PAUSE_REVISIONS = 100;

    private static final Comparator<ByteString> KEY_ORDER = ByteString.unsignedLexicographicalComparator();

    /**
     * What the revisions of a series have in common.
     *
     * @param directoryName only the last part of the directory, because a Kubernetes namespace has one for each resource
     */
    private record Kind(Cause cause, String user, String directoryName, long keyCount) {}

    /** Who made a revision, and how. */
    record Author(Cause cause, String user) {
        static final Author UNKNOWN = new Author(Cause.UNKNOWN, "");

        static Author of(LoggedRequest.Store logged) {
            return new Author(
                    logged.request() instanceof V3Request.LeaseRevoke ? Cause.REVOKE : Cause.DELETE,
                    logged.caller() instanceof Caller.User user ? user.name() : "");
        }
    }

    private static final class Series {
        final Set<String> directories = new HashSet<>();
        Deletion deletion;
        long createdCount;

        Series(Deletion first) {
            deletion = first;
        }
    }

    private final ByteString prefix;
    private final Map<Kind, Series> open = new HashMap<>();
    private final TreeSet<Deletion> largest = new TreeSet<>(Comparator.comparingLong(Deletion::count)
            .thenComparingLong(Deletion::revision)
            .reversed());
    private long newestRevision;

    Deletions(ByteString prefix) {
        this.prefix = prefix;
    }

    /** Returns the changes of one revision. */
    static List<KeyValue> changes(Keyspace keyspace, long revision) {
        List<KeyValue> since = keyspace.changes(revision);
        return since.subList(0, since.size() - keyspace.changes(revision + 1).size());
    }

    /** Adds a revision. It is ignored if this one or a later one was added before. */
    void add(Keyspace keyspace, long revision, Cause cause, String user) {
        add(changes(keyspace, revision), revision, new Author(cause, user));
    }

    void add(List<KeyValue> changes, long revision, Author author) {
        if (revision <= newestRevision) {
            return;
        }
        newestRevision = revision;
        List<ByteString> deleted = new ArrayList<>();
        for (KeyValue change : changes) {
            ByteString key = ByteString.copyFrom(change.key().unsafeArray());
            if (key.startsWith(prefix) && change.isDeletion()) {
                deleted.add(key);
            } else if (key.startsWith(prefix) && change.version() == 1) {
                countCreation(directory(key));
            }
        }
        end(series -> series.createdCount >= series.deletion.count()
                || revision - series.deletion.lastRevision() > MAX_PAUSE_REVISIONS);
        if (!deleted.isEmpty()) {
            add(new Deletion(
                    revision,
                    revision,
                    author.cause(),
                    Collections.min(deleted, KEY_ORDER),
                    Collections.max(deleted, KEY_ORDER),
                    deleted.size(),
                    author.user()));
        }
    }

    private void countCreation(String directory) {
        for (Series series : open.values()) {
            series.createdCount += series.directories.contains(directory) ? 1 : 0;
        }
    }

    private void add(Deletion next) {
        String directory = directory(next.firstKey());
        var kind =
                new Kind(next.cause(), next.user(), directory.substring(directory.lastIndexOf('/') + 1), next.count());
        Series series = open.get(kind);
        if (series == null) {
            series = new Series(next);
            open.put(kind, series);
        } else {
            series.deletion = joined(series.deletion, next);
        }
        series.directories.add(directory);
    }

    private static Deletion joined(Deletion earlier, Deletion next) {
        return new Deletion(
                earlier.revision(),
                next.revision(),
                next.cause(),
                Collections.min(List.of(earlier.firstKey(), next.firstKey()), KEY_ORDER),
                Collections.max(List.of(earlier.lastKey(), next.lastKey()), KEY_ORDER),
                earlier.count() + next.count(),
                next.user());
    }

    private static String directory(ByteString key) {
        String name = key.toString(StandardCharsets.ISO_8859_1);
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    private void end(Predicate<Series> hasEnded) {
        open.values().stream().filter(hasEnded).forEach(series -> largest.add(series.deletion));
        open.values().removeIf(hasEnded);
        while (largest.size() > MAX_COUNT) {
            largest.removeLast();
        }
    }

    /** Ends all series, and returns the largest deletions. */
    List<Deletion> largestFirst() {
        end(_ -> true);
        return List.copyOf(largest);
    }
}
