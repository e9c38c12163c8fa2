package io.e3fx.client.kv;

import io.e3fx.client.Key;
import java.util.List;
import java.util.Map;

/**
 * The guarded writes of one operation, divided into groups. If the API has transactions, each group is applied
 * atomically. A conflict in one group does not block the others. Immutable.
 *
 * @param allowsUnguardedDeletes whether the user accepts that deletes are sent without a transaction if a full database
 *     rejects it. Their guards are then checked by a read, so a write between that read and the delete is lost
 */
public record Mutation(List<Group> groups, boolean allowsUnguardedDeletes) {

    /**
     * The maximum number of operations for which a single transaction is attempted. A larger mutation is split from the
     * start, as is one that exceeds {@link #MAX_ATOMIC_BYTES}. That limit is 10 MiB, because etcd warns about a higher
     * {@code --max-request-bytes} and so few clusters accept more.
     */
    public static final int MAX_ATOMIC_OPS = 20_000;

    public static final long MAX_ATOMIC_BYTES = 10 << 20;

    public Mutation {
        groups = List.copyOf(groups);
    }

    public Mutation(List<Group> groups) {
        this(groups, false);
    }

    /** A mutation of one write. */
    public static Mutation of(Write write) {
        return new Mutation(List.of(Group.of(write)));
    }

    /**
     * A group of related writes, each to a different key, such as the put and the delete that move a key.
     *
     * @param writes the writes, ordered so that they are safe without a transaction: a copy is written before its
     *     source is deleted
     */
    public record Group(List<Write> writes) {

        public Group {
            writes = List.copyOf(writes);
            if (writes.isEmpty()) {
                throw new IllegalArgumentException("a group must contain at least one write");
            }
        }

        public static Group of(Write... writes) {
            return new Group(List.of(writes));
        }
    }

    /**
     * The outcome of one write. No step is reported for a write that was not sent, or that failed only because another
     * write in its group failed.
     */
    public record Step(int groupIndex, Write write, WriteOutcome outcome) {}

    /**
     * A v3 transaction that is about to be sent.
     *
     * @param groups the indexes of its groups
     * @param leases the leases to which it attaches keys, including those that were granted for it
     */
    public record Attempt(List<Integer> groups, Map<Key, Long> leases) {}

    /** Receives the progress of a mutation, possibly on several threads. */
    @FunctionalInterface
    public interface Listener {
        /** Receives the outcomes of the writes that were sent together in one request. */
        void completed(List<Step> steps);

        /**
         * Called before v3 transactions are sent, once the outcomes of all earlier ones have been reported.
         *
         * @param sinceRevision a revision that the cluster has already reached
         * @return false to end the mutation without sending them
         */
        default boolean beforeRound(List<Attempt> attempts, long sinceRevision) {
            return true;
        }
    }
}
