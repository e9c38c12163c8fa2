package io.e3fx.app;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.experiment.Outcome;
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
final class KitClusterControl implements ClusterControl {

    private static final long NO_PID = 0;

    private final Path folder;
    private final TestCluster cluster;
    private final InstantSource clock;
    private final Map<String, ProcessState> statuses = new ConcurrentHashMap<>();
    private final Map<String, InjectedFault> faults = new ConcurrentHashMap<>();
    private final Map<String, IssuedCommand> lastFaults = new ConcurrentHashMap<>();
    private volatile Consumer<ClusterEvent> events = _ -> {};
    private volatile CompletableFuture<Optional<Outcome>> startup = CompletableFuture.completedFuture(Optional.empty());
    private volatile CompletableFuture<Void> down = new CompletableFuture<>();

    KitClusterControl(Path folder, TestCluster cluster, InstantSource clock) {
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
    public Outcome start(
            ClusterSpec spec,
            Consumer<List<MemberLayout>> prepared,
            Consumer<List<Endpoint>> spawned,
            Consumer<ClusterEvent> listener) {
        events = listener;
        down = new CompletableFuture<>();
        spawned.accept(cluster.endpoints());
        Optional<Outcome> failure = startup.join();
        if (failure.isPresent()) {
            return failure.get();
        }
        cluster.members().forEach(member -> start(member.name()));
        return new Outcome.Ready(cluster.endpoints(), Origin.STARTED);
    }

    /**
     * Makes the next start block until the test completes the returned future. Complete it with an empty
     * {@code Optional} to let the members start, or with a failure to make the start fail.
     */
    CompletableFuture<Optional<Outcome>> holdStart() {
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
    public Optional<Outcome.Ready> adopt(Consumer<ClusterEvent> listener) {
        return Optional.empty();
    }

    @Override
    public Optional<String> setLifetime(Lifetime lifetime) {
        throw new UnsupportedOperationException("needs processes");
    }

    private void kill(String member) {
        cluster.member(member).kill();
        faults.remove(member);
        statuses.put(member, new ProcessState.Stopped());
        events.accept(new ClusterEvent.Stopped(member));
    }

    @Override
    public Optional<LogTail> log(String member) {
        return Optional.empty();
    }

    String executeCommand(ClusterCommand command) {
        switch (command) {
            case ClusterCommand.StartAfter(String member, Duration delay) when delay.isZero() -> start(member);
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
                String name = member.orElseThrow();
                faults.put(
                        name,
                        new InjectedFault(
                                name,
                                fault,
                                clock.instant().plus(fault.kind().hasDuration() ? duration : Duration.ZERO)));
                events.accept(new ClusterEvent.Injected(name, ""));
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
        return "done";
    }

    private void heal(String member) {
        cluster.member(member).heal();
        faults.remove(member);
        events.accept(new ClusterEvent.Healed(member));
    }

    @Override
    public void stopAll() {
        cluster.members().forEach(member -> kill(member.name()));
        statuses.clear();
        down.complete(null);
    }

    @Override
    public void close() {
        startup.complete(Optional.of(new Outcome.Cancelled()));
        stopAll();
    }

    @Override
    public Optional<ClusterCommand.Receiver> commandReceiver() {
        return Optional.of(this::executeCommand);
    }

    @Override
    public void awaitDown() {
        down.join();
    }

    @Override
    public boolean isStopped() {
        return cluster.members().stream().noneMatch(TestMember::isRunning);
    }

    @Override
    public List<Endpoint> endpoints() {
        return down.isDone() ? List.of() : cluster.endpoints();
    }

    @Override
    public List<Endpoint> addresses() {
        return cluster.endpoints();
    }

    @Override
    public Optional<String> failure(String member) {
        return Optional.empty();
    }

    @Override
    public Optional<String> failureMessage() {
        return Optional.empty();
    }

    @Override
    public Optional<ProcessState> status(String member) {
        return Optional.ofNullable(statuses.get(member));
    }

    @Override
    public Optional<IssuedCommand> lastFault(String member) {
        return Optional.ofNullable(lastFaults.get(member));
    }

    @Override
    public List<InjectedFault> faults() {
        return List.copyOf(faults.values());
    }
}
