package io.e3fx.node.v3;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A checksum of all readable data up to a revision. It is the same on members with the same data, regardless of how
 * much compacted history each has freed. Takes time proportional to the size of the store.
 */
public final class KeyspaceHash {
    private KeyspaceHash() {}

    /**
     * Returns the keyspace's hash as an unsigned 32-bit value. {@code atRevision} must be neither compacted nor in the
     * future.
     */
    public static int of(Keyspace keyspace, long atRevision) {
        CRC32C checksum = new CRC32C();
        ByteBuffer numbers = ByteBuffer.allocate(4 * Long.BYTES);
        PersistentList<KeyValue> versions = keyspace.versions();
        for (int i = 0; i < versions.size(); i++) {
            KeyValue version = versions.get(i);
            if (version.modRevision() > atRevision || isCompacted(keyspace, version, i + 1)) {
                continue;
            }
            checksum.update(version.key().unsafeArray());
            checksum.update(version.value().unsafeArray());
            numbers.clear()
                    .putLong(version.createRevision())
                    .putLong(version.modRevision())
                    .putLong(version.version())
                    .putLong(version.lease())
                    .flip();
            checksum.update(numbers);
        }
        return (int) checksum.getValue();
    }

    private static boolean isCompacted(Keyspace keyspace, KeyValue version, int next) {
        if (version.modRevision() > keyspace.compactedRevision()) {
            return false;
        }
        return version.isDeletion()
                || (next < keyspace.versions().size()
                        && isReplacement(keyspace, version, keyspace.versions().get(next)));
    }

    private static boolean isReplacement(Keyspace keyspace, KeyValue version, KeyValue next) {
        return next.key().equals(version.key()) && next.modRevision() <= keyspace.compactedRevision();
    }
}
