package io.e3fx.app.session.activity;

import io.e3fx.app.session.activity.ActivityMeter.Rates;
import io.e3fx.app.session.activity.ActivityMeter.Stop;
import io.e3fx.app.session.members.Interests;
import io.e3fx.app.session.members.WatchBudget.Excess;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Measures a cluster's write rates from the events of the tab's watch. */
public final class ClusterActivity {

    private final V3Calls calls;
    private final Interests watch;

    public ClusterActivity(V3Calls calls, Interests watch) {
        this.calls = calls;
        this.watch = watch;
    }

    /**
     * Reports the write rates every second. Stops as soon as the watch no longer delivers every change below the prefix.
     * It does not continue after a reconnect, because the missed events would arrive together and look like a burst of
     * writes.
     */
    public Stop run(Bytes prefix, Consumer<Rates> sink) throws EtcdException, InterruptedException {
        Scheduler clock = calls.scheduler();
        KeyRange range = KeyRange.withPrefix(prefix);
        ByteRange all = ByteRange.of(range);
        boolean isRestricted = !all.without(calls.readableOf(all)).isEmpty();
        ActivityMeter meter = new ActivityMeter(prefix, calls.separator(), isRestricted);
        Counter counter = new Counter(range, calls.currentRevision() + 1, meter, new CompletableFuture<>());
        long startNanos = clock.nanoTime();
        watch.add(counter, range, counter.since());
        try {
            for (long second = 1; ; second++) {
                boolean isDone =
                        clock.awaitDone(Duration.ofSeconds(second).minus(clock.since(startNanos)), counter.stop());
                // Report the rates even if the count stopped partway through this second. If too much traffic stopped
                // it, these last rates show which writes were responsible.
                sink.accept(meter.endSecond());
                if (isDone) {
                    return counter.stop().join();
                }
            }
        } finally {
            watch.remove(counter);
        }
    }

    private record Counter(KeyRange range, long since, ActivityMeter meter, CompletableFuture<Stop> stop)
            implements Interests.Listener {

        @Override
        public void changed(Event event) {
            if (event.revision() >= since
                    && !stop.isDone()
                    && event.node() instanceof KeyRow row
                    && range.contains(row.path().key())) {
                Bytes key = row.path().bytes();
                int deletes = event.isDelete() ? 1 : 0;
                meter.add(key, new WriteCounts(1 - deletes, deletes, key.size() + row.valueBytes()))
                        .ifPresent(stop::complete);
            }
        }

        @Override
        public void dropped(Excess excess) {
            stop.complete(excess == Excess.BEHIND ? Stop.BEHIND : Stop.TRAFFIC);
        }

        @Override
        public void interrupted() {
            stop.complete(Stop.DISCONNECTED);
        }
    }
}
