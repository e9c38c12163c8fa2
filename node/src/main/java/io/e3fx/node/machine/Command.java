package io.e3fx.node.machine;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.AuthOutcome;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyOutcome;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A replicated request. Commands are the only input to the state machine.
 *
 * @param <R> the result type; the result is the same on every member
 */
public sealed interface Command<R> {
    /** The timestamp set by the member that received the request; the only source of time for {@link State}. */
    Instant acceptedAt();

    /** Returns the approximate payload size, excluding a fixed overhead of a few hundred bytes. */
    default int bytes() {
        return switch (this) {
            case V2Write(var change, var _) -> change.bytes();
            case V3Operation<?>(var request, var _, var _) -> request.bytes();
            case ChangeV3Auth(var change, var _, var _) -> change.bytes();
            case ChangeAuth(var change, var _) -> change.textLength();
            case AddMember add -> bytes(add.peerUrls());
            case AddLearner add -> bytes(add.peerUrls());
            case MoveMember move -> bytes(move.peerUrls());
            case Expire _,
                    Barrier _,
                    Publish _,
                    RemoveMember _,
                    PromoteMember _,
                    AdmitMember _,
                    DecideClusterVersion _,
                    RaiseFormat _ -> 0;
        };
    }

    private static int bytes(List<MemberUrl> urls) {
        return urls.stream().mapToInt(url -> url.text().length()).sum();
    }

    /**
     * Whether this command upgrades the cluster to {@link DataFormat#THREE}. Such a command may be proposed only if all
     * members support that format.
     */
    default boolean needsFormatThree() {
        return (this instanceof AddLearner add && add.maxLearners() != 1)
                || (this instanceof V3Operation<?> v3 && v3.request() instanceof V3Request.LeaseCheckpoint);
    }

    /** The result of a command that returns no value. */
    record NoResult() {}

    /** A v2 key write. */
    record V2Write(KeyCommand change, Instant acceptedAt) implements Command<KeyOutcome> {}

    /**
     * A v3 store request. Requires {@link DataFormat#TWO}.
     *
     * @param caller the user, whose permissions are checked when the command is applied
     */
    record V3Operation<R extends V3Response>(V3Request<R> request, Caller caller, Instant acceptedAt)
            implements Command<V3Outcome<R>> {
        /** Creates an internal request of a member. Must not be used for client requests. */
        public V3Operation(V3Request<R> request, Instant acceptedAt) {
            this(request, new Caller.Member(), acceptedAt);
        }
    }

    /** A change to v3 users or roles. Requires {@link DataFormat#TWO}. */
    record ChangeV3Auth(V3AuthChange change, Caller caller, Instant acceptedAt)
            implements Command<V3Outcome<V3Response.Done>> {}

    /** Deletes all v2 keys that have expired by {@code acceptedAt}. */
    record Expire(Instant acceptedAt) implements Command<NoResult> {}

    /**
     * A no-op. Once a member has applied a barrier, it has applied every entry committed before the barrier was
     * proposed.
     */
    record Barrier(Instant acceptedAt) implements Command<NoResult> {}

    /**
     * Publishes a member's name, client URLs, data directory ID and key capacity. Each member proposes this on startup.
     */
    record Publish(
            MemberId member,
            String name,
            List<MemberUrl> clientUrls,
            DataId dataId,
            long capacityBytes,
            Instant acceptedAt)
            implements Command<Optional<Membership.Problem>> {
        public Publish {
            clientUrls = List.copyOf(clientUrls);
            if (capacityBytes < 0) {
                throw new IllegalArgumentException("invalid capacity: " + capacityBytes);
            }
        }
    }

    /** Changes v2 users or roles, or enables or disables v2 auth. */
    record ChangeAuth(V2AuthChange change, Instant acceptedAt) implements Command<AuthOutcome> {}

    /** A membership change; see {@link MembershipChanges}. */
    sealed interface MemberChange extends Command<Optional<Membership.Problem>> {
        /** The member that is added, promoted or removed, or whose peer URLs change. */
        MemberId member();
    }

    /** Adds a member that has not started yet. */
    record AddMember(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) implements MemberChange {
        public AddMember {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /** Changes a member's peer URLs. */
    record MoveMember(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) implements MemberChange {
        public MoveMember {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /**
     * Adds a member that does not vote until it is promoted. Requires {@link DataFormat#TWO}.
     *
     * @param maxLearners the maximum number of learners, as configured on the proposing member; a value other than 1
     *     requires {@link DataFormat#THREE}
     */
    record AddLearner(MemberId member, List<MemberUrl> peerUrls, int maxLearners, Instant acceptedAt)
            implements MemberChange {
        public AddLearner {
            peerUrls = List.copyOf(peerUrls);
            if (maxLearners < 0) {
                throw new IllegalArgumentException("invalid learner limit: " + maxLearners);
            }
        }

        /** Creates the command with {@code maxLearners} set to 1. */
        public AddLearner(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) {
            this(member, peerUrls, 1, acceptedAt);
        }
    }

    /** Promotes a learner to a voter. Requires {@link DataFormat#TWO}. */
    record PromoteMember(MemberId member, Instant acceptedAt) implements MemberChange {}

    /** Removes a member permanently. */
    record RemoveMember(MemberId member, Instant acceptedAt) implements MemberChange {}

    /** Registers the current data directory of an added member. The leader proposes this before the member may vote. */
    record AdmitMember(MemberId member, DataId dataId, Instant acceptedAt)
            implements Command<Optional<Membership.Problem>> {}

    /** Sets the cluster version, unless it is already set. Proposed by the leader. */
    record DecideClusterVersion(String version, Instant acceptedAt) implements Command<NoResult> {}

    /** Upgrades the log and snapshot format, once all members support it. The format is never downgraded. */
    record RaiseFormat(DataFormat format, Instant acceptedAt) implements Command<NoResult> {}
}
