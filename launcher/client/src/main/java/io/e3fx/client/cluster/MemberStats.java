package io.e3fx.client.cluster;

import io.e3fx.client.maintenance.Maintenance;
import java.time.Instant;
import java.util.Optional;

/**
 * A member's own statistics ({@code /v2/stats/self} or the v3 Status call), which may be stale without a quorum.
 * Immutable.
 *
 * @param id hexadecimal, without leading zeros
 * @param startTime when the member's process started; absent in the v3 API
 * @param leaderId absent if the member knows no leader
 * @param leaderSince when the member learned of that leader; absent in the v3 API
 * @param status the database status and alarms; absent in the v2 API, and for users who may not call Status
 */
public record MemberStats(
        String id,
        String name,
        Role role,
        Optional<Instant> startTime,
        Optional<String> leaderId,
        Optional<Instant> leaderSince,
        Optional<Maintenance.Status> status) {

    /** Statistics without the status of the database. */
    public MemberStats(
            String id,
            String name,
            Role role,
            Optional<Instant> startTime,
            Optional<String> leaderId,
            Optional<Instant> leaderSince) {
        this(id, name, role, startTime, leaderId, leaderSince, Optional.empty());
    }

    public enum Role {
        LEADER,
        FOLLOWER,
        /** A candidate or pre-candidate. In the v3 API, any member that knows no leader. */
        CANDIDATE,
        /** The member did not reveal its role. etcd 3.5.28 to 3.5.30 and some 3.6 releases reveal it only to root. */
        UNKNOWN
    }
}
