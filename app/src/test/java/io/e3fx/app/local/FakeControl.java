package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.logs.LogTail;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** A local cluster without processes. */
public final class FakeControl implements ClusterControl {

    /** No server listens at this endpoint. */
    public static final List<Endpoint> ENDPOINTS = List.of(Endpoint.parse("http://127.0.0.1:1"));

    /** If present, starting fails with this message. */
    public volatile Optional<String> failure = Optional.empty();

    /** Whether an earlier owner has left members running, which the app can adopt. */
    volatile boolean isLeftRunning;

    /** If present, changing the keep-running setting fails with this message. */
    volatile Optional<String> problem = Optional.empty();

    volatile Lifetime lifetime = Lifetime.STOPS_WITH_APP;
    volatile Consumer<ClusterEvent> listener = _ -> {};
    volatile Runnable beforeStart = () -> {};
    private volatile boolean isRunning;
    private final CountDownLatch down = new CountDownLatch(1);

    @Override
    public Path folder() {
        return Path.of("/home/me/clusters/default");
    }

    @Override
    public Outcome start(
            ClusterSpec spec,
            Consumer<List<MemberLayout>> prepared,
            Consumer<List<Endpoint>> spawned,
            Consumer<ClusterEvent> events) {
        beforeStart.run();
        listener = events;
        if (failure.isPresent()) {
            return new Outcome.Failed(failure.get(), List.of());
        }
        return adopt(events).orElseGet(() -> ready(Origin.STARTED, Lifetime.STOPS_WITH_APP));
    }

    @Override
    public Optional<Outcome.Ready> adopt(Consumer<ClusterEvent> events) {
        return isLeftRunning ? Optional.of(ready(Origin.FOUND, Lifetime.DETACHED)) : Optional.empty();
    }

    private Outcome.Ready ready(Origin origin, Lifetime now) {
        isRunning = true;
        lifetime = now;
        return new Outcome.Ready(ENDPOINTS, origin);
    }

    @Override
    public Optional<String> setLifetime(Lifetime wanted) {
        if (problem.isEmpty()) {
            lifetime = wanted;
        }
        return problem;
    }

    @Override
    public Optional<LogTail> log(String member) {
        return Optional.empty();
    }

    @Override
    public List<Endpoint> addresses() {
        return ENDPOINTS;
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
    public void stopAll() {
        isRunning = false;
        isLeftRunning = false;
        down.countDown();
    }

    @Override
    public void close() {
        isRunning = lifetime == Lifetime.DETACHED && isRunning;
        isLeftRunning = isRunning;
        down.countDown();
    }

    @Override
    public Optional<ClusterCommand.Receiver> commandReceiver() {
        return Optional.empty();
    }

    @Override
    public void awaitDown() {
        try {
            down.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isStopped() {
        return !isRunning;
    }

    @Override
    public List<Endpoint> endpoints() {
        return isRunning ? ENDPOINTS : List.of();
    }

    @Override
    public Optional<ProcessState> status(String member) {
        return Optional.empty();
    }

    @Override
    public List<InjectedFault> faults() {
        return List.of();
    }
}
