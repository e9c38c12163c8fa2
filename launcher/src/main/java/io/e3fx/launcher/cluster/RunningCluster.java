package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import io.e3fx.launcher.cluster.spec.OwnerLeavingException;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Commands a running cluster, which may be owned by any process or be detached. Immutable. */
public final class RunningCluster {

    /** How long an owner may take to release its cluster after a {@code down} command. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private static final String NOTHING_RAN =
            "no members were running; the cluster is now marked as stopped, and its data is kept";

    private final KnownCluster cluster;
    private final ClusterFiles files;

    public RunningCluster(KnownCluster cluster) {
        this.cluster = cluster;
        this.files = new ClusterFiles(cluster.folder());
    }

    /**
     * Sends a command to the cluster's owner. If the cluster is detached, takes ownership temporarily and executes the
     * command in this process. Threads and processes may call this concurrently.
     *
     * @return a description of the result for the user
     * @throws ClusterException if the command fails or the cluster is not running
     */
    public String execute(ClusterCommand command, NodeRuntime runtime) throws ClusterException, InterruptedException {
        try (MemberAdmins admins = new MemberAdmins()) {
            return execute(command, runtime, admins);
        }
    }

    String execute(ClusterCommand command, NodeRuntime runtime, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        long endNanos = System.nanoTime() + OwnerLock.HANDOVER_TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt(command, runtime, admins);
            } catch (ClusterInUseException | OwnerLeavingException e) {
                // The owner is changing, and the command was not executed.
                if (System.nanoTime() - endNanos > 0) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private String attempt(ClusterCommand command, NodeRuntime runtime, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        Optional<OwnerLink> owner = OwnerLink.find(files);
        if (command instanceof ClusterCommand.Admin admin && owner.isEmpty()) {
            return executeHere(admin, admins);
        }
        Optional<String> response = owner.isPresent() ? send(owner.get(), command) : Optional.empty();
        if (response.isPresent()) {
            if (command instanceof ClusterCommand.Down) {
                awaitRelease();
            }
            return response.get();
        }
        if (command instanceof ClusterCommand.Down
                && (files.isDetached() || cluster.readStatus().isRunning())) {
            return stopWithoutOwner();
        }
        if (!files.isDetached()) {
            throw new NotRunningException(cluster.name());
        }
        return takeOver(command, runtime);
    }

    private Optional<String> send(OwnerLink owner, ClusterCommand command) throws ClusterException {
        try {
            return owner.send(command);
        } catch (ClusterException e) {
            // A closing owner withdraws its port file, and then resets the connections that it has not accepted.
            boolean isPublished = OwnerLink.read(files.commandPortFile())
                    .map(OwnerLink::secret)
                    .equals(Optional.of(owner.secret()));
            if (e.getCause() instanceof SocketException && !isPublished) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Executes a command without an owner, which would only report it. */
    String executeHere(ClusterCommand.Admin command, MemberAdmins admins)
            throws ClusterException, InterruptedException {
        return new AdminCommands(requireRunning(), admins, _ -> {}).execute(command);
    }

    /**
     * Makes this process the cluster's owner while it executes the command. If no member is running, only a start
     * command is allowed.
     */
    private String takeOver(ClusterCommand command, NodeRuntime runtime) throws ClusterException, InterruptedException {
        Set<String> starting = Set.of();
        if (command instanceof ClusterCommand.Start(var members)) {
            starting = Set.copyOf(members);
        } else {
            var _ = requireRunning();
        }
        try (LocalCluster owned = LocalCluster.takeOver(cluster.folder(), starting, runtime)) {
            if (!owned.isDetached()) {
                // Another process has stopped the cluster in the meantime.
                throw new NotRunningException(cluster.name());
            }
            return owned.commandReceiver().executeCommand(command);
        }
    }

    private ClusterStatus requireRunning() throws ClusterException {
        ClusterStatus status = cluster.readStatus();
        status.requireRunning();
        return status;
    }

    /**
     * Stops members that have no owner: they are either detached, or were paused when their owner exited. Also works
     * on a full disk.
     */
    private String stopWithoutOwner() throws ClusterException, InterruptedException {
        try (FileChannel _ = OwnerLock.tryAcquire(files)) {
            List<ProcessHandle> running = files.runningProcesses();
            files.clearDetached();
            running.forEach(member -> DetachedProcess.requestStop(member, files.detachedMarker()));
            Orphans.awaitExit(running);
            return running.isEmpty() ? NOTHING_RAN : CommandHandler.ALL_STOPPED;
        } catch (IOException e) {
            throw ClusterException.unusable(cluster.folder(), e);
        }
    }

    /**
     * Waits briefly for the owner to release the cluster, so that the next command finds it unowned. A long-running
     * owner, such as the app, may not release it.
     */
    private void awaitRelease() throws InterruptedException {
        long end = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        while (OwnerLink.isOwned(files) && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
        }
    }

    /**
     * Saves the data of a running cluster to a file from which a new cluster can be bootstrapped.
     *
     * @param target replaced atomically
     * @throws ClusterException if no member has all committed data, or the file cannot be written
     */
    public void save(Path target) throws ClusterException, InterruptedException {
        SavedCluster saved = snapshot();
        saved.checkSaveFile();
        saved.copyTo(target);
    }

    private SavedCluster snapshot() throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        if (!status.quorum().hasMajority()) {
            throw new ClusterException(status.quorum().message());
        }
        ClusterException problem = new NotRunningException(cluster.name());
        for (MemberLayout member : status.awake()) {
            try {
                return MemberAdmin.forSnapshot(member).snapshot();
            } catch (ClusterException e) {
                problem = e;
            }
        }
        throw problem;
    }
}
