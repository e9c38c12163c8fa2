package io.e3fx.app.session;

import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.MemberPoller;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One member as it was seen last. Immutable.
 *
 * @param id hexadecimal
 * @param name its name; the ID while it has none
 * @param clientUrl where it is known to be; present whenever it {@linkplain Standing#isUp is up}
 * @param standing its part in the cluster
 * @param raftTerm the term it is in
 * @param raftIndex what it has applied
 * @param etcdIndex the index of the newest change it has applied
 * @param latency how long it took to answer
 * @param downSince since when it does not answer
 * @param isLearner whether it replicates the log without a vote
 * @param status its database and the alarms; absent while it is down, in the v2 API, and for users who may not call Status
 * @param route how it is reached, or why it is not
 */
public record MemberView(
        String id,
        String name,
        Optional<URI> clientUrl,
        Standing standing,
        OptionalLong raftTerm,
        OptionalLong raftIndex,
        OptionalLong etcdIndex,
        Optional<Duration> latency,
        Optional<Instant> downSince,
        boolean isLearner,
        Optional<Maintenance.Status> status,
        MemberRoute route)
        implements MemberPoller.Claim {

    /** A member that is reached at the URL that it advertises. */
    public MemberView(
            String id,
            String name,
            Optional<URI> clientUrl,
            Standing standing,
            OptionalLong raftTerm,
            OptionalLong raftIndex,
            OptionalLong etcdIndex,
            Optional<Duration> latency,
            Optional<Instant> downSince,
            boolean isLearner,
            Optional<Maintenance.Status> status) {
        this(
                id,
                name,
                clientUrl,
                standing,
                raftTerm,
                raftIndex,
                etcdIndex,
                latency,
                downSince,
                isLearner,
                status,
                MemberRoute.DIRECT);
    }

    /** A voting member whose database is unknown. */
    public MemberView(
            String id,
            String name,
            Optional<URI> clientUrl,
            Standing standing,
            OptionalLong raftTerm,
            OptionalLong raftIndex,
            OptionalLong etcdIndex,
            Optional<Duration> latency,
            Optional<Instant> downSince) {
        this(
                id,
                name,
                clientUrl,
                standing,
                raftTerm,
                raftIndex,
                etcdIndex,
                latency,
                downSince,
                false,
                Optional.empty());
    }

    @Override
    public boolean isLeader() {
        return standing == Standing.LEADER;
    }

    /** The allocated size of its database, which counts towards the quota. */
    public OptionalLong dbSizeBytes() {
        return status.stream().mapToLong(Maintenance.Status::bytes).findFirst();
    }

    /** The part of its database that holds data. */
    public OptionalLong dbSizeInUseBytes() {
        return status.stream().mapToLong(Maintenance.Status::bytesInUse).findFirst();
    }

    /** The same member with another standing. */
    MemberView with(Standing other) {
        return new MemberView(
                id, name, clientUrl, other, raftTerm, raftIndex, etcdIndex, latency, downSince, isLearner, status,
                route);
    }

    /** What a member is at the moment. */
    public enum Standing {
        LEADER,
        FOLLOWER,
        /** It answers, and tells only root whether it leads. */
        UNTOLD,
        /** It answers and knows no leader, nor does any other. */
        LEADERLESS,
        /** It answers, but is out of touch with the leader that others have: what it tells is old. */
        ISOLATED,
        /** It does not respond, and nothing suggests that it is running. */
        DOWN,
        /** It cannot be reached from this computer, but is running or may be. */
        UNREACHABLE,
        /** It was added and never started. */
        UNSTARTED;

        /** Whether it answers. */
        public boolean isUp() {
            return isInTouch() || this == LEADERLESS || this == ISOLATED;
        }

        /** Whether it leads or follows a leader, as far as it tells, so that what it tells is new. */
        public boolean isInTouch() {
            return this == LEADER || this == FOLLOWER || this == UNTOLD;
        }
    }
}
