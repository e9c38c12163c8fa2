package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterListener;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.Security;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;

/** A local cluster without processes. */
public final class FakeControl implements ClusterControl {

    /** No server listens at this endpoint. */
    public static final List<Endpoint> ENDPOINTS = List.of(Endpoint.parse("http://127.0.0.1:1"));

    /** If present, starting fails with this message. */
    public volatile Optional<String> failure = Optional.empty();

    /** If present, changing the keep-running setting fails with this message. */
    volatile Optional<String> problem = Optional.empty();

    /** If present, the cluster begins with this member, whose ports another program holds. */
    volatile Optional<ClusterStatus.ObservedMember> blocked = Optional.empty();

    volatile ProcessState exit = new ProcessState.Stopped();
    volatile boolean isRunning;
    volatile Lifetime lifetime = Lifetime.STOPS_WITH_APP;
    volatile ClusterListener listener = _ -> {};
    volatile Runnable beforeStart = () -> {};
    final List<ClusterRequest> requests = new CopyOnWriteArrayList<>();
    private volatile Optional<Boolean> keepsRunning = Optional.empty();

    public static MemberLayout member(Path folder, String name, Endpoint endpoint) {
        int port = endpoint.uri().getPort();
        return new MemberLayout(
                name,
                new MemberPorts(port, port + 1),
                MemberLayout.Origin.INITIAL,
                folder.resolve(name),
                folder.resolve(name + ".log"),
                new LocalAccess(
                        folder.resolve(name + ".log").resolveSibling(""),
                        Security.NONE,
                        Optional.empty(),
                        Optional.empty()));
    }

    public static ClusterStatus status(Path folder, List<ClusterStatus.ObservedMember> members) {
        return new ClusterStatus(
                new ClusterLayout(
                        folder,
                        members.stream()
                                .map(ClusterStatus.ObservedMember::member)
                                .toList(),
                        ClusterSettings.NONE),
                ClusterStatus.Ownership.OWNED,
                OptionalLong.empty(),
                members);
    }

    @Override
    public Path folder() {
        return Path.of("/home/me/clusters/default");
    }

    @Override
    public LocalState read() {
        ProcessState process = isRunning ? new ProcessState.Running(0) : exit;
        var own = new ClusterStatus.ObservedMember(member(folder(), "etcd1", ENDPOINTS.getFirst()), process);
        ClusterStatus status =
                status(folder(), blocked.map(first -> List.of(first, own)).orElse(List.of(own)));
        ClusterSummary summary = new ClusterSummary(
                ClusterSummary.read(status).condition(),
                status.quorum(),
                0,
                OptionalLong.empty(),
                lifetime == Lifetime.DETACHED);
        return new LocalState.Present(
                status,
                summary,
                Optional.of(ConnectionSettings.of(ENDPOINTS)),
                Optional.empty(),
                keepsRunning,
                false,
                false,
                List.of());
    }

    @Override
    public void start(ClusterRequest request, Lifetime byDefault, StartListener events) throws ClusterException {
        beforeStart.run();
        requests.add(request);
        listener = events;
        if (failure.isPresent()) {
            throw new ClusterException(failure.get());
        }
        lifetime = keepsRunning
                .map(keeps -> keeps ? Lifetime.DETACHED : Lifetime.STOPS_WITH_APP)
                .orElse(byDefault);
        isRunning = true;
    }

    @Override
    public void execute(ClusterCommand command) throws ClusterException {
        if (command instanceof ClusterCommand.Start && blocked.isPresent()) {
            throw new ClusterException("the message for a terminal");
        }
        if (!(command instanceof ClusterCommand.Down)) {
            throw new UnsupportedOperationException(command.toString());
        }
        lifetime = Lifetime.STOPS_WITH_APP;
        close();
    }

    @Override
    public void setKeepsRunning(boolean keeps) {
        keepsRunning = Optional.of(keeps);
    }

    @Override
    public void setLifetime(Lifetime wanted) throws ClusterException {
        if (problem.isPresent()) {
            throw new ClusterException(problem.get());
        }
        lifetime = wanted;
    }

    @Override
    public List<InjectedFault> faults() {
        return List.of();
    }

    @Override
    public void close() {
        if (lifetime == Lifetime.STOPS_WITH_APP) {
            isRunning = false;
        }
    }
}
