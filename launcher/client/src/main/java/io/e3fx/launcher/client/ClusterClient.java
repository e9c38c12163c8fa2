package io.e3fx.launcher.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A client for the keys and members of one cluster, over either etcd API. Thread-safe. Requests block, throw a subclass
 * of {@link EtcdException} on failure, and throw {@link InterruptedException} if the calling thread is interrupted; an
 * interrupted write may have been applied.
 *
 * <p>Endpoints are tried in turn, starting with the one that last responded. A read fails over whenever an endpoint
 * gives no usable response; a write only if it was definitely not sent.
 */
public interface ClusterClient extends AutoCloseable {

    /** The endpoints, in the order given. */
    List<Endpoint> endpoints();

    /**
     * Sets the endpoints for later requests. The endpoint that last responded is still tried first if it is among them.
     *
     * @param endpoints at least one endpoint of the same cluster
     */
    void useEndpoints(List<Endpoint> endpoints);

    /**
     * Returns a client for one member, which need not be among the endpoints. It shares this client's connections and
     * is closed with it.
     */
    ClusterClient via(Endpoint endpoint);

    /**
     * Reads a directory and streams its children to the listing. Fails with {@link ErrorCode#KEY_NOT_FOUND} if the path
     * does not exist.
     *
     * @return the directory without its children, or the key if the path is a key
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

    Reply<Event> write(Write write) throws EtcdException, InterruptedException;

    /** Atomic writes of several keys; absent where the API has none. */
    default Optional<Transactional> transactions() {
        return Optional.empty();
    }

    /** The changes of a key from this index on, oldest first, up to now. */
    List<Event> changes(Key key, long since) throws EtcdException, InterruptedException;

    /**
     * Watches a directory recursively. The caller closes the stream.
     *
     * @param since the first index to report; 0 for only future changes
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED}, here or from the stream, if that index is no
     *     longer in the history
     */
    WatchStream follow(Key directory, long since) throws EtcdException, InterruptedException;

    /**
     * Finds a member with quorum by a linearizable read. The reply's {@code etcdIndex} is current, and later responses
     * from that member are at least as recent.
     *
     * @throws UnavailableException if there is no such member
     */
    Reply<Boolean> confirm() throws EtcdException, InterruptedException;

    /** All members, in the order of their IDs. */
    Reply<List<Member>> members() throws EtcdException, InterruptedException;

    /** Returns the statistics of the responding member. Use {@link #via} to select one. */
    Reply<MemberStats> stats() throws EtcdException, InterruptedException;

    /**
     * Tests whether a key or directory exists. For the connection's start directory, this is the cheapest way to get a
     * member's indexes. The reply for a missing key may lack the Raft index and term.
     */
    Reply<Boolean> exists(Key key) throws EtcdException, InterruptedException;

    /**
     * Returns the index of the newest change that a member has applied, at a cost independent of the number of keys.
     *
     * @param directory any directory that the user may read
     */
    long newestIndex(Key directory) throws EtcdException, InterruptedException;

    /**
     * Counts the readable keys below a directory at one member, without a quorum. Expensive: v3 walks the index of the whole
     * range, and v2 lists up to a limit. The count includes all changes up to the reply's {@code etcdIndex}.
     */
    Reply<KeyCount> count(Key directory) throws EtcdException, InterruptedException;

    /** Returns access to users and roles, valid until this client is closed. */
    AccountAccess accounts();

    /** Reads the user's permissions again, where the client caches them, and returns whether the readable keys changed. */
    default boolean refreshPermissions() throws EtcdException, InterruptedException {
        return false;
    }

    /** Aborts all requests in flight. Does nothing for a client created by {@link #via}. */
    @Override
    void close();
}
