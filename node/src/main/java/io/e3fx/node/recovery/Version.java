package io.e3fx.node.recovery;

import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Lease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A row of a salvaged history, and where it comes from. */
record Version(KeyValue row, Origin origin) {
    /** Stands for a lost value, also after a put that keeps the value. */
    static final ByteString LOST_VALUE = ByteString.of("\0e3fx: the value is lost");

    /** The most reliable origin is first. */
    enum Origin {
        TREE,
        /** A request that is known to have succeeded. */
        WAL,
        /** An unused page, a leaf from before a compaction, or an old backup. */
        SPARE,
        /** A request that may have failed. */
        GUESS,
        CORRUPT,
        /** Only the key is known. */
        NAME
    }

    static Version named(ByteString key, long revision) {
        return new Version(new KeyValue(key, LOST_VALUE, revision, revision, 1, V3Lease.NONE), Origin.NAME);
    }

    /** Sorts by revision, and keeps only the most reliable version of a key at each. */
    static List<Version> merged(Stream<Version> versions) {
        List<Version> merged = new ArrayList<>();
        Map<ByteString, Version> current = new LinkedHashMap<>();
        long revision = 0;
        for (Version version :
                versions.sorted(Comparator.comparingLong(Version::revision)).toList()) {
            if (version.revision() > revision) {
                merged.addAll(current.values());
                current = new LinkedHashMap<>();
                revision = version.revision();
            }
            current.merge(
                    version.key(), version, (first, next) -> first.origin.compareTo(next.origin) < 0 ? first : next);
        }
        merged.addAll(current.values());
        return merged;
    }

    ByteString key() {
        return row.key();
    }

    long revision() {
        return row.modRevision();
    }

    boolean hasLostValue() {
        return row.value().equals(LOST_VALUE);
    }

    Version from(Origin other) {
        return new Version(row, other);
    }
}
