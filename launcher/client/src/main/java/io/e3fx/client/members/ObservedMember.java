package io.e3fx.client.members;

import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The last observed state of a member. Immutable.
 *
 * @param id the hexadecimal member ID
 * @param name the name, or the ID if the member has no name yet
 * @param clientUrl the known address; present whenever the member {@linkplain ObservedState#isUp is up}
 * @param raftIndex the Raft index that the member reports
 * @param etcdIndex the index of the newest applied change
 * @param latency the response time
 * @param downSince when a member that is down last responded; empty if it was already down at the first poll
 * @param status the database status and alarms; absent while the member is down, in the v2 API, and for users who may
 *     not call Status
 * @param route how the member is reached, or why it cannot be
 * @param published what the member's current metrics show, if the user may not call Status
 */
public record ObservedMember(
        String id,
        String name,
        Optional<URI> clientUrl,
        ObservedState observedState,
        OptionalLong raftTerm,
        OptionalLong raftIndex,
        OptionalLong etcdIndex,
        Optional<Duration> latency,
        Optional<Instant> downSince,
        boolean isLearner,
        Optional<Maintenance.Status> status,
        MemberRoute route,
        Optional<PublishedStatus> published)
        implements MemberPoller.Claim {

    /** A member whose metrics are not used. */
    public ObservedMember(
            String id,
            String name,
            Optional<URI> clientUrl,
            ObservedState observedState,
            OptionalLong raftTerm,
            OptionalLong raftIndex,
            OptionalLong etcdIndex,
            Optional<Duration> latency,
            Optional<Instant> downSince,
            boolean isLearner,
            Optional<Maintenance.Status> status,
            MemberRoute route) {
        this(
                id,
                name,
                clientUrl,
                observedState,
                raftTerm,
                raftIndex,
                etcdIndex,
                latency,
                downSince,
                isLearner,
                status,
                route,
                Optional.empty());
    }

    @Override
    public boolean isLeader() {
        return observedState == ObservedState.LEADER;
    }

    /** The endpoint at which the member is polled. Requires a {@link #clientUrl}. */
    public Endpoint address() {
        return route.kind() == MemberRoute.Kind.BALANCED ? target() : new Endpoint(clientUrl.orElseThrow());
    }

    /** The endpoint for an action that must reach this member and no other. Requires a {@link #clientUrl}. */
    public Endpoint target() {
        return new Endpoint(clientUrl.orElseThrow()).toMember(id);
    }

    public Optional<String> version() {
        return status.map(Maintenance.Status::version).or(() -> published.flatMap(PublishedStatus::version));
    }

    /** The allocated size of the member's database, which counts towards the quota. */
    public OptionalLong dbSizeBytes() {
        return size().stream().mapToLong(PublishedStatus.Size::bytes).findFirst();
    }

    /** The number of bytes in use in the member's database. */
    public OptionalLong dbSizeInUseBytes() {
        return size().stream().mapToLong(PublishedStatus.Size::bytesInUse).findFirst();
    }

    private Optional<PublishedStatus.Size> size() {
        return status.map(own -> new PublishedStatus.Size(own.bytes(), own.bytesInUse()))
                .or(() -> published.flatMap(PublishedStatus::size));
    }

    public ObservedMember named(String other) {
        return with(other, observedState, isLearner, published);
    }

    public ObservedMember asLearner() {
        return with(name, observedState, true, published);
    }

    ObservedMember with(ObservedState other) {
        return with(name, other, isLearner, published);
    }

    ObservedMember with(PublishedStatus metrics) {
        return with(name, observedState, isLearner, Optional.of(metrics));
    }

    private ObservedMember with(
            String otherName, ObservedState other, boolean learner, Optional<PublishedStatus> metrics) {
        return new ObservedMember(
                id, otherName, clientUrl, other, raftTerm, raftIndex, etcdIndex, latency, downSince, learner, status,
                route, metrics);
    }

    /** The current role or availability of a member. */
    public enum ObservedState {
        LEADER,
        FOLLOWER,
        /** The member responds, but reveals its role only to root, and the metrics do not show who leads. */
        ROLE_UNKNOWN,
        /** The member responds, but no member knows a leader. */
        LEADERLESS,
        /** The member responds, but is partitioned from the leader, so its data is stale. */
        ISOLATED,
        /** The member does not respond, and nothing suggests that it is running. */
        DOWN,
        /** The member cannot be reached from this computer, but may be running. */
        UNREACHABLE,
        /** The member was added but never started. */
        UNSTARTED;

        /** Whether the member responds. */
        public boolean isUp() {
            return isConnected() || this == LEADERLESS || this == ISOLATED;
        }

        /** Whether the member appears to be the leader or connected to it, so that its data is current. */
        public boolean isConnected() {
            return this == LEADER || this == FOLLOWER || this == ROLE_UNKNOWN;
        }
    }

    /**
     * Whether the member has stopped responding at its advertised URL, although its peers report that it is running.
     */
    public boolean isUnresponsive() {
        return observedState == ObservedState.UNREACHABLE
                && clientUrl.isPresent()
                && route.kind() == MemberRoute.Kind.ADVERTISED;
    }
}
