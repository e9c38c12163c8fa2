package io.e3fx.client.cluster;

import io.e3fx.client.maintenance.Maintenance;
import java.util.Optional;

/**
 * A member's own statistics ({@code /v2/stats/self} or the v3 Status call), which may be stale without a quorum.
 * Immutable.
 *
 * @param id hexadecimal, without leading zeros
 * @param leaderId absent if the member knows no leader
 * @param status the database status and alarms; absent in the v2 API, and for users who may not call Status
 */
public record MemberStats(String id, Role role, Optional<String> leaderId, Optional<Maintenance.Status> status) {

    public enum Role {
        LEADER,
        FOLLOWER,
        /** A candidate or pre-candidate. In the v3 API, any member that knows no leader. */
        CANDIDATE,
        /** The member did not reveal its role. etcd 3.5.28 to 3.5.30 and some 3.6 releases reveal it only to root. */
        UNKNOWN
    }
}
