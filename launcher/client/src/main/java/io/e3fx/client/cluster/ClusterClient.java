package io.e3fx.client.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Reply;
import io.e3fx.client.Retries;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.tree.KeyAccess;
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

    /** Like {@link #via}, but the client shares no auth token, so the address may belong to another cluster. */
    default ClusterClient withOwnLogin(Endpoint endpoint) {
        return via(endpoint);
    }

    /** Finds out whether the address leads to several members. Empty if this API cannot select one of them. */
    default Optional<Routing> routing(Endpoint address) throws EtcdException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Asks any address for its cluster ID, without a password or a token.
     *
     * @return empty if the server responds, but does not reveal the ID
     */
    Optional<String> guestClusterId(Endpoint address) throws EtcdException, InterruptedException;

    /** Returns access without a login; empty if this API needs none for {@link #members} and {@link #stats}. */
    default Optional<GuestRequests> guest() {
        return Optional.empty();
    }

    /** Returns access to the keys with {@linkplain Retries#brief brief retries}, valid until this client is closed. */
    KeyAccess keys();

    /**
     * Sends a linearizable read to find a member that has a quorum. The reply's {@code etcdIndex} is current, and later
     * responses from that member are at least as recent.
     *
     * @throws UnavailableException if there is no such member
     */
    Reply<Boolean> confirm() throws EtcdException, InterruptedException;

    /** All members, in the order of their IDs. */
    Reply<List<Member>> members() throws EtcdException, InterruptedException;

    /** Returns the statistics of the responding member. Use {@link #via} to select one. */
    Reply<MemberStats> stats() throws EtcdException, InterruptedException;

    /** Corrects the role in a member's {@link #stats}, if this API may misreport it. May send a request to that member. */
    default Reply<MemberStats> withVerifiedRole(Reply<MemberStats> stats) throws InterruptedException {
        return stats;
    }

    /** Whether the API has a Status call, so that {@link #stats} lack the status only if the user may not call it. */
    default boolean hasStatusCall() {
        return false;
    }

    /**
     * Returns whether a prefix range contains any key. Needs no quorum. The result is always true for
     * {@link KeyRange#ALL}. The v2 API instead tests whether the prefix names an existing directory or key.
     *
     * <p>This method is also the cheapest way to get a member's indexes: pass the directory that is configured for the
     * connection. If the result is false, the reply may lack the Raft index and term.
     */
    Reply<Boolean> exists(KeyRange range) throws EtcdException, InterruptedException;

    /**
     * Reads one key from the responding member's own store, without a quorum. The v3 API omits the TTL. The v2 API
     * rejects the read of a missing key with {@code NOT_FOUND}.
     */
    Reply<Optional<Stored>> readSerializable(Key key) throws EtcdException, InterruptedException;

    /**
     * Returns the index of the newest change that a member has applied, at a cost independent of the number of keys.
     *
     * @param readable the range of any prefix that the user may read
     */
    long newestIndex(KeyRange readable) throws EtcdException, InterruptedException;

    /**
     * Counts the readable keys of a range at one member, without a quorum. Expensive: v3 walks the index of the whole
     * range, and v2 lists a directory up to a limit. The count includes all changes up to the reply's {@code etcdIndex}.
     */
    Reply<KeyCount> count(KeyRange range) throws EtcdException, InterruptedException;

    /** Returns access to users and roles, valid until this client is closed. */
    AccountAccess accounts();

    /** Aborts all requests in flight. Does nothing for a client created by {@link #via}. */
    @Override
    void close();
}
