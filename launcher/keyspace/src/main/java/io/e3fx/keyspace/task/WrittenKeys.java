package io.e3fx.keyspace.task;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys that one change has put or deleted, as the cluster has confirmed. It holds no values. Immutable.
 *
 * @param named the first keys, sorted; all of them if {@code count} is not larger
 * @param prefix what all keys begin with
 * @param types what may have been done to them
 * @param firstRevision absent unless the revision of every write is known
 * @param writes every write, or else none
 */
public record WrittenKeys(
        List<Key> named,
        int count,
        Bytes prefix,
        Set<EventType> types,
        OptionalLong firstRevision,
        OptionalLong lastRevision,
        List<KeyWrite> writes) {

    public static final int MAX_NAMED = 10;

    /** Of a larger change, only the summary is kept. A moved key has two writes. */
    public static final int MAX_WRITES = 200_000;

    /** Limits the total size of the keys in {@link #writes}. */
    static final long MAX_KEY_BYTES = 64 << 20;

    public static final WrittenKeys NONE = new Collector().collected();

    public WrittenKeys {
        named = List.copyOf(named);
        types = Set.copyOf(types);
        writes = List.copyOf(writes);
    }

    public static WrittenKeys of(List<KeyWrite> writes) {
        Collector collector = new Collector();
        collector.add(writes);
        return collector.collected();
    }

    public boolean namesAll() {
        return named.size() == count;
    }

    /** Whether it is known of each key if it was put or deleted. */
    public boolean tellsPutsFromDeletes() {
        return !writes.isEmpty() || types.size() == 1;
    }

    /** Returns all keys, sorted, if the writes are known, and otherwise the named ones. */
    public List<Key> known() {
        return writes.isEmpty()
                ? named
                : writes.stream().map(KeyWrite::key).distinct().sorted().toList();
    }

    public WrittenKeys withWrites(List<KeyWrite> all) {
        return new WrittenKeys(named, count, prefix, types, firstRevision, lastRevision, all);
    }

    /** Collects the writes of a running change. Thread-safe. */
    public static final class Collector {
        private final NavigableSet<Key> named = new TreeSet<>();
        private final Set<EventType> types = EnumSet.noneOf(EventType.class);
        private final List<KeyWrite> writes = new ArrayList<>();
        private final Set<Key> listed = new HashSet<>();
        private Bytes prefix = Bytes.EMPTY;
        private OptionalLong firstRevision = OptionalLong.empty();
        private OptionalLong lastRevision = OptionalLong.empty();
        private int count;
        private long keyBytes;
        private boolean listsAll = true;
        private boolean lacksRevision;

        public synchronized void add(List<KeyWrite> more) {
            for (KeyWrite write : more) {
                summarize(write);
                keyBytes += write.key().bytes().size();
                if (writes.size() == MAX_WRITES || keyBytes > MAX_KEY_BYTES) {
                    stopListing();
                }
                if (listsAll) {
                    writes.add(write);
                    listed.add(write.key());
                }
            }
        }

        private void summarize(KeyWrite write) {
            Bytes name = write.key().bytes();
            prefix = count == 0 ? name : commonPrefix(prefix, name);
            if (!listed.contains(write.key())) {
                count++;
            }
            named.add(write.key());
            if (named.size() > MAX_NAMED) {
                named.removeLast();
            }
            types.add(write.type());
            write.revision().ifPresentOrElse(this::addRevision, () -> lacksRevision = true);
        }

        /** Adds keys that are not at hand. They lie between added ones, and were written together with those. */
        public synchronized void addBetween(int unlistedCount) {
            count += unlistedCount;
            stopListing();
        }

        /** Adds keys that are not at hand, and can be in any directory. Call it after adding the others. */
        public synchronized void addAnywhere(int unlistedCount) {
            addBetween(unlistedCount);
            prefix = Bytes.EMPTY;
        }

        /** Notes a revision at which the change has written, even if its keys are unknown. */
        public synchronized void addRevision(long revision) {
            firstRevision = OptionalLong.of(Math.min(revision, firstRevision.orElse(revision)));
            lastRevision = OptionalLong.of(Math.max(revision, lastRevision.orElse(revision)));
        }

        private void stopListing() {
            listsAll = false;
            writes.clear();
        }

        private static Bytes commonPrefix(Bytes one, Bytes other) {
            return other.startsWith(one) ? one : one.slice(0, Arrays.mismatch(one.toArray(), other.toArray()));
        }

        public synchronized WrittenKeys collected() {
            OptionalLong first = lacksRevision ? OptionalLong.empty() : firstRevision;
            return new WrittenKeys(List.copyOf(named), count, prefix, types, first, lastRevision, writes);
        }
    }
}
