package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.FaultMeter;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.session.members.WriteProbe;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends write probes to the members in turn, and stops permanently when one is rejected. Thread-safe.
 *
 * <p>A probe does not wait for earlier ones, because a hanging request would otherwise make a write outage appear
 * longer. Results are buffered until they are drained, so probes never wake the FX thread.
 */
final class ProbeLoop implements AutoCloseable {

    /**
     * The maximum number of concurrent probes. Even at the fastest probe rate, probes normally time out before this
     * many accumulate.
     */
    private static final int MAX_IN_FLIGHT = 64;

    private static final int MAX_BUFFERED = 4_096;

    /** The longest time by which a fault is delayed if no probe is acknowledged. */
    private static final Duration MAX_BASELINE_WAIT = Duration.ofSeconds(2);

    private final WriteProbe probe;
    private final Scheduler clock;
    private final ProbeSchedule schedule = new ProbeSchedule();
    private final List<ProbeEvent> buffer = new ArrayList<>();
    private final ExecutorService threads;
    private Optional<EtcdException> rejection = Optional.empty();
    private CompletableFuture<Boolean> baseline = CompletableFuture.completedFuture(false);
    private int inFlight;
    private int endpointIndex;

    ProbeLoop(WriteProbe probe, Scheduler clock) {
        this.probe = probe;
        this.clock = clock;
        this.threads = clock.executor("write-probe");
    }

    void start() {
        threads.execute(() -> Defects.supervise(clock, this::run, _ -> {}));
    }

    synchronized void setShown(boolean isShown) {
        schedule.setShown(isShown);
        notifyAll();
    }

    synchronized void clusterChanged() {
        schedule.clusterChanged(clock.instant());
        notifyAll();
    }

    /** Probes at the fast rate, because a fault is about to be injected. */
    synchronized FaultMeter.Baseline requestBaseline() {
        if (threads.isShutdown()) {
            return FaultMeter.Baseline.NONE;
        }
        if (baseline.isDone()) {
            baseline = new CompletableFuture<>();
        }
        CompletableFuture<Boolean> awaited = baseline;
        schedule.faultExpected(clock.instant());
        notifyAll();
        return () -> {
            if (!clock.awaitDone(MAX_BASELINE_WAIT, awaited)) {
                awaited.complete(false);
            }
        };
    }

    synchronized void settled() {
        schedule.settled(clock.instant());
        notifyAll();
    }

    synchronized void endAlert() {
        schedule.endAlert();
    }

    /** Removes and returns the events since the last call. */
    synchronized List<ProbeEvent> drain() {
        List<ProbeEvent> events = List.copyOf(buffer);
        buffer.clear();
        return events;
    }

    synchronized Optional<EtcdException> rejection() {
        return rejection;
    }

    @Override
    public synchronized void close() {
        add(new ProbeEvent.Interrupted());
        baseline.complete(false);
        threads.shutdownNow();
    }

    private synchronized void run() {
        try {
            while (!threads.isShutdown()) {
                Instant now = clock.instant();
                Duration remaining = inFlight < MAX_IN_FLIGHT ? schedule.remaining(now) : ProbeSchedule.FAST;
                if (!schedule.isActive(now)) {
                    pause();
                    remaining = ProbeSchedule.IDLE;
                }
                if (remaining.isPositive()) {
                    var _ = clock.await(remaining, nanos -> {
                        TimeUnit.NANOSECONDS.timedWait(this, nanos);
                        return Optional.empty();
                    });
                } else {
                    sendNext(now);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause() {
        if (schedule.pause()) {
            add(new ProbeEvent.Interrupted());
        }
    }

    private void sendNext(Instant now) {
        if (schedule.hasSkipped(now)) {
            add(new ProbeEvent.Interrupted());
        }
        List<Endpoint> endpoints = probe.endpoints();
        endpointIndex = (endpointIndex + 1) % endpoints.size();
        Endpoint member = endpoints.get(endpointIndex);
        schedule.sent(now);
        add(new ProbeEvent.Sent(now, endpoints.size()));
        inFlight++;
        threads.execute(() -> {
            try {
                acknowledged(Polling.read(() -> probe.send(member)));
            } catch (EtcdException failure) {
                failed(failure);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private synchronized void acknowledged(Duration latency) {
        inFlight--;
        if (!threads.isShutdown()) {
            schedule.acknowledged();
            Instant now = clock.instant();
            add(new ProbeEvent.Acknowledged(now, latency));
            if (baseline.complete(true)) {
                add(new ProbeEvent.BeforeFault(now));
            }
        }
    }

    private synchronized void failed(EtcdException failure) {
        inFlight--;
        if (!threads.isShutdown() && failure instanceof RejectedException) {
            rejection = Optional.of(failure);
            close();
        }
    }

    private void add(ProbeEvent event) {
        if (buffer.size() >= MAX_BUFFERED) {
            buffer.clear();
            buffer.add(new ProbeEvent.Interrupted());
        }
        buffer.add(event);
    }
}
