package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.client.ClientLimits;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.AppCluster;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Uses a local cluster as the commands do. The app owns the cluster only while it starts it, and while the members are
 * to end with the app. Thread-safe.
 */
public final class LocalClusterControl implements ClusterControl, AutoCloseable {

    /** Once the cluster is usable, how long to wait for the members that are not ready yet. */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(15);

    private static final ClientLimits FAULT_LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(3));

    private final KnownCluster cluster;
    private final ClusterTexts texts;
    private final LocalStateReader reader;

    // Guarded by this.
    private Optional<LocalCluster> owned = Optional.empty();
    private ClusterRequest lastOpened = ClusterRequest.ANY;

    public LocalClusterControl(Path folder, ClusterTexts texts) {
        this.cluster = new KnownCluster(folder);
        this.texts = texts;
        this.reader = new LocalStateReader(cluster, texts);
    }

    /** Creates a cluster from the spec without starting it. */
    public static void create(Path folder, ClusterSpec requested) throws ClusterException, InterruptedException {
        LocalCluster.open(folder, requested, NodeRuntime.find(), _ -> {}).close();
    }

    @Override
    public Path folder() {
        return cluster.folder();
    }

    @Override
    public LocalState read() {
        return reader.read();
    }

    @Override
    public void setResponding(Set<String> members) {
        reader.setResponding(members);
    }

    @Override
    public void start(ClusterRequest request, Lifetime byDefault, StartListener listener)
            throws ClusterException, InterruptedException {
        if (!read().isRunning()) {
            // Opening the cluster again returns its members to their preferred ports.
            close();
        }
        LocalState state = read();
        boolean hasOwner = state.status()
                .filter(status -> status.ownership() == ClusterStatus.Ownership.OWNED)
                .isPresent();
        if (hasOwner && request.equals(ClusterRequest.ANY)) {
            for (ClusterCommand command : state.startCommands()) {
                execute(command);
            }
            return;
        }
        ClusterSpec spec = request.spec();
        try {
            startMembers(open(request, spec, listener), byDefault, listener);
        } finally {
            spec.seed().ifPresent(SpooledFile::close);
        }
    }

    private void startMembers(LocalCluster opened, Lifetime byDefault, StartListener listener)
            throws ClusterException, InterruptedException {
        boolean endsWithApp = false;
        try {
            if (listener.isCancelled()) {
                return;
            }
            listener.prepared(opened.layout().members());
            opened.start();
            listener.spawned();
            opened.awaitReady(READY_TIMEOUT);
            if (cluster.keepsRunning().orElse(byDefault == Lifetime.DETACHED)) {
                opened.keepRunning();
            }
            endsWithApp = !opened.isDetached();
        } catch (ClusterException failure) {
            if (failure.rejection().equals(Optional.of(ClusterRejection.of(ClusterRejection.Reason.UPGRADED)))) {
                // No member was started, so their failures are from an earlier run.
                throw failure;
            }
            List<String> reasons = texts.failures(read());
            throw reasons.isEmpty() ? failure : new ClusterException(String.join("\n", reasons), failure);
        } finally {
            if (!endsWithApp) {
                release(opened);
            }
        }
    }

    private synchronized LocalCluster open(ClusterRequest request, ClusterSpec spec, ClusterListener listener)
            throws ClusterException, InterruptedException {
        // An earlier attempt has stored everything but the seed, and its snapshot would be rejected a second time.
        boolean isStored = request.equals(lastOpened) && cluster.exists();
        LocalCluster opened = LocalCluster.open(
                folder(), isStored ? ClusterSpec.ANY.withSeed(spec.seed()) : spec, NodeRuntime.find(), listener);
        lastOpened = request;
        owned = Optional.of(opened);
        opened.reportFirstLeaderOnly();
        new AppCluster(cluster).markOwned();
        Thread.ofPlatform().daemon().name("cluster-down").start(() -> releaseWhenDown(opened));
        return opened;
    }

    private void releaseWhenDown(LocalCluster opened) {
        try {
            opened.awaitDown();
            release(opened);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void execute(ClusterCommand command) throws ClusterException, InterruptedException {
        try {
            var _ = new RunningCluster(cluster).execute(command, NodeRuntime.find());
        } catch (NotRunningException failure) {
            // A cancelled start has usually stopped the members already.
            if (!(command instanceof ClusterCommand.Down)) {
                throw failure;
            }
        } finally {
            if (command instanceof ClusterCommand.Down) {
                // The next action may need the lock.
                close();
            }
        }
    }

    @Override
    public void setKeepsRunning(boolean keepsRunning) throws ClusterException {
        new AppCluster(cluster).setKeepsRunning(keepsRunning);
    }

    @Override
    public synchronized void setLifetime(Lifetime lifetime) throws ClusterException, InterruptedException {
        if (lifetime == Lifetime.DETACHED && owned.isPresent()) {
            owned.get().keepRunning();
            close();
        } else if (lifetime == Lifetime.STOPS_WITH_APP && owned.isEmpty() && read().isRunning()) {
            // Members that are not detached exit when the lock is released, even if the app is killed.
            open(ClusterRequest.ANY, ClusterSpec.ANY, _ -> {}).stopWithOwner();
        }
    }

    @Override
    public List<InjectedFault> faults() {
        List<InjectedFault> faults = new ArrayList<>();
        try {
            for (MemberLayout member : read().status().map(ClusterStatus::awake).orElse(List.of())) {
                new MemberAdmin(member, FAULT_LIMITS)
                        .faults()
                        .ifPresent(reported -> faults.addAll(LocalFaults.of(member.name(), reported, Instant.now())));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return faults;
    }

    @Override
    public synchronized void close() {
        owned.ifPresent(this::release);
    }

    private synchronized void release(LocalCluster opened) {
        opened.close();
        owned = owned.filter(other -> !other.equals(opened));
    }
}
