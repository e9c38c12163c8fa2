package io.e3fx.app.keys.operations;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.KeyDifference;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.LongStream;

/**
 * Finds the rows of one preview in another, by key. A row has its target and its source, which stays the same if the user
 * corrects the destination of a move. The keys may be on disk, so only their 64-bit hashes are held. Immutable.
 */
final class RowKeys {
    /** The keys of some rows. Immutable. */
    static final class KeySet {
        static final KeySet EMPTY = new KeySet(LongStream.empty());

        private final long[] sorted;

        private KeySet(LongStream hashes) {
            sorted = hashes.sorted().toArray();
        }

        KeySet plus(KeySet other) {
            return new KeySet(LongStream.concat(LongStream.of(minus(other).sorted), LongStream.of(other.sorted)));
        }

        KeySet minus(KeySet other) {
            return new KeySet(LongStream.of(sorted).filter(hash -> !other.has(hash)));
        }

        private boolean has(long hash) {
            return Arrays.binarySearch(sorted, hash) >= 0;
        }
    }

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final BitSet changes = new BitSet();
    private final long[] targets;
    private final long[] sources;

    /** Reads the keys of the rows that can be selected. Blocks; an interrupt closes the differences. */
    RowKeys(Differences differences) throws InterruptedException {
        for (Kind kind : Kind.values()) {
            if (kind.isApplicable()) {
                changes.or(differences.rows(kind));
            }
        }
        targets = new long[changes.length()];
        sources = new long[changes.length()];
        for (int row = changes.nextSetBit(0); row >= 0; row = changes.nextSetBit(row + 1)) {
            if (Thread.interrupted()) {
                differences.close();
                throw new InterruptedException();
            }
            KeyDifference difference = differences.get(row);
            targets[row] = hash(difference.key());
            // In a move, one row's source may be another's target.
            sources[row] = ~hash(difference.wanted().map(KeyEntry::key).orElse(difference.key()));
        }
    }

    private static long hash(Key key) {
        long hash = FNV_OFFSET;
        for (byte next : key.bytes().toArray()) {
            hash = (hash ^ Byte.toUnsignedInt(next)) * FNV_PRIME;
        }
        return hash;
    }

    KeySet keysOf(BitSet rows) {
        return new KeySet(rows.stream()
                .filter(changes::get)
                .boxed()
                .flatMapToLong(row -> LongStream.of(targets[row], sources[row])));
    }

    BitSet rowsOf(KeySet keys) {
        BitSet rows = new BitSet();
        changes.stream()
                .filter(row -> keys.has(targets[row]) || keys.has(sources[row]))
                .forEach(rows::set);
        return rows;
    }
}
