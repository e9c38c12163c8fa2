package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberId;
import java.time.Instant;
import java.util.Optional;

/**
 * The leader, as one member sees it.
 *
 * @param role this member's role
 * @param leader empty during an election, and while the leader is silent
 * @param since when this member learned of that leader, or that there is none
 * @param raftTerm the current term
 */
public record Leadership(Role role, Optional<MemberId> leader, Instant since, long raftTerm) {
    /** The role of a member in the current term (Raft paper, section 5.1). */
    public enum Role {
        LEADER("StateLeader"),
        FOLLOWER("StateFollower"),
        CANDIDATE("StateCandidate");

        private final String text;

        Role(String text) {
            this.text = text;
        }

        /** Returns etcd's name for this role. */
        public String text() {
            return text;
        }
    }
}
