package io.e3fx.client.lease;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.RequestBudget.Priority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and changes the leases of a cluster. Thread-safe. All methods block and can be interrupted, like those of
 * {@code ClusterClient}.
 */
public interface LeaseAccess {

    /** Returns a view whose requests have this priority in the connection's budget. */
    LeaseAccess withPriority(Priority priority);

    /** Reads the TTLs of leases concurrently, without their keys. Omits leases that do not exist or may not be read. */
    Map<Long, LeaseTime> times(List<Long> ids) throws EtcdException, InterruptedException;

    /** Reads the readable keys with a prefix, without their values. Since etcd 3.7, their leases are omitted too. */
    void scanKeys(Bytes prefix, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException;

    /**
     * Returns the sorted IDs of all leases.
     *
     * @throws UnexpectedReplyException with the cause {@code UNIMPLEMENTED} if the member cannot list leases, as before etcd 3.3
     */
    List<Long> ids() throws EtcdException, InterruptedException;

    /**
     * Reads a lease; absent when there is none.
     *
     * @throws RejectedException with {@link Reason#PERMISSION_DENIED} when the user may not read all of its keys
     */
    Optional<Lease> read(long id) throws EtcdException, InterruptedException;

    /**
     * Grants a lease and returns its ID.
     *
     * @param ttl the TTL in whole seconds; the cluster raises it to its minimum if necessary
     */
    long grant(Duration ttl) throws EtcdException, InterruptedException;

    /** Renews a lease and returns its full TTL; zero if the lease does not exist. */
    Duration renew(long id) throws EtcdException, InterruptedException;

    /** Renews a lease until it has expired or was revoked. Retries while the cluster is unreachable. */
    void keepAlive(long id) throws EtcdException, InterruptedException;

    /** Revokes a lease and deletes its keys. Returns the resulting revision, or 0 if the lease no longer exists. */
    long revoke(long id) throws EtcdException, InterruptedException;
}
