package io.e3fx.launcher.bench;

import io.e3fx.client.ApiVersion;
import java.util.List;
import java.util.Locale;

/** A benchmark workload: one type of request, sent repeatedly. */
public enum Load {
    /** Writes of 64 bytes over 10,000 keys, through the leader. */
    PUT,
    /** The same writes as {@link #PUT}, sent to a follower. */
    PUT_FOLLOWER,
    /** Serializable reads of one key, from the leader. */
    GET,
    /** Linearizable reads of one key, through the leader. */
    QUORUM_GET,
    /** The same reads as {@link #QUORUM_GET}, sent to a follower. */
    QUORUM_GET_FOLLOWER,
    /**
     * Transactions with one comparison and one write. This workload and all those declared after it require the v3 API.
     */
    TXN,
    /** Writes to a key that has 1,000 watchers. Each delivered event counts as one operation. */
    WATCH,
    /** Keep-alive requests for 10,000 leases. */
    LEASE,
    /** Reads of a hundred thousand keys at once. */
    RANGE;

    /** Returns the default connection counts for this workload. */
    public List<Integer> defaultConnections() {
        return switch (this) {
            case PUT -> List.of(1, 64);
            case PUT_FOLLOWER, GET, QUORUM_GET, QUORUM_GET_FOLLOWER, TXN, LEASE -> List.of(64);
            case WATCH -> List.of(10);
            case RANGE -> List.of(1);
        };
    }

    public boolean isSupportedBy(ApiVersion api) {
        return api == ApiVersion.V3 || compareTo(TXN) < 0;
    }

    boolean targetsFollower() {
        return this == PUT_FOLLOWER || this == QUORUM_GET_FOLLOWER;
    }

    /** Returns the name used on the command line, such as {@code put-follower}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
