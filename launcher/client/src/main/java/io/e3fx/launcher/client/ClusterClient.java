package io.e3fx.launcher.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The keys and members of one cluster, by whichever of etcd's APIs. Thread-safe. Methods that ask the cluster block, throw
 * {@link EtcdException} in one of its kinds, and end with {@link InterruptedException} when the calling thread is
 * interrupted; an interrupted write may have happened.
 *
 * <p>The endpoints are asked in turn, beginning with the one that answered last. A read goes on to the next one whenever an
 * endpoint gave no usable answer; a write only when it was surely not sent.
 */
public interface ClusterClient extends AutoCloseable {

    /** The endpoints, in the order given. */
    List<Endpoint> endpoints();

    /**
     * Sets the endpoints for later requests, beginning with the one that answered last if it is among them.
     *
     * @param endpoints of the same cluster, at least one
     */
    void useEndpoints(List<Endpoint> endpoints);

    /**
     * A client for one member, which need not be among the endpoints. It shares the connections of this client and ends with
     * it.
     */
    ClusterClient via(Endpoint endpoint);

    /**
     * Reads a directory, and hands its children over as they come in.
     *
     * @return the directory without its children, or the key, if it is one; error {@link ErrorCode#KEY_NOT_FOUND} when there
     *     is neither
     */
    Reply<KeyNode> list(Key directory, Listing listing) throws EtcdException, InterruptedException;

    /**
     * Reads, in few requests, the values that a listing has omitted. The result has no TTLs, and lacks the keys that do not
     * exist or that the user may not read. A directory marker is an ordinary key. Empty for an API whose listings omit nothing.
     */
    default List<KeyNode> readAll(List<Key> keys) throws EtcdException, InterruptedException {
        return List.of();
    }

    /** The remaining TTL of a lease, at least one second; absent if the user may not read it, or the API has no leases. */
    default Optional<Duration> leaseTtl(long lease) throws EtcdException, InterruptedException {
        return Optional.empty();
    }

    /** Changes keys. */
    Reply<Event> write(Write write) throws EtcdException, InterruptedException;

    /** Atomic writes of several keys; absent where the API has none. */
    default Optional<Transactional> transactions() {
        return Optional.empty();
    }

    /** The changes of a key from this index on, oldest first, up to now. */
    List<Event> changes(Key key, long since) throws EtcdException, InterruptedException;

    /**
     * Tells each change of a directory and of all below it. The caller closes the stream.
     *
     * @param since the first index that counts; 0: from now on
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED}, from here or from the stream, when that is too
     *     long ago
     */
    WatchStream follow(Key directory, long since) throws EtcdException, InterruptedException;

    /**
     * Waits for a member that has a majority of the cluster behind it. The reply's {@code etcdIndex} is as new as the
     * cluster, and so is what the member answers from then on.
     *
     * @throws UnavailableException when there is none
     */
    Reply<Boolean> confirm() throws EtcdException, InterruptedException;

    /** All members, in the order of their IDs. */
    Reply<List<Member>> members() throws EtcdException, InterruptedException;

    /** The statistics of the member that answers; {@link #via} chooses a member. */
    Reply<MemberStats> stats() throws EtcdException, InterruptedException;

    /**
     * Whether there is such a key or directory. Asked for the directory that the connection shows, it is the cheapest way to
     * a member's indexes. The reply for a missing key may have no raft index and term.
     */
    Reply<Boolean> exists(Key key) throws EtcdException, InterruptedException;

    /**
     * The index of the newest change that a member has applied, at a cost that does not depend on the number of keys.
     *
     * @param directory one that the user may read
     */
    long newestIndex(Key directory) throws EtcdException, InterruptedException;

    /**
     * Counts the readable keys below a directory at one member, without a quorum. Expensive: v3 walks the index of the whole
     * range, and v2 lists up to a limit. The count includes all changes up to the reply's {@code etcdIndex}.
     */
    Reply<KeyCount> count(Key directory) throws EtcdException, InterruptedException;

    /** The users and roles; ends with the client. */
    AccountAccess accounts();

    /** Reads the user's permissions again, where the client caches them, and returns whether the readable keys changed. */
    default boolean refreshPermissions() throws EtcdException, InterruptedException {
        return false;
    }

    /** Ends all requests under way. Does nothing for a client made by {@link #via}. */
    @Override
    void close();
}
