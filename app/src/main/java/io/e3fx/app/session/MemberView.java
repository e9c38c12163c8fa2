package io.e3fx.app.session;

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
 * @param clientUrl where it was asked; absent when it never started
 * @param standing its part in the cluster
 * @param raftTerm the term it is in
 * @param raftIndex what it has applied
 * @param etcdIndex the index of the newest change it has applied
 * @param latency how long it took to answer
 * @param downSince since when it does not answer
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
        Optional<Instant> downSince) {

    /** The same member with another standing. */
    MemberView with(Standing other) {
        return new MemberView(id, name, clientUrl, other, raftTerm, raftIndex, etcdIndex, latency, downSince);
    }

    /** The same member, silent since then. */
    MemberView since(Instant start) {
        return new MemberView(
                id, name, clientUrl, standing, raftTerm, raftIndex, etcdIndex, latency, Optional.of(start));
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
        /** It does not answer. */
        DOWN,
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
