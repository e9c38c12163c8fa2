package io.e3fx.node.machine;

import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.KeyspaceHash;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * A request for the hash of the v3 keys. All healthy members that can compute the hash get the same result.
 *
 * @param revision the newest revision included in the hash
 * @param compactedRevision the revision of the last compaction, on which the hash also depends
 */
public record HashRequest(long revision, long compactedRevision) {
    /**
     * Computes the hash. Returns empty if the state has not reached this request's revision, or if its compacted
     * revision differs from this request's. Takes time proportional to the size of the store.
     */
    public OptionalInt hash(State state) {
        Keyspace keyspace = state.v3().keyspace();
        return keyspace.revision() >= revision && keyspace.compactedRevision() == compactedRevision
                ? OptionalInt.of(KeyspaceHash.of(keyspace, revision))
                : OptionalInt.empty();
    }

    /**
     * Hashes a member's state on a separate thread. If the member has not reached this request's revisions, first waits
     * for it to catch up. Such lag is normal for a follower under load.
     */
    public CompletableFuture<OptionalInt> hashAsync(Consensus member) {
        Applied applied = member.applied();
        Keyspace keyspace = applied.state().v3().keyspace();
        boolean isBehind = keyspace.revision() < revision || keyspace.compactedRevision() < compactedRevision;
        return (isBehind ? member.readBarrier() : CompletableFuture.completedFuture(applied))
                .thenApplyAsync(current -> hash(current.state()), Thread::startVirtualThread);
    }
}
