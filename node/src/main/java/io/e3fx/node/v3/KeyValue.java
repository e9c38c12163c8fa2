package io.e3fx.node.v3;

/**
 * A version of a key, created by a put or a deletion.
 *
 * @param value empty for a deletion
 * @param createRevision the revision at which the key was last created; 0 for a deletion
 * @param modRevision the revision of this version
 * @param version the number of puts since creation, starting at 1; 0 for a deletion
 * @param lease the attached lease; 0 for none
 */
public record KeyValue(
        ByteString key, ByteString value, long createRevision, long modRevision, long version, long lease) {
    /** The memory overhead of one version, excluding its key, value and lease attachment. */
    private static final long OVERHEAD_BYTES = 128;

    private static final long LEASE_BYTES = 56;

    /** The deletion of {@code key} at {@code revision}. */
    public static KeyValue deletion(ByteString key, long revision) {
        return new KeyValue(key, ByteString.EMPTY, 0, revision, 0, 0);
    }

    public boolean isDeletion() {
        return version == 0;
    }

    /**
     * Returns an upper bound on the memory that this version uses. The key's bytes are always counted, although the
     * versions of a key usually share them.
     */
    public long bytes() {
        return OVERHEAD_BYTES + key.length() + value.length() + (lease == V3Lease.NONE ? 0 : LEASE_BYTES);
    }

    KeyValue withoutValue() {
        return new KeyValue(key, ByteString.EMPTY, createRevision, modRevision, version, lease);
    }
}
