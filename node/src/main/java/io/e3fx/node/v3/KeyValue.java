package io.e3fx.node.v3;

/**
 * A version of a key: the pair that a put made, or the deletion of the key.
 *
 * @param key the key
 * @param value its value; empty in a deletion
 * @param createRevision of the key's last creation; 0 in a deletion
 * @param modRevision the revision that made this version
 * @param version how often the key was put since its creation, 1 for the creation; 0 in a deletion
 * @param lease the lease that the key hangs on; 0 for none
 */
public record KeyValue(
        ByteString key, ByteString value, long createRevision, long modRevision, long version, long lease) {
    /** The bytes that a version takes beside its key and value, and further ones on a lease. */
    private static final long OWN_BYTES = 128;

    private static final long LEASE_BYTES = 56;

    /** The deletion of {@code key} at {@code revision}. */
    public static KeyValue deletion(ByteString key, long revision) {
        return new KeyValue(key, ByteString.EMPTY, 0, revision, 0, 0);
    }

    public boolean isDeletion() {
        return version == 0;
    }

    /** How much of a member's memory it takes at most. Versions of a key mostly share it, but each is counted with it. */
    public long bytes() {
        return OWN_BYTES + key.length() + value.length() + (lease == V3Lease.NONE ? 0 : LEASE_BYTES);
    }

    KeyValue withoutValue() {
        return new KeyValue(key, ByteString.EMPTY, createRevision, modRevision, version, lease);
    }
}
