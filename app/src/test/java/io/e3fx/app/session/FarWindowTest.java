package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.FarTasks;
import io.e3fx.app.KitWindow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Bounds the round trips that the user waits for in the window. {@code DistanceBenchmark} measures them on etcd. */
class FarWindowTest extends KitWindow {

    private static final int DIRECTORIES = 60;
    private static final int KEYS_PER_DIRECTORY = 1_000;
    private static final int SERVICES = 2_000;
    private static final int PUTS_PER_TXN = 125;
    private static final Duration MAX_WAIT = FarTasks.ROUND_TRIP.multipliedBy(100);

    @Test
    void countsTheVisibleDirectories() {
        IntStream.range(0, DIRECTORIES * KEYS_PER_DIRECTORY)
                .mapToObj(number -> FarTasks.fleetKey(number / KEYS_PER_DIRECTORY, number % KEYS_PER_DIRECTORY))
                .<V3Request.Op<?>>map(key -> new V3Request.Put(ByteString.of(key), ByteString.of("x"), 0, Set.of()))
                .gather(Gatherers.windowFixed(PUTS_PER_TXN))
                .forEach(puts -> cluster.commit(new V3Request.Txn(List.of(), puts, List.of())));

        FarTasks tasks = connectFromAfar();
        assertThat(tasks.listDirectories() + tasks.countVisibleDirectories(KEYS_PER_DIRECTORY))
                .isLessThanOrEqualTo(12);
    }

    @Test
    void showsTheFirstLeases() {
        assertThat(connectFromAfar().showLeases()).isLessThanOrEqualTo(8);
    }

    @Test
    void previewsDeletingLeasedKeys() {
        assertThat(connectFromAfar().previewDelete(SERVICES)).isLessThanOrEqualTo(15);
    }

    @Test
    void previewsCopyingLeasedKeys() {
        assertThat(connectFromAfar().previewCopy(SERVICES)).isLessThanOrEqualTo(15);
    }

    private FarTasks connectFromAfar() {
        for (int number = 0; number < SERVICES; number++) {
            cluster.put(FarTasks.serviceKey(number), "up", cluster.grantLease(Duration.ofHours(2)));
        }
        // The link is slow from the start, because the client learns its latency from the fastest response.
        cluster.traffic().setRoundTrip(FarTasks.ROUND_TRIP);
        var _ = time("live", () -> wiring.window().openRemote(access(ApiVersion.V3)), () -> driver.shows("Live"));
        return new FarTasks(driver, this::time);
    }

    private Duration time(String what, Runnable action, Callable<Boolean> condition) {
        long startNanos = kit.clock().nanoTime();
        driver.robot().interact(action);
        while (!FxExtension.onFx(condition)) {
            assertThat(kit.clock().since(startNanos))
                    .as("the wait for %s", what)
                    .isLessThan(MAX_WAIT);
            driver.advance(FarTasks.ROUND_TRIP);
        }
        return kit.clock().since(startNanos);
    }
}
