package io.e3fx.launcher.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The statistics of one member about itself ({@code /v2/stats/self}). Immutable. Without a quorum it may be out of date.
 *
 * @param id hexadecimal, without leading zeros
 * @param name its name
 * @param role its part in consensus
 * @param startTime when its process started
 * @param leaderId the ID of the member it follows, or its own; absent when it knows no leader
 * @param leaderSince since when it knows that leader
 * @param status its database and the alarms; absent in the v2 API, and for users who may not call Status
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

    /** A member's part in consensus. */
    public enum Role {
        LEADER,
        FOLLOWER,
        /** Asks for votes, also in the round before a real election. */
        CANDIDATE,
        /** It answers, and tells its part to root alone: etcd 3.5.28 to 3.5.30, and 3.6 for a time. */
        UNTOLD
    }
}
