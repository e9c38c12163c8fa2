package io.e3fx.launcher.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A command to the owner of a local cluster. Immutable. */
public sealed interface Order {

    /** Executes commands. Thread-safe. */
    @FunctionalInterface
    interface Receiver {
        /** Blocks until the command has completed. The result and the exception's message are sentences for the user. */
        String carryOut(Order order) throws ClusterException, InterruptedException;
    }

    /**
     * Starts stopped members. All are started before any is awaited, because they may need each other for a quorum.
     *
     * @param members not empty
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

    /** Stops a member gracefully, and kills it after a timeout. */
    record Stop(String member) implements Order {}

    /** Kills a member to simulate a crash. */
    record Kill(String member) implements Order {}

    /** Suspends a member's process with SIGSTOP. */
    record Pause(String member) implements Order {}

    /** Resumes a paused member with SIGCONT. */
    record Resume(String member) implements Order {}

    /** Transfers leadership to a member, and waits until it is the leader. */
    record Lead(String member) implements Order {}

    /** Temporarily drops all traffic between a member and its peers. */
    record Isolate(String member, Duration lasting) implements Order {}

    /** Temporarily delays all traffic between a member and its peers. */
    record Slow(String member, Duration by, Duration lasting) implements Order {}

    /** Clears the injected faults of one member, or of all members if none is given. */
    record Heal(Optional<String> member) implements Order {}

    /** Adds a member with the given or the next unused name, and waits until it is ready. */
    record Add(Optional<String> name) implements Order {}

    /** Removes a member and deletes its data. */
    record Remove(String member) implements Order {}

    /** Removes a member, deletes its data, and adds it again with a new ID. */
    record Wipe(String member) implements Order {}

    /** Stops all members and clears the detached marker. */
    record Down() implements Order {}
}
