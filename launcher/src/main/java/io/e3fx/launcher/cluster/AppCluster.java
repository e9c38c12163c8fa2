package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Lets {@code up} use a cluster that the app owns. The app remains the owner, so the members keep their lifetime. */
public final class AppCluster {

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final KnownCluster cluster;
    private final ClusterFiles files;

    public AppCluster(KnownCluster cluster) {
        this.cluster = cluster;
        this.files = new ClusterFiles(cluster.folder());
    }

    /** Records that this process, which has opened the cluster, is the app. */
    public void markOwned() {
        try {
            files.markOwnerAsApp();
        } catch (IOException _) {
            // The cluster works without the mark, and 'up' reports that it is already running.
        }
    }

    /** Whether the last owner is the app. */
    public boolean isOwned() {
        return files.isOwnerApp();
    }

    /** Whether the members stop when the app quits. */
    public boolean endsWithApp() {
        return !files.isDetached();
    }

    /** Stores {@link KnownCluster#keepsRunning}. Only the app acts on it, and the members are not affected. */
    public void setKeepsRunning(boolean keepsRunning) throws ClusterException {
        try {
            AtomicFile.write(files.keepRunningFile(), keepsRunning + "\n");
        } catch (IOException e) {
            throw ClusterException.unusable(cluster.folder(), e);
        }
    }

    /** Throws unless the cluster already has the requested settings. Apart from auth, only its owner could store them. */
    public void requireSettings(ClusterSpec requested) throws ClusterException {
        ClusterRecord stored = files.requireRecord();
        ClusterOpening.requireCompatible(cluster.folder(), stored, requested);
        ClusterSettings wanted = stored.settings().changedBy(requested);
        if (!wanted.equals(stored.settings().withAuth(wanted.security().auth()))) {
            throw new ClusterException("the app is running this cluster with other settings: stop it with '"
                    + ClusterName.commandLine("down", cluster.name()) + "' before you change them");
        }
    }

    /** Starts the missing members, and waits for them and for the app's setup. A member's failure is in its status. */
    public void start(NodeRuntime runtime, Duration setupTimeout) throws ClusterException, InterruptedException {
        List<String> awaited = cluster.readStatus().members().stream()
                .filter(one -> one.state().processId().isEmpty() || one.state() instanceof ProcessState.Starting)
                .map(one -> one.member().name())
                .toList();
        if (!awaited.isEmpty()) {
            start(awaited, runtime);
        }
        ClusterSetup setup = new ClusterSetup(cluster.folder());
        long endNanos = System.nanoTime() + setupTimeout.toNanos();
        while (setup.isPending() && isOwned() && System.nanoTime() - endNanos < 0) {
            Thread.sleep(PAUSE);
        }
        setup.requireFinished();
    }

    /** Enables auth with the stored password, or with a new one if none is stored. */
    public void restoreAuth() throws ClusterException, IOException, InterruptedException {
        ClusterSecrets secrets =
                new ClusterSecrets(cluster.readStatus().layout().access());
        AuthSetup.enable(cluster, secrets.storedOrNewPassword());
        new AuthRecord(cluster.folder()).set(true);
    }

    private void start(List<String> members, NodeRuntime runtime) throws ClusterException, InterruptedException {
        try {
            var _ = new RunningCluster(cluster).execute(new ClusterCommand.Start(members), runtime);
        } catch (ClusterException e) {
            ClusterStatus status = cluster.readStatus();
            boolean hasFailedMember =
                    status.members().stream().anyMatch(one -> one.state() instanceof ProcessState.Failed);
            if (!hasFailedMember || !status.isRunning()) {
                throw e;
            }
        }
    }
}
