package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterInUseException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.ListenAddress;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Controls one local cluster, which the app owns from start to close. Thread-safe. */
public final class LocalClusterControl implements ClusterControl, AutoCloseable {

    /** Once the cluster is usable, how long to wait for the members that are not ready yet. */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(15);

    private static final ClientLimits FAULT_LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(3));

    private final Path folder;
    private final ClusterTexts texts;
    private @Nullable LocalCluster cluster;
    private volatile Function<List<Endpoint>, ConnectionSettings> connections = ConnectionSettings::of;
    private volatile Function<ConnectionSettings, Optional<String>> loginAdvice = _ -> Optional.empty();

    public LocalClusterControl(Path folder, ClusterTexts texts) {
        this.folder = folder;
        this.texts = texts;
    }

    /** Creates a cluster from the spec without starting it. */
    public static void create(Path folder, ClusterSpec requested) throws ClusterException, InterruptedException {
        LocalCluster.open(folder, requested, NodeRuntime.find(), _ -> {}).close();
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public Outcome start(
            ClusterSpec spec,
            Consumer<List<MemberLayout>> prepared,
            Consumer<List<Endpoint>> spawned,
            Consumer<ClusterEvent> events) {
        try {
            LocalCluster opened = opened(spec, events);
            prepared.accept(opened.layout().members());
            return startAndAwaitReady(opened, spawned);
        } catch (ClusterInUseException inUse) {
            var _ = readLogin(); // Ignore errors: the cluster's owner may not have written the credentials yet.
            return new Outcome.Failed(texts.message(inUse), inUse.endpoints());
        } catch (ClusterException failure) {
            return new Outcome.Failed(texts.message(failure), List.of());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            close();
            return new Outcome.Cancelled();
        }
    }

    /** Starts the cluster and waits until it is ready. A concurrent close cancels the start. */
    private Outcome startAndAwaitReady(LocalCluster opened, Consumer<List<Endpoint>> spawned)
            throws InterruptedException {
        try {
            opened.start();
            // During the setup, a tab could show only errors.
            if (!new ClusterSetup(folder).isPending()) {
                spawned.accept(opened.layout().endpoints());
            }
            opened.awaitReady(READY_TIMEOUT);
            return ready(opened);
        } catch (ClusterException failure) {
            boolean isCancelled = current().isEmpty();
            List<String> reasons = failures(opened);
            close();
            if (isCancelled) {
                return new Outcome.Cancelled();
            }
            return new Outcome.Failed(
                    reasons.isEmpty() ? texts.message(failure) : String.join("\n", reasons), List.of());
        }
    }

    @Override
    public Optional<Outcome.Ready> adopt(Consumer<ClusterEvent> events) {
        try {
            ClusterStatus seen = new KnownCluster(folder).readStatus();
            if (seen.ownership() != ClusterStatus.Ownership.DETACHED || !seen.isRunning()) {
                return Optional.empty();
            }
            LocalCluster opened = opened(ClusterSpec.ANY, events);
            if (!new ClusterSetup(folder).isPending()) {
                return Optional.of(ready(opened));
            }
            // The previous owner exited before auth was in place.
            return startAndAwaitReady(opened, _ -> {}) instanceof Outcome.Ready ready
                    ? Optional.of(ready)
                    : Optional.empty();
        } catch (ClusterException _) {
            // The cluster was never started, or another process has just adopted it.
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Outcome.Ready ready(LocalCluster opened) {
        return new Outcome.Ready(opened.layout().endpoints(), opened.isDetached() ? Origin.FOUND : Origin.STARTED);
    }

    @Override
    public Optional<String> readLogin() {
        try {
            LocalAccess access = new KnownCluster(folder).readStatus().layout().access();
            Optional<Credentials> root = access.credentials();
            Optional<ConnectionSettings.Tls> tls = access.security().tls()
                    ? Optional.of(ConnectionSettings.Tls.read(access.tlsFiles(), ""))
                    : Optional.empty();
            loginAdvice = used -> root.equals(used.credentials())
                    ? Optional.of(texts.message(new ClusterException(LocalLogin.advice(access, used))))
                    : Optional.empty();
            connections = endpoints -> new ConnectionSettings(endpoints, root, tls, AddressMap.NONE);
            new ClusterSetup(folder).requireFinished();
            return Optional.empty();
        } catch (ClusterException failure) {
            return Optional.of(texts.message(failure));
        } catch (IOException failure) {
            return Optional.of(ClusterException.reason(failure));
        }
    }

    @Override
    public ConnectionSettings connection(List<Endpoint> endpoints) {
        return connections.apply(endpoints);
    }

    @Override
    public Optional<String> loginAdvice(ConnectionSettings rejected) {
        return loginAdvice.apply(rejected);
    }

    @Override
    public Optional<String> setLifetime(Lifetime lifetime) {
        Optional<LocalCluster> open = current();
        try {
            if (open.isPresent()) {
                switch (lifetime) {
                    case DETACHED -> open.get().keepRunning();
                    case STOPS_WITH_APP -> open.get().stopWithOwner();
                }
            }
            return Optional.empty();
        } catch (ClusterException failure) {
            return Optional.of(texts.message(failure));
        }
    }

    @Override
    public Optional<LogTail> log(String member) {
        try {
            return new KnownCluster(folder).readStatus().member(member).map(seen -> new LogTail(seen.member()));
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<ClusterCommand.Receiver> commandReceiver() {
        return current().map(LocalCluster::commandReceiver);
    }

    @Override
    public void awaitDown() {
        current().ifPresent(open -> {
            try {
                open.awaitDown();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public boolean isStopped() {
        try {
            return !new KnownCluster(folder).readStatus().isRunning();
        } catch (ClusterException _) {
            return true;
        }
    }

    @Override
    public List<Endpoint> endpoints() {
        return current().map(running -> running.layout().endpoints()).orElse(List.of());
    }

    @Override
    public Optional<ListenAddress> exposedAddress() {
        return new KnownCluster(folder).listenAddress().filter(address -> !address.isLoopback());
    }

    @Override
    public List<Endpoint> addresses() {
        return current()
                .map(LocalCluster::endpoints)
                .filter(running -> !running.isEmpty())
                .orElseGet(() -> new KnownCluster(folder).endpoints());
    }

    @Override
    public Optional<ProcessState> status(String member) {
        return clusterWith(member).map(running -> running.status(member));
    }

    @Override
    public Optional<String> memberAt(URI peerUrl) {
        return current().stream()
                .flatMap(running -> running.layout().members().stream())
                .filter(member -> member.peerUrl().equals(peerUrl))
                .map(MemberLayout::name)
                .findFirst();
    }

    @Override
    public Optional<String> failure(String member) {
        return current()
                .flatMap(running -> running.layout().members().stream()
                        .filter(layout -> layout.name().equals(member))
                        .findFirst()
                        .flatMap(layout -> failure(running, layout)));
    }

    private Optional<String> failure(LocalCluster running, MemberLayout member) {
        return running.status(member.name()) instanceof ProcessState.Failed failed
                ? texts.message(member, failed)
                : Optional.empty();
    }

    private List<String> failures(LocalCluster running) {
        return running.layout().members().stream()
                .flatMap(member -> failure(running, member).stream())
                .toList();
    }

    @Override
    public Optional<String> failureMessage() {
        List<String> lines = new ArrayList<>();
        for (LocalCluster running : current().stream().toList()) {
            lines.addAll(failures(running));
            if (!running.quorum().hasMajority()) {
                lines.add(texts.message(running.quorum()));
            }
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    @Override
    public Optional<IssuedCommand> lastFault(String member) {
        return clusterWith(member).flatMap(running -> running.lastFault(member));
    }

    @Override
    public List<InjectedFault> faults() {
        List<InjectedFault> faults = new ArrayList<>();
        try {
            for (MemberLayout member :
                    current().map(running -> running.layout().members()).orElse(List.of())) {
                if (status(member.name())
                        .filter(ProcessState.Running.class::isInstance)
                        .isPresent()) {
                    new MemberAdmin(member, FAULT_LIMITS)
                            .faults()
                            .ifPresent(
                                    reported -> faults.addAll(LocalFaults.of(member.name(), reported, Instant.now())));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return faults;
    }

    private Optional<LocalCluster> clusterWith(String member) {
        return current()
                .filter(running -> running.layout().members().stream()
                        .anyMatch(layout -> layout.name().equals(member)));
    }

    @Override
    public void stopAll() {
        takeCluster().ifPresent(LocalCluster::stopAndClose);
    }

    @Override
    public void close() {
        takeCluster().ifPresent(LocalCluster::close);
    }

    private synchronized Optional<LocalCluster> takeCluster() {
        Optional<LocalCluster> taken = current();
        cluster = null;
        return taken;
    }

    private synchronized LocalCluster opened(ClusterSpec spec, Consumer<ClusterEvent> events)
            throws ClusterException, InterruptedException {
        if (cluster == null) {
            ClusterSpec requested = new KnownCluster(folder).exists() ? ClusterSpec.ANY : spec;
            cluster = LocalCluster.open(folder, requested, NodeRuntime.find(), events::accept);
            cluster.reportFirstLeaderOnly();
            var _ = readLogin(); // open() has just read the credentials, and the start finishes the setup.
        }
        return cluster;
    }

    private synchronized Optional<LocalCluster> current() {
        return Optional.ofNullable(cluster);
    }
}
