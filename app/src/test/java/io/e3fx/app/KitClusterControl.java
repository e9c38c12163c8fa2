package io.e3fx.app;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterRequest;
import io.e3fx.app.local.FakeControl;
import io.e3fx.app.local.LocalState;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Adapts a {@link TestCluster} to be the app's local cluster, which is initially stopped. Partitions last until they
 * are healed. Thread-safe.
 */
public final class KitClusterControl implements ClusterControl {

    private static final long NO_PID = 0;

    private final Path folder;
    private volatile TestCluster cluster;
    private volatile ClusterSettings settings = ClusterSettings.NONE.withNewToken();
    private volatile boolean isDeleted;
    private volatile boolean isDiskFull;
    private final InstantSource clock;
    private final Map<String, ProcessState> statuses = new ConcurrentHashMap<>();
    private final Map<String, InjectedFault> faults = new ConcurrentHashMap<>();
    private final Map<String, IssuedCommand> lastFaults = new ConcurrentHashMap<>();
    private volatile Consumer<ClusterEvent> events = _ -> {};
    private volatile CompletableFuture<Optional<String>> startup = CompletableFuture.completedFuture(Optional.empty());

    public KitClusterControl(Path folder, TestCluster cluster, InstantSource clock) {
        this.folder = folder;
        this.cluster = cluster;
        this.clock = clock;
        stopAll();
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public LocalState read() {
        if (isDeleted) {
            return new LocalState.Absent();
        }
        ClusterStatus members = FakeControl.status(
                folder, cluster.members().stream().map(this::observe).toList());
        ClusterStatus status = new ClusterStatus(
                new ClusterLayout(folder, members.layout().members(), settings),
                members.ownership(),
                members.ownerPid(),
                members.members());
        return new LocalState.Present(
                status,
                ClusterSummary.read(status),
                Optional.of(ConnectionSettings.of(cluster.endpoints())),
                Optional.empty(),
                Optional.empty(),
                false,
                isDiskFull,
                List.of());
    }

    public void setDiskFull(boolean isFull) {
        isDiskFull = isFull;
    }

    public void delete() {
        isDeleted = true;
    }

    /** Changes only what is reported of the member's process. */
    public void report(String member, ProcessState state) {
        statuses.put(member, state);
    }

    public void crash(ProcessState.Failed failure) {
        for (TestMember member : cluster.members()) {
            member.kill();
            statuses.put(member.name(), failure);
        }
    }

    /** Replaces the stopped cluster with another at the same ports, as a reset or restore does. */
    public void reset(TestCluster next) {
        for (TestMember member : next.members()) {
            member.listenAt(cluster.member(member.name()).endpoint());
            member.advertise(member.endpoint().toString());
        }
        cluster = next;
        settings = settings.withNewToken();
        stopAll();
    }

    private ClusterStatus.ObservedMember observe(TestMember member) {
        return new ClusterStatus.ObservedMember(
                FakeControl.member(folder, member.name(), member.endpoint()),
                statuses.getOrDefault(member.name(), new ProcessState.Stopped()),
                Optional.ofNullable(lastFaults.get(member.name())));
    }

    @Override
    public void start(ClusterRequest request, Lifetime byDefault, StartListener listener) throws ClusterException {
        isDeleted = false;
        events = listener::onEvent;
        cluster.members().forEach(member -> statuses.put(member.name(), new ProcessState.Starting(NO_PID)));
        listener.spawned();
        Optional<String> failure = startup.join();
        if (failure.isPresent()) {
            stopAll();
            throw new ClusterException(failure.get());
        }
        cluster.members().forEach(member -> start(member.name()));
    }

    /**
     * Makes the next start block until the test completes the returned future. Complete it with an empty
     * {@code Optional} to let the members start, or with a failure to make the start fail.
     */
    public CompletableFuture<Optional<String>> holdStart() {
        startup = new CompletableFuture<>();
        return startup;
    }

    private void start(String member) {
        cluster.member(member).start();
        lastFaults.remove(member);
        statuses.put(member, new ProcessState.Running(NO_PID));
        events.accept(new ClusterEvent.Ready(member, cluster.member(member).endpoint()));
    }

    @Override
    public void setKeepsRunning(boolean keepsRunning) {
        throw new UnsupportedOperationException("needs processes");
    }

    @Override
    public void setLifetime(Lifetime lifetime) {
        throw new UnsupportedOperationException("needs processes");
    }

    private void kill(String member) {
        cluster.member(member).kill();
        faults.remove(member);
        statuses.put(member, new ProcessState.Stopped());
        events.accept(new ClusterEvent.Stopped(member));
    }

    @Override
    public void execute(ClusterCommand command) {
        switch (command) {
            case ClusterCommand.Down() -> stopAll();
            case ClusterCommand.Start(List<String> members) -> members.forEach(this::start);
            case ClusterCommand.Stop(String member) -> kill(member);
            case ClusterCommand.Kill(String member) -> {
                lastFaults.put(member, new IssuedCommand(command, clock.instant()));
                kill(member);
            }
            case ClusterCommand.Lead(String member) -> cluster.changeLeader(cluster.member(member));
            case ClusterCommand.Isolate(String member, Duration duration) -> {
                cluster.member(member).isolate();
                faults.put(
                        member,
                        new InjectedFault(
                                member,
                                InjectedFault.Kind.PARTITION,
                                List.of(),
                                false,
                                Duration.ZERO,
                                clock.instant().plus(duration)));
                events.accept(new ClusterEvent.Isolated(member, duration));
            }
            case ClusterCommand.Inject(var member, var fault, var duration) -> {
                for (String name : member.map(Set::of).orElseGet(statuses::keySet)) {
                    faults.put(
                            name,
                            new InjectedFault(
                                    name,
                                    fault,
                                    clock.instant().plus(fault.kind().hasDuration() ? duration : Duration.ZERO)));
                    events.accept(new ClusterEvent.Injected(name, ""));
                }
            }
            case ClusterCommand.Heal(Optional<String> member) ->
                member.map(Set::of).orElseGet(faults::keySet).forEach(this::heal);
            case ClusterCommand.Pause(String member) -> {
                cluster.member(member).freeze();
                statuses.put(member, new ProcessState.Paused(NO_PID));
                events.accept(new ClusterEvent.Paused(member));
            }
            case ClusterCommand.Resume(String member) -> {
                cluster.member(member).heal();
                statuses.put(member, new ProcessState.Running(NO_PID));
                events.accept(new ClusterEvent.Resumed(member));
            }
            default -> throw new UnsupportedOperationException(command.toString());
        }
    }

    private void heal(String member) {
        cluster.member(member).heal();
        faults.remove(member);
        events.accept(new ClusterEvent.Healed(member));
    }

    private void stopAll() {
        cluster.members().forEach(member -> kill(member.name()));
    }

    @Override
    public void close() {
        startup.complete(Optional.of("the cluster was closed"));
        stopAll();
    }

    @Override
    public List<InjectedFault> faults() {
        return List.copyOf(faults.values());
    }
}
