package io.e3fx.launcher.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The leases of a cluster. Thread-safe; blocks as {@link ClusterClient} does. */
public interface LeaseAccess {

    /**
     * The IDs of all leases, in order.
     *
     * @throws UnexpectedReplyException with status 501 from members that can't list them: etcd does from 3.3 on
     */
    List<Long> ids() throws EtcdException, InterruptedException;

    /**
     * Reads a lease; absent when there is none.
     *
     * @throws RefusedException with {@link ErrorCode#UNAUTHORIZED} when the user may not read all of its keys
     */
    Optional<Lease> read(long id) throws EtcdException, InterruptedException;

    /** The lease of a key; absent when the key has none or does not exist. */
    Optional<Lease> ofKey(Key key) throws EtcdException, InterruptedException;

    /**
     * Grants a lease, without keys.
     *
     * @param time in whole seconds; the cluster makes a very short one longer
     * @return its ID
     */
    long grant(Duration time) throws EtcdException, InterruptedException;

    /** Renews a lease, and returns its whole time; zero when there is no such lease. */
    Duration renew(long id) throws EtcdException, InterruptedException;

    /** Ends a lease and removes its keys. Does nothing when it has ended. */
    void revoke(long id) throws EtcdException, InterruptedException;
}
