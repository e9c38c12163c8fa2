package io.e3fx.app.cluster.usage;

import io.e3fx.app.ui.Background;
import io.e3fx.client.EtcdException;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.launcher.usage.ClusterScan;
import io.e3fx.launcher.usage.Usage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.util.Subscription;

/** Runs one storage usage scan at a time, and keeps the result of the last complete scan. Confined to the FX thread. */
final class StorageViewModel {
    /** Measures a cluster or a snapshot. Blocks. */
    interface Source {
        Usage read(ClusterScan.Progress progress) throws EtcdException, InterruptedException;
    }

    sealed interface State {
        record Idle() implements State {}

        record Scanning(long keys, long knownKeys) implements State {}

        record Failed(EtcdException failure) implements State {}
    }

    private final Source source;
    private final Background background;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(new State.Idle());
    private final ObjectProperty<Optional<Usage>> usage = new SimpleObjectProperty<>(Optional.empty());
    private Instant measuredAt = Instant.EPOCH;
    private Subscription running = Subscription.EMPTY;

    /** Counts the scans, so that late progress reports from a cancelled scan can be ignored. */
    private int generation;

    StorageViewModel(Source source, Background background) {
        this.source = source;
        this.background = background;
    }

    ReadOnlyObjectProperty<State> stateProperty() {
        return state;
    }

    ReadOnlyObjectProperty<Optional<Usage>> usageProperty() {
        return usage;
    }

    /** The time since the last complete scan began. */
    Duration age() {
        return Duration.between(measuredAt, background.scheduler().instant());
    }

    /**
     * Returns a copy of the scan result whose database size is updated from the latest status poll. The size is that of
     * the scanned member or, if its size is unknown, of another one.
     */
    static Usage withCurrentSize(Usage scanned, ObservedCluster cluster) {
        return Stream.concat(scanned.member().flatMap(cluster::at).stream(), cluster.members().stream())
                .filter(member ->
                        member.dbSizeBytes().isPresent() && member.clientUrl().isPresent())
                .findFirst()
                .map(scanned::withSizeOf)
                .orElse(scanned);
    }

    void start() {
        cancel();
        int scan = generation;
        Instant startedAt = background.scheduler().instant();
        state.set(new State.Scanning(0, 0));
        ClusterScan.Progress progress =
                (keys, knownKeys) -> background.mailbox().post(() -> {
                    if (scan == generation) {
                        state.set(new State.Scanning(keys, knownKeys));
                    }
                });
        running = background.request(
                () -> source.read(progress),
                measured -> finish(measured, startedAt),
                failure -> state.set(new State.Failed(failure)));
    }

    void cancel() {
        generation++;
        running.unsubscribe();
        state.set(new State.Idle());
    }

    /** Clears the error of an outage. A scan reads every value, so only the user repeats it. */
    void recover() {
        if (state.get() instanceof State.Failed(var failure) && failure.isTransient()) {
            state.set(new State.Idle());
        }
    }

    private void finish(Usage measured, Instant startedAt) {
        measuredAt = startedAt;
        usage.set(Optional.of(measured));
        state.set(new State.Idle());
    }
}
