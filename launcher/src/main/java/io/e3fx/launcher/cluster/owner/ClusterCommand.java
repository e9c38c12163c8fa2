package io.e3fx.launcher.cluster.owner;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A command to the owner of a local cluster. Immutable.
 *
 * <p>It comes from the app, the command line or the control API. {@code CommandCodec} validates the last two, and
 * {@code MemberRoles} resolves {@code leader} and {@code follower}. {@code CommandHandler} executes it, or {@code
 * AdminCommands} if it needs no owner.
 */
public sealed interface ClusterCommand {

    /** Executes commands. Thread-safe. */
    @FunctionalInterface
    interface Receiver {
        /** Blocks until the command has completed. The result and the exception's message are sentences for the user. */
        String executeCommand(ClusterCommand command) throws ClusterException, InterruptedException;
    }

    /** Resolves {@code leader} and {@code follower}. Thread-safe. */
    @FunctionalInterface
    interface Resolver {
        /** Returns the name of the member that the word means in this command. */
        String resolveMember(ClusterCommand command, String word) throws ClusterException, InterruptedException;
    }

    /** A command that needs only the members' admin APIs, and not their processes. */
    sealed interface Admin extends ClusterCommand {}

    /**
     * Starts stopped members. All are started before any is awaited, because they may need each other for a quorum.
     *
     * @param members not empty
     */
    record Start(List<String> members) implements ClusterCommand {
        public Start {
            members = List.copyOf(members);
            if (members.isEmpty()) {
                throw new IllegalArgumentException("no member to start");
            }
        }
    }

    /**
     * Schedules a {@link Start} after a delay, and returns at once. The schedule is cancelled by another {@code Start}
     * for that member, or when the owner exits.
     */
    record StartAfter(String member, Duration delay) implements ClusterCommand {}

    /** Stops a member gracefully, and kills it after a timeout. */
    record Stop(String member) implements ClusterCommand {}

    /** Kills a member to simulate a crash. */
    record Kill(String member) implements ClusterCommand {}

    /** Suspends a member's process with SIGSTOP. */
    record Pause(String member) implements ClusterCommand {}

    /** Resumes a paused member with SIGCONT. */
    record Resume(String member) implements ClusterCommand {}

    /** Transfers leadership to a member, and waits until it is the leader. */
    record Lead(String member) implements Admin {}

    /** Temporarily drops all traffic between a member and its peers. */
    record Isolate(String member, Duration duration) implements Admin {}

    /** Temporarily delays all traffic between a member and its peers. */
    record Slow(String member, Duration latency, Duration duration) implements Admin {}

    /** Injects a client-facing fault into one member, or into all running members if none is given. */
    record Inject(Optional<String> member, ClientFault fault, Duration duration) implements Admin {}

    /** Clears the injected faults of one member, or of all members if none is given. */
    record Heal(Optional<String> member) implements Admin {}

    /** Returns a temporary cluster to its initial state, between two tests. Other clusters reject it. */
    record Reset() implements ClusterCommand {}

    /** Adds a member with the given or the next unused name, and waits until it is ready. */
    record Add(Optional<String> name, boolean isLearner) implements ClusterCommand {}

    /** Makes a learner a voter. */
    record Promote(String member) implements ClusterCommand {}

    /** Removes a member and deletes its data. */
    record Remove(String member) implements ClusterCommand {}

    /** Removes a member, deletes its data, and adds it again with a new ID. */
    record Wipe(String member) implements ClusterCommand {}

    /** Stops all members and deletes the {@code stay} file, which lets members outlive their owner. */
    record Down() implements ClusterCommand {}
}
