package io.e3fx.launcher.client;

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

        /**
         * Whether the group only creates or removes empty directories, which is a no-op where directories are prefixes.
         */
        public boolean isImpliedByKeys() {
            return writes.stream()
                    .allMatch(write -> write instanceof Write.DeleteDirectory
                            || (write instanceof Write.CreateDirectory
                                    && write.ttl().time().isEmpty()));
        }
    }
}
