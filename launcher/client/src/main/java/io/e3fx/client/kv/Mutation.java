package io.e3fx.client.kv;

import java.util.List;

/**
 * The guarded writes of one operation, in groups. A group is applied as a whole or not at all where the API has transactions;
 * a group that conflicts does not hold up the others. Immutable.
 */
public record Mutation(List<Group> groups) {

    public Mutation {
        groups = List.copyOf(groups);
    }

    /** A mutation of one write. */
    public static Mutation of(Write write) {
        return new Mutation(List.of(Group.of(write)));
    }

    /**
     * Writes of different keys that belong together, such as the put and the delete of a moved key.
     *
     * @param writes in the order that is safe without transactions: a copy before the delete of its source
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

    /** The outcome of one write. A write that was not sent, or that failed only because of its group, has none. */
    public record Step(int groupIndex, Write write, WriteOutcome outcome) {}

    /** Receives the progress of a mutation, possibly on several threads. */
    @FunctionalInterface
    public interface Listener {
        /** Receives the outcomes of one request. */
        void completed(List<Step> steps);

        /** Called before each write by a store without revisions, where old values cannot be read afterwards. */
        default void beforeWrite(Write write) {}
    }
}
