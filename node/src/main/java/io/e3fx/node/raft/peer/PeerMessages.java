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

/** The introductions of members to each other, and their form on the peer port. */
public final class PeerMessages {
    private static final int LEADS = 1;
    private static final int SETTLED = 2;
    private static final int HAS_NEWCOMER = 4;

    private PeerMessages() {}

    /**
     * An introduction.
     *
     * @param cluster the cluster of both members
     * @param from the caller
     * @param data the caller's data directory, in which its votes are
     * @param to the member that should be at the other end
     */
    public record Introduction(ClusterId cluster, MemberId from, DataId data, MemberId to) {
        public byte[] toBytes() {
            return ByteBuffer.allocate(4 * Long.BYTES)
                    .putLong(cluster.value())
                    .putLong(from.value())
                    .putLong(data.value())
                    .putLong(to.value())
                    .array();
        }

        /**
         * Reads an introduction.
         *
         * @throws CorruptDataException if the bytes are something else
         */
        static Introduction of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                Introduction introduction = new Introduction(
                        new ClusterId(in.getLong()),
                        new MemberId(in.getLong()),
                        new DataId(in.getLong()),
                        new MemberId(in.getLong()));
                end(in);
                return introduction;
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated handshake", e);
            }
        }
    }

    /**
     * How far a member has gone in elections.
     *
     * @param member the member
     * @param data the directory of its log
     * @param term the latest that it knows of: it has voted in no later one, and taken no entry of a later one
     */
    public record Term(MemberId member, DataId data, long term) {
        byte[] toBytes() {
            return ByteBuffer.allocate(3 * Long.BYTES)
                    .putLong(member.value())
                    .putLong(data.value())
                    .putLong(term)
                    .array();
        }

        /**
         * Reads a term.
         *
         * @throws CorruptDataException if the bytes are something else
         */
        static Term of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                Term term = new Term(new MemberId(in.getLong()), new DataId(in.getLong()), in.getLong());
                end(in);
                return term;
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated term", e);
            }
        }
    }

    /** The verdict of a member about another one that introduces itself. */
    public enum Verdict {
        /** It is a member, and this is its data directory, or none is known yet. */
        WELCOME(1),
        /** It is no member, or the answering member has not heard of it yet. */
        UNKNOWN(2),
        /** It was removed. */
        REMOVED(3),
        /** It is a member, but has voted from another data directory. */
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
     * The answer to an introduction.
     *
     * @param member the answering member
     * @param data its data directory
     * @param newest the newest data format that it knows, as a number: this member may not know it
     * @param verdict about the caller
     * @param votes how it sees the cluster's votes
     */
    public record View(MemberId member, DataId data, int newest, Verdict verdict, Votes votes) {
        byte[] toBytes() {
            Set<MemberId> voters = votes.voters();
            ByteBuffer out = ByteBuffer.allocate(3 + 6 * Long.BYTES + voters.size() * Long.BYTES)
                    .putLong(member.value())
                    .putLong(data.value())
                    .put((byte) newest)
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
            return (byte) ((votes.leads() ? LEADS : 0)
                    | (votes.isSettled() ? SETTLED : 0)
                    | (votes.newcomer().isPresent() ? HAS_NEWCOMER : 0));
        }

        /**
         * Reads a view.
         *
         * @throws CorruptDataException if the bytes are something else
         */
        public static View of(byte[] bytes) {
            try {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                MemberId member = new MemberId(in.getLong());
                DataId data = new DataId(in.getLong());
                int newest = Byte.toUnsignedInt(in.get());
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
                end(in);
                Votes votes = new Votes(
                        (flags & LEADS) != 0,
                        raftTerm,
                        raftIndex,
                        voters,
                        (flags & SETTLED) != 0,
                        (flags & HAS_NEWCOMER) == 0 ? Optional.empty() : Optional.of(newcomer));
                return new View(member, data, newest, verdict, votes);
            } catch (BufferUnderflowException e) {
                throw new CorruptDataException("truncated view", e);
            }
        }
    }

    /**
     * The votes, as one member sees them.
     *
     * @param leads whether it leads and has applied all that was committed before its term
     * @param raftTerm its term
     * @param raftIndex the last entry that it had applied when it looked
     * @param voters the voters, before and after a change that is under way
     * @param isSettled whether the voters are committed and no change of them is in the log
     * @param newcomer the member that is being brought up to date to get a vote; only the leader knows
     */
    public record Votes(
            boolean leads,
            long raftTerm,
            long raftIndex,
            Set<MemberId> voters,
            boolean isSettled,
            Optional<MemberId> newcomer) {
        public Votes {
            voters = Set.copyOf(voters);
        }

        /** The same votes, without the claim to lead. */
        public Votes asFollower() {
            return new Votes(false, raftTerm, raftIndex, voters, isSettled, newcomer);
        }

        /** The same votes, with another applied index. */
        public Votes withRaftIndex(long appliedRaftIndex) {
            return new Votes(leads, raftTerm, appliedRaftIndex, voters, isSettled, newcomer);
        }

        /** Whether this is a leader that has applied {@code removalIndex} and no longer deals with {@code member}. */
        public boolean isWithout(MemberId member, long removalIndex) {
            return leads
                    && raftIndex >= removalIndex
                    && isSettled
                    && !voters.contains(member)
                    && newcomer.filter(member::equals).isEmpty();
        }
    }

    private static void end(ByteBuffer in) {
        if (in.hasRemaining()) {
            throw new CorruptDataException("unexpected trailing data");
        }
    }
}
