package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.reset.InitialState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Returns a temporary cluster to the state in which it became ready. Thread-safe: resets run one at a time. */
final class ClusterReset implements CommandHandler.ResetAction, AutoCloseable {
    private record Clients(V3Client v3, V2Client v2) {}

    private final LocalCluster cluster;
    private InitialState initial = InitialState.EMPTY;
    private Optional<String> unrecordedCause = Optional.empty();

    /** Created on first use, because most suites never reset. Kept, because a login takes longer than a reset. */
    private volatile @Nullable Clients clients;

    ClusterReset(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Records the current keys as the initial ones. A failure is reported by each reset, so the suite still runs. */
    synchronized void recordKeys() throws InterruptedException {
        try {
            Clients open = clients();
            initial = InitialState.read(
                    open.v3(), open.v2(), cluster.layout().folder().resolve("initial-keys"));
        } catch (EtcdException | IOException e) {
            unrecordedCause =
                    Optional.of(StoredPassword.explain(cluster.layout().access(), e));
        }
    }

    @Override
    public synchronized String run() throws ClusterException, InterruptedException {
        if (unrecordedCause.isPresent()) {
            throw new ClusterException(
                    "cannot reset, because the initial keys could not be recorded: " + unrecordedCause.get());
        }
        restoreMembers();
        try {
            Clients open = clients();
            if (!initial.restore(open.v3(), open.v2())) {
                throw new ClusterException("the reset is incomplete, because a client keeps writing: stop it first");
            }
        } catch (EtcdException | IOException e) {
            if (e instanceof EtcdException rejected && rejected.mayNeedLogin()) {
                // The next reset reads the stored password again.
                close();
                clients = null;
            }
            throw new ClusterException(
                    "the reset is incomplete: "
                            + StoredPassword.explain(cluster.layout().access(), e),
                    e);
        }
        return "the cluster is reset";
    }

    /** Heals before it starts members, because a member needs a connected quorum to become ready. */
    private void restoreMembers() throws ClusterException, InterruptedException {
        ClusterCommand.Receiver commands = cluster.commandReceiver();
        List<String> absent = new ArrayList<>();
        for (NodeProcess process : cluster.members().processes()) {
            String name = process.member().name();
            if (process.isRunning() && !process.isAwake()) {
                var _ = commands.executeCommand(new ClusterCommand.Resume(name));
            }
            if (process.isRunning() && process.isListening()) {
                var _ = commands.executeCommand(new ClusterCommand.Heal(Optional.of(name)));
            }
            if (!process.isServing()) {
                absent.add(name);
            }
        }
        if (!absent.isEmpty()) {
            var _ = commands.executeCommand(new ClusterCommand.Start(absent));
        }
    }

    private Clients clients() throws IOException {
        Clients open = clients;
        if (open == null) {
            ClientOptions options = cluster.layout().access().options();
            open = new Clients(new V3Client(cluster.endpoints(), options), new V2Client(cluster.endpoints(), options));
            clients = open;
        }
        open.v3().useEndpoints(cluster.endpoints());
        open.v2().useEndpoints(cluster.endpoints());
        return open;
    }

    /** Does not wait for a reset in progress, which then fails. */
    @Override
    public void close() {
        Clients open = clients;
        if (open != null) {
            open.v3().close();
            open.v2().close();
        }
    }
}
