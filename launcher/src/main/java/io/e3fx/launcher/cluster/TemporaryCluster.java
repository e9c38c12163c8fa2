package io.e3fx.launcher.cluster;

import io.e3fx.files.TemporaryPath;
import io.e3fx.launcher.cluster.ports.PortReservation;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A cluster on free ports, in its own temporary {@link ClusterHome}. Closing it stops the members and deletes that
 * directory, even if the thread is interrupted. Confined to one thread.
 */
public final class TemporaryCluster implements AutoCloseable {

    /** How long to wait for the remaining members once one is ready. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final TemporaryPath folder;
    private final ClusterHome home;
    private @Nullable PortReservation ports;
    private @Nullable LocalCluster cluster;
    private @Nullable ClusterReset reset;

    /** Creates a home directory for the cluster in the system's temporary directory. */
    public TemporaryCluster() throws ClusterException {
        try {
            folder = TemporaryPath.folder("run");
        } catch (IOException e) {
            throw new ClusterException(ClusterException.reason(e), e);
        }
        home = new ClusterHome(folder.path());
    }

    /** Returns the temporary home directory, in which this cluster is the default one. */
    public ClusterHome home() {
        return home;
    }

    /**
     * Bootstraps the cluster and waits until all members are ready. Call this only once.
     *
     * @param spec the cluster's settings; the base port is ignored
     * @throws ClusterException if a member does not start
     */
    public ClusterLayout start(ClusterSpec spec, NodeRuntime runtime) throws ClusterException, InterruptedException {
        PortReservation reserved = PortReservation.acquire();
        ports = reserved;
        LocalCluster opened = LocalCluster.open(
                home.folder(ClusterName.DEFAULT), spec.withBasePort(reserved.basePort()), runtime, _ -> {});
        cluster = opened;
        opened.start();
        try {
            opened.awaitReady(START_TIMEOUT);
        } catch (ClusterException e) {
            // If a member has failed, throw the error of requireReady instead. The caught exception points the user to
            // log files that are about to be deleted.
            requireReady(opened);
            throw e;
        }
        requireReady(opened);
        ClusterReset action = new ClusterReset(opened);
        reset = action;
        if (spec.seed().isPresent() || spec.snapshot().isPresent()) {
            action.recordKeys();
        }
        opened.allowReset(action);
        return opened.layout();
    }

    private static void requireReady(LocalCluster cluster) throws ClusterException {
        for (MemberLayout member : cluster.layout().members()) {
            if (cluster.status(member.name()) instanceof ProcessState.Failed failed) {
                throw new ClusterException(failed.message(member.name()));
            }
        }
        if (!cluster.members().processes().stream().allMatch(NodeProcess::isServing)) {
            throw new ClusterException("not all members became ready");
        }
    }

    @Override
    public void close() throws IOException {
        try (PortReservation _ = ports;
                ClusterReset _ = reset) {
            if (cluster != null) {
                cluster.stopAndClose();
            }
            folder.close();
        }
    }
}
