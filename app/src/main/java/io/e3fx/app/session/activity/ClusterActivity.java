package io.e3fx.app.session.activity;

import io.e3fx.app.session.activity.ActivityMeter.Rates;
import io.e3fx.app.session.activity.ActivityMeter.Stop;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.range.WriteWatch;
import io.e3fx.client.v3.rpc.V3Calls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Measures a cluster's write rates with one watch. The session's status polls reveal whether the watch lags, and
 * whether the watched member has lost its leader.
 */
public final class ClusterActivity {

    private final V3Calls calls;
    private final ClusterIdentity cluster;
    private final Predicate<Endpoint> hasLeader;

    public ClusterActivity(V3Calls calls, ClusterIdentity cluster, Predicate<Endpoint> hasLeader) {
        this.calls = calls;
        this.cluster = cluster;
        this.hasLeader = hasLeader;
    }

    /**
     * Reports the write rates every second. Stops when the member disconnects or the watch exceeds one of the limits in
     * {@code Stop}. The watch is never resumed, because the missed events would arrive together and look like a burst
     * of writes.
     */
    public Stop run(Bytes prefix, Consumer<Rates> sink) throws EtcdException, InterruptedException {
        Scheduler clock = calls.scheduler();
        try (WriteWatch watch = new WriteWatch(calls, prefix)) {
            ActivityMeter meter = new ActivityMeter(prefix, calls.separator(), watch.isRestricted());
            FutureTask<Stop> reader = new FutureTask<>(() -> read(watch, meter));
            long startNanos = clock.nanoTime();
            clock.start("activity-watch", reader);
            int staleSeconds = 0;
            for (long second = 1; staleSeconds < ActivityMeter.MAX_LAG_SECONDS; second++) {
                boolean isDone = clock.awaitDone(Duration.ofSeconds(second).minus(clock.since(startNanos)), reader);
                // Report the rates even if the reader stopped partway through this second. If too much traffic stopped
                // it, these last rates show which writes were responsible.
                sink.accept(meter.endSecond(cluster.newestIndex()));
                if (isDone) {
                    return reader.get();
                }
                staleSeconds = hasLeader.test(watch.endpoint()) ? 0 : staleSeconds + 1;
            }
            return Stop.DISCONNECTED;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof EtcdException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }

    private static Stop read(WriteWatch watch, ActivityMeter meter) throws EtcdException, InterruptedException {
        try {
            for (var changes = watch.next(); changes.isPresent(); changes = watch.next()) {
                Optional<Stop> stop = changes.get().stream()
                        .map(meter::add)
                        .flatMap(Optional::stream)
                        .findFirst();
                if (stop.isPresent()) {
                    return stop.get();
                }
            }
        } catch (UnavailableException _) {
            // Only this member has failed, so do not report that the cluster is unreachable.
        }
        return Stop.DISCONNECTED;
    }
}
