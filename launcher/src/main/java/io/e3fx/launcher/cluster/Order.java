package io.e3fx.launcher.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An order to the owner of a local cluster. Immutable. */
public sealed interface Order {

    /** Executes commands. Thread-safe. */
    @FunctionalInterface
    interface Receiver {
        /** Blocks until the command has completed. The result and the exception's message are sentences for the user. */
        String carryOut(Order order) throws ClusterException, InterruptedException;
    }

    /**
     * Starts members that do not run, all of them before it waits for any: one alone may not be able to serve.
     *
     * @param members at least one
     */
    record Start(List<String> members) implements Order {
        public Start {
            members = List.copyOf(members);
            if (members.isEmpty()) {
                throw new IllegalArgumentException("no member to start");
            }
        }
    }

    /** Starts a member after a delay, unless a {@link Start} names it first or the owner exits. Returns at once. */
    record StartAfter(String member, Duration delay) implements Order {}

    /** Stops a member: asks it to end, kills it if it does not. */
    record Stop(String member) implements Order {}

    /** Ends a member as a crash would. */
    record Kill(String member) implements Order {}

    /** Takes the processor away from a member (SIGSTOP): its process exists, but answers nothing. */
    record Pause(String member) implements Order {}

    /** Lets a paused member go on. */
    record Resume(String member) implements Order {}

    /** Transfers leadership to a member, and waits until it is the leader. */
    record Lead(String member) implements Order {}

    /** Loses all messages between a member and the others, for a time. */
    record Isolate(String member, Duration lasting) implements Order {}

    /** Delays all messages between a member and the others, for a time. */
    record Slow(String member, Duration by, Duration lasting) implements Order {}

    /** Ends the faults on purpose, of one member or of all. */
    record Heal(Optional<String> member) implements Order {}

    /** Adds a member of this name, or of the next free one, and waits until it serves. */
    record Add(Optional<String> name) implements Order {}

    /** Removes a member with its data. */
    record Remove(String member) implements Order {}

    /** Removes a member with its data, and adds it again, empty and with a new ID. */
    record Wipe(String member) implements Order {}

    /** Stops all members; the cluster is not marked to stay any more. */
    record Down() implements Order {}
}
