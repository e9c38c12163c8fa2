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
 * One replicated request. Whatever is not in here cannot influence the state.
 *
 * @param <R> what it comes to, the same on every member
 */
public sealed interface Command<R> {
    /** Stamped by the member that took the request; the only clock that {@link State} knows. */
    Instant acceptedAt();

    /** About how many bytes it takes beyond some hundred. */
    default int bytes() {
        return switch (this) {
            case OfKey(var change, var _) -> change.bytes();
            case OfV3<?>(var request, var _, var _) -> request.bytes();
            case OfV3Auth(var change, var _, var _) -> change.bytes();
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

    /** Whether it raises the cluster to {@link DataFormat#THREE}, and so may be proposed only if all members know that. */
    default boolean needsFormatThree() {
        return (this instanceof AddLearner add && add.maxLearners() != 1)
                || (this instanceof OfV3<?> v3 && v3.request() instanceof V3Request.LeaseCheckpoint);
    }

    /** There is nothing to tell of it. */
    record Noted() {}

    /** Changes a key, as the v2 API does. */
    record OfKey(KeyCommand change, Instant acceptedAt) implements Command<KeyOutcome> {}

    /**
     * A request of the v3 API to its store. Only for clusters with {@link DataFormat#TWO}.
     *
     * @param caller the user, whose rights at the time of applying count
     */
    record OfV3<R extends V3Response>(V3Request<R> request, Caller caller, Instant acceptedAt)
            implements Command<V3Outcome<R>> {
        /** A request of a member itself, never of a client. */
        public OfV3(V3Request<R> request, Instant acceptedAt) {
            this(request, new Caller.Member(), acceptedAt);
        }
    }

    /** A change of the users and roles of the v3 API; only for clusters with {@link DataFormat#TWO}. */
    record OfV3Auth(V3AuthChange change, Caller caller, Instant acceptedAt)
            implements Command<V3Outcome<V3Response.Done>> {}

    /** Removes all that is due at {@code acceptedAt}. */
    record Expire(Instant acceptedAt) implements Command<Noted> {}

    /** Changes nothing. A member that has applied it has applied all that was committed before it was proposed. */
    record Barrier(Instant acceptedAt) implements Command<Noted> {}

    /** A member tells its name and client URLs, as each does when it starts, and which data directory it votes from. */
    record Publish(
            MemberId member,
            String name,
            List<MemberUrl> clientUrls,
            DataId data,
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

    /** Changes users, roles or the switch. */
    record ChangeAuth(V2AuthChange change, Instant acceptedAt) implements Command<AuthOutcome> {}

    /** A change of the members; see {@link MembershipChanges}. */
    sealed interface OfMembers extends Command<Optional<Membership.Problem>> {
        /** The member that is added, moved, promoted or removed. */
        MemberId member();
    }

    /** Adds a member that has not started yet. */
    record AddMember(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) implements OfMembers {
        public AddMember {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /** Changes where a member's peers reach it. */
    record MoveMember(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) implements OfMembers {
        public MoveMember {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /**
     * Adds a member that does not vote until it is promoted. Only for clusters with {@link DataFormat#TWO}.
     *
     * @param maxLearners the limit of the proposing member; any but one needs {@link DataFormat#THREE}
     */
    record AddLearner(MemberId member, List<MemberUrl> peerUrls, int maxLearners, Instant acceptedAt)
            implements OfMembers {
        public AddLearner {
            peerUrls = List.copyOf(peerUrls);
            if (maxLearners < 0) {
                throw new IllegalArgumentException("invalid learner limit: " + maxLearners);
            }
        }

        /** With the limit of one learner. */
        public AddLearner(MemberId member, List<MemberUrl> peerUrls, Instant acceptedAt) {
            this(member, peerUrls, 1, acceptedAt);
        }
    }

    /** Makes a learner a voter; likewise. */
    record PromoteMember(MemberId member, Instant acceptedAt) implements OfMembers {}

    /** Removes a member for good. */
    record RemoveMember(MemberId member, Instant acceptedAt) implements OfMembers {}

    /** The leader lets an added member in with the data directory that it has now, before it gets a vote. */
    record AdmitMember(MemberId member, DataId data, Instant acceptedAt)
            implements Command<Optional<Membership.Problem>> {}

    /** The leader settles the cluster's version, once. */
    record DecideClusterVersion(String version, Instant acceptedAt) implements Command<Noted> {}

    /** From here on log and snapshots have this form: all members know it. Never goes back. */
    record RaiseFormat(DataFormat format, Instant acceptedAt) implements Command<Noted> {}
}
