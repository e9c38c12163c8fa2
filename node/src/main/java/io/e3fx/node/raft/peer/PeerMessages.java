package io.e3fx.node.raft.peer;

import io.e3fx.node.cluster.ClusterId;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.machine.CorruptDataException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The peer handshake messages and their wire format. */
public final class PeerMessages {
    private static final int LEADS = 1;
    private static final int SETTLED = 2;
    private static final int HAS_NEWCOMER = 4;

    private PeerMessages() {}

    /**
     * A handshake request.
     *
     * @param from the caller
     * @param dataId the ID of the caller's data directory; a changed ID shows that the caller has forgotten its Raft
     *     votes
     * @param to the intended recipient
     */
    public record Handshake(ClusterId cluster, MemberId from, DataId dataId, MemberId to) {
        public byte[] toBytes() {
            return ByteBuffer.allocate(4 * Long.BYTES)
                    .putLong(cluster.value())
                    .putLong(from.value())
                    .putLong(dataId.value())
                    .putLong(to.value())
                    .array();
        }

        /**
         * Decodes a handshake.
         *
         * @throws CorruptDataException if the bytes are invalid
         */
        static Handshake of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                Handshake handshake = new Handshake(
                        new ClusterId(in.getLong()),
                        new MemberId(in.getLong()),
                        new DataId(in.getLong()),
                        new MemberId(in.getLong()));
                requireEnd(in);
                return handshake;
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated handshake", e);
            }
        }
    }

    /**
     * A member's current term.
     *
     * @param dataId the ID of the member's data directory
     * @param term the term; the member has neither voted nor accepted entries in any higher term
     */
    public record Term(MemberId member, DataId dataId, long term) {
        byte[] toBytes() {
            return ByteBuffer.allocate(3 * Long.BYTES)
                    .putLong(member.value())
                    .putLong(dataId.value())
                    .putLong(term)
                    .array();
        }

        /**
         * Decodes a term response.
         *
         * @throws CorruptDataException if the bytes are invalid
         */
        static Term of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                Term term = new Term(new MemberId(in.getLong()), new DataId(in.getLong()), in.getLong());
                requireEnd(in);
                return term;
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated term", e);
            }
        }
    }

    /** The responder's verdict on the caller of a handshake. */
    public enum Verdict {
        /** The caller is a member, and its data directory matches or is not registered yet. */
        WELCOME(1),
        /** The caller is not a member, as far as the responder knows. */
        UNKNOWN(2),
        /** The caller was removed from the cluster. */
        REMOVED(3),
        /** The caller is a member, but is registered with another data directory. */
        OTHER_DATA(4);

        private final byte code;

        Verdict(int code) {
            this.code = (byte) code;
        }

        private static Verdict of(byte code) {
            return Arrays.stream(values())
                    .filter(verdict -> verdict.code == code)
                    .findFirst()
                    .orElseThrow(() -> new CorruptDataException("unknown verdict: " + code));
        }
    }

    /**
     * A handshake response.
     *
     * @param member the responder
     * @param dataId the responder's data directory ID
     * @param newestFormat the newest data format that the responder supports. It is a plain number, because a caller
     *     that runs an older release may not know the format
     * @param votes the responder's view of the voters
     */
    public record View(MemberId member, DataId dataId, int newestFormat, Verdict verdict, Votes votes) {
        byte[] toBytes() {
            Set<MemberId> voters = votes.voters();
            ByteBuffer out = ByteBuffer.allocate(3 + 6 * Long.BYTES + voters.size() * Long.BYTES)
                    .putLong(member.value())
                    .putLong(dataId.value())
                    .put((byte) newestFormat)
                    .put(verdict.code)
                    .put(flags())
                    .putLong(votes.raftIndex())
                    .putLong(votes.raftTerm())
                    .putLong(votes.newcomer().map(MemberId::value).orElse(0L))
                    .putLong(voters.size());
            voters.stream().sorted().forEach(voter -> out.putLong(voter.value()));
            return out.array();
        }

        private byte flags() {
            return (byte) ((votes.isReadyLeader() ? LEADS : 0)
                    | (votes.isSettled() ? SETTLED : 0)
                    | (votes.newcomer().isPresent() ? HAS_NEWCOMER : 0));
        }

        /**
         * Decodes a handshake response.
         *
         * @throws CorruptDataException if the bytes are invalid
         */
        public static View of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                MemberId member = new MemberId(in.getLong());
                DataId dataId = new DataId(in.getLong());
                int newestFormat = Byte.toUnsignedInt(in.get());
                Verdict verdict = Verdict.of(in.get());
                int flags = in.get();
                long raftIndex = in.getLong();
                long raftTerm = in.getLong();
                MemberId newcomer = new MemberId(in.getLong());
                long count = in.getLong();
                Set<MemberId> voters = new HashSet<>();
                for (long i = 0; i < count; i++) {
                    voters.add(new MemberId(in.getLong()));
                }
                requireEnd(in);
                Votes votes = new Votes(
                        (flags & LEADS) != 0,
                        raftTerm,
                        raftIndex,
                        voters,
                        (flags & SETTLED) != 0,
                        (flags & HAS_NEWCOMER) == 0 ? Optional.empty() : Optional.of(newcomer));
                return new View(member, dataId, newestFormat, verdict, votes);
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated view", e);
            }
        }
    }

    /**
     * One member's view of the voters.
     *
     * @param isReadyLeader whether the member is the leader and has applied all entries of earlier terms
     * @param raftIndex the member's applied index at the time
     * @param voters includes both old and new voters during a change
     * @param isSettled whether the configuration is committed and no change is in progress
     * @param newcomer the member that is catching up to become a voter; known only to the leader
     */
    public record Votes(
            boolean isReadyLeader,
            long raftTerm,
            long raftIndex,
            Set<MemberId> voters,
            boolean isSettled,
            Optional<MemberId> newcomer) {
        public Votes {
            voters = Set.copyOf(voters);
        }

        /** Returns a copy that does not claim leadership. */
        public Votes asFollower() {
            return new Votes(false, raftTerm, raftIndex, voters, isSettled, newcomer);
        }

        public Votes withRaftIndex(long appliedRaftIndex) {
            return new Votes(isReadyLeader, raftTerm, appliedRaftIndex, voters, isSettled, newcomer);
        }

        /**
         * Returns whether this view proves that {@code member} is no longer a voter. The view must come from a leader
         * that has applied the entry at {@code removalIndex} and has finished changing the voters.
         */
        public boolean confirmsRemoval(MemberId member, long removalIndex) {
            return isReadyLeader
                    && raftIndex >= removalIndex
                    && isSettled
                    && !voters.contains(member)
                    && newcomer.filter(member::equals).isEmpty();
        }
    }

    private static void requireEnd(ByteBuffer in) {
        if (in.hasRemaining()) {
            throw new CorruptDataException("unexpected trailing data");
        }
    }
}
