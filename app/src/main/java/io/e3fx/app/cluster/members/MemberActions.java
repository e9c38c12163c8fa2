package io.e3fx.app.cluster.members;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Operations on the members of a local cluster. The defaults report and do nothing. Confined to the FX thread; never
 * blocks.
 */
public interface MemberActions {

    /** Whether the cluster is local. This is known before any member has responded. */
    default boolean isLocal() {
        return true;
    }

    /** The state of the member's process; empty unless the member is local. */
    default Optional<ProcessState> process(String member) {
        return Optional.empty();
    }

    /** Where a local member stores its data, and its flags without secrets. */
    record Setup(Path dataFolder, long sizeBytes, List<String> flags) {}

    /** Returns a blocking read of the member's setup; empty unless the member is local. */
    default Optional<Supplier<Setup>> setup(String member) {
        return Optional.empty();
    }

    /** The name of the local member with this peer URL. Does not block. */
    default Optional<String> memberAt(URI peerUrl) {
        return Optional.empty();
    }

    /** Whether the member is a local learner, which the v2 API does not report. */
    default boolean isLearner(String member) {
        return false;
    }

    /** Says how to log in to a local cluster whose stored password is wrong or missing. Does not block. */
    default Optional<String> loginAdvice(ConnectionSettings rejected) {
        return Optional.empty();
    }

    /**
     * Returns the last command that injected a fault (Stop, Kill, Pause, Isolate or Slow) since the member was started
     * or resumed.
     */
    default Optional<IssuedCommand> lastFault(String member) {
        return Optional.empty();
    }

    /** Why the member's process crashed or failed to start, with the path of its log; empty if it has not failed. */
    default Optional<String> failure(String member) {
        return Optional.empty();
    }

    /**
     * Returns the last known injected faults of the local members. Call this method periodically; a call may start a
     * refresh.
     */
    default List<InjectedFault> faults() {
        return List.of();
    }

    /** Executes a command in the background, and shows the error if it fails. */
    default void execute(ClusterCommand command) {}

    /** When a command or an experiment of this app was last in progress. */
    default Optional<Instant> lastCommandAt() {
        return Optional.empty();
    }

    /** Whether a command is still running. Not observable, so poll it. */
    default boolean isBusy() {
        return false;
    }

    default void stop() {}

    /** Whether the app is starting the cluster and still waits for its members. */
    default boolean isStarting() {
        return false;
    }

    /** Whether the cluster is local and no member is known to be running. Not observable, so poll it. */
    default boolean isStopped() {
        return false;
    }

    /** Why the cluster {@linkplain #isStopped is stopped}; empty if it is not. */
    default Optional<Downtime> downtime() {
        return Optional.empty();
    }

    /** Whether the cluster is local, and its disk is full. Not observable, so poll it. */
    default boolean isDiskFull() {
        return false;
    }

    /** Why the cluster has crashed, and what to do; empty if it has not. */
    default List<String> crashCauses() {
        return List.of();
    }

    /** Reports which members have responded to the latest poll. */
    default void setResponding(Set<String> members) {}

    /** Returns no-op actions, for a remote cluster. */
    static MemberActions none() {
        return new MemberActions() {
            @Override
            public boolean isLocal() {
                return false;
            }
        };
    }

    /** Whether a command that can stop writes is still running. */
    default boolean isInjecting() {
        return false;
    }
}
