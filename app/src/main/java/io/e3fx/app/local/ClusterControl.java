package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The app's access to one local cluster. All methods but {@link #folder} and {@link #setResponding} block. Thread-safe. */
public interface ClusterControl {

    /** Whether the members keep running when the app exits. */
    enum Lifetime {
        STOPS_WITH_APP,
        DETACHED
    }

    /** A blocking change or check of a cluster. */
    @FunctionalInterface
    interface Work {
        void run() throws ClusterException, InterruptedException;
    }

    /** Follows one start, and receives the cluster's events for as long as the app owns it. Thread-safe. */
    interface StartListener extends ClusterListener {
        /** The members have their folders and ports. */
        void prepared(List<MemberLayout> members);

        /** The processes exist, but are not ready yet. */
        void spawned();

        boolean isCancelled();
    }

    Path folder();

    LocalState read();

    /** Spares the next reads from checking whether these members are paused. */
    default void setResponding(Set<String> members) {}

    /**
     * Starts a cluster that is new, stopped or left in its setup, and waits until it is ready. A member that fails does
     * not hold up the others. Returns early after {@link #close}, if the listener reports the cancellation.
     *
     * @param byDefault applies unless the cluster has its own setting
     */
    void start(ClusterRequest request, Lifetime byDefault, StartListener listener)
            throws ClusterException, InterruptedException;

    /** Executes a command as the command line does. */
    void execute(ClusterCommand command) throws ClusterException, InterruptedException;

    /** Stores the cluster's setting for later starts. */
    void setKeepsRunning(boolean keepsRunning) throws ClusterException;

    /** Changes when the running members end. Does nothing if there are none. */
    void setLifetime(Lifetime lifetime) throws ClusterException, InterruptedException;

    /** The injected faults of the running members, regardless of who injected them. */
    List<InjectedFault> faults();

    /** Stops the members that end with the app. The cluster can be started again. */
    void close();
}
