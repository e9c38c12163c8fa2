package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The operations that the app needs on a local cluster. Methods block unless documented otherwise, and blocking methods
 * must not be called on the FX thread. Thread-safe.
 */
public interface ClusterControl {

    /** Who started the running members. */
    enum Origin {
        STARTED,
        /** An earlier run of the app, or the command line, started the members. They outlive the app. */
        FOUND
    }

    /** Whether the members keep running when the app exits. */
    enum Lifetime {
        STOPS_WITH_APP,
        DETACHED
    }

    /** The result of starting the cluster. Immutable. */
    sealed interface Outcome {
        /** Every member that could start is ready; {@link ClusterControl#failureMessage} explains any that are not. */
        record Ready(List<Endpoint> endpoints, Origin origin) implements Outcome {}

        /**
         * The cluster could not be started.
         *
         * @param message the reason and the remedy
         * @param running the cluster's endpoints, if another process is already running it
         */
        record Failed(String message, List<Endpoint> running) implements Outcome {}

        record Cancelled() implements Outcome {}
    }

    /** The folder with all of the cluster's files. Does not block. */
    Path folder();

    /**
     * Starts all stopped members and waits until they are ready. A member that fails to start does not hold up the
     * others.
     *
     * @param spec used if the cluster does not exist yet
     * @param prepared receives the members once their folders and ports are assigned
     * @param spawned receives the client endpoints once the processes exist, before they are ready
     * @param events receives each step
     */
    Outcome start(
            ClusterSpec spec,
            Consumer<List<MemberLayout>> prepared,
            Consumer<List<Endpoint>> spawned,
            Consumer<ClusterEvent> events);

    /**
     * Takes ownership of members that were left running, without starting any.
     *
     * @param events receives their later events
     * @return empty if there are none, or if they cannot be adopted now
     */
    Optional<Outcome.Ready> adopt(Consumer<ClusterEvent> events);

    /**
     * Reads the cluster's certificates and root password, and returns the error message if that fails. {@link #start}
     * and {@link #adopt} also read them.
     */
    default Optional<String> readLogin() {
        return Optional.empty();
    }

    /** Says how to log in to a local cluster whose stored password is wrong or missing. Does not block. */
    default Optional<String> loginAdvice(ConnectionSettings rejected) {
        return Optional.empty();
    }

    /**
     * Returns the settings for connecting to this cluster, with the certificates and root password that were last read
     * from its files. Does not block.
     */
    default ConnectionSettings connection(List<Endpoint> endpoints) {
        return ConnectionSettings.of(endpoints);
    }

    /** Sets whether the members keep running when the app exits. Returns the error message, if any. */
    Optional<String> setLifetime(Lifetime lifetime);

    /** The log of a member, running or not; absent when there is no such member. */
    Optional<LogTail> log(String member);

    /** Returns the receiver that executes member commands; empty unless the app owns the cluster. */
    Optional<ClusterCommand.Receiver> commandReceiver();

    /** Stops all members, even if they are set to keep running, and releases the cluster. */
    void stopAll();

    /** Releases the cluster, and stops its members unless they are set to keep running. */
    void close();

    /** Blocks until another process has stopped all members, or the app has released its ownership of the cluster. */
    void awaitDown();

    /** Whether no member process is running, regardless of who started it. */
    boolean isStopped();

    /** The client endpoints of the current members, which can change after startup. Does not block. */
    List<Endpoint> endpoints();

    /**
     * Returns the client endpoints of the running members. If no member is running, returns the endpoints that the next
     * start will use, provided that their ports are free.
     */
    List<Endpoint> addresses();

    /** Returns the address beyond loopback on which the members accept clients, if any. */
    default Optional<ListenAddress> exposedAddress() {
        return Optional.empty();
    }

    /** Why a member's process crashed or failed to start, with the path of its log. Does not block. */
    Optional<String> failure(String member);

    /** Why members or the whole cluster are unavailable, one line per problem. Does not block. */
    Optional<String> failureMessage();

    /** The status of a member's process; empty if there is no such local member. Does not block. */
    Optional<ProcessState> status(String member);

    /** The name of the local member with this peer URL. Does not block. */
    default Optional<String> memberAt(URI peerUrl) {
        return Optional.empty();
    }

    /**
     * Returns the last fault command (Stop, Kill, Pause, Isolate or Slow) that was issued for the member. The result is
     * empty if the member has since been started or resumed.
     */
    default Optional<IssuedCommand> lastFault(String member) {
        return Optional.empty();
    }

    /** The injected faults of the running members, regardless of who injected them. */
    List<InjectedFault> faults();
}
