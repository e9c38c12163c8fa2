package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.StallMeter;
import io.e3fx.app.Stalls;
import io.e3fx.app.Wiring;
import io.e3fx.app.session.activity.TopWrites;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.TxnRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Shows the Activity page while real etcd takes 5,000 puts a second on 100,000 keys. {@code -De3fx.bench.seconds} sets
 * the duration.
 */
@ExtendWith(FxExtension.class)
class ActivityBenchmark {

    private static final int SECONDS = Integer.getInteger("e3fx.bench.seconds", 300);
    private static final int STEP_SECONDS = Math.clamp(SECONDS, 12, 60);
    private static final int KEYS = 100_000;
    private static final int BATCH_KEYS = 100;
    private static final int BATCHES_PER_SECOND = 50;
    private static final ByteString VALUE = ByteString.copyFromUtf8("x".repeat(100));

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private int nextKey;

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
        wiring.window().show();
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void findsTheTenBusiestKeysWithoutHeapGrowth(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        try (OneMember etcd = OneMember.ofEtcd(home.resolve("etcd")).awaitReady();
                V3Client client = new V3Client(Endpoint.parseList(etcd.url()), ClientOptions.defaults())) {
            robot.interact(() -> wiring.window()
                    .openRemote(ConnectionSettings.of(client.endpoints()).with(ApiVersion.V3)));
            driver.requireLive(ApiVersion.V3);
            driver.click("#page-activity");
            driver.click("#activity-keys");
            // Generate load before clicking Start, because real users open the Activity page on a cluster that is
            // already busy.
            StallMeter beforeStart = StallMeter.start();
            write(client, List.of(), 20);
            System.out.println("before Start: " + beforeStart.stop().text());
            driver.click("#activity-start");
            TableView<TopWrites.Row> table = robot.lookup("#activity-table").query();
            List<Long> heaps = new ArrayList<>();
            for (int step = 0; step * STEP_SECONDS < SECONDS; step++) {
                // Each step uses different hot keys, which must displace the previous ones.
                List<String> hot = IntStream.iterate(step, i -> i + 4999)
                        .limit(20)
                        .mapToObj(ActivityBenchmark::key)
                        .toList();
                StallMeter meter = StallMeter.start();
                double perSecond = write(client, hot, STEP_SECONDS);
                Stalls stalls = meter.stop();
                goals.addStalls(Goal.ACTIVITY_STALL, stalls);
                List<TopWrites.Row> rows = FxExtension.onFx(() -> List.copyOf(table.getItems()));
                heaps.add(StallMeter.usedBytes() >> 20);
                System.out.printf(
                        "%.0f events/s, heap after GC %d MiB, %s%n", perSecond, heaps.getLast(), stalls.text());
                assertThat(rows.subList(0, 10))
                        .extracting(row -> row.name().text())
                        .isEqualTo(hot.subList(0, 10));
                assertThat(perSecond).as("the load").isGreaterThan(4900);
            }
            assertThat(driver.showsPartly("Activity stopped")).isFalse();
            assertThat(heaps.getLast()).as("heap, MiB").isLessThan(heaps.getFirst() + 10);
        }
    }

    /**
     * Generates load, and returns the achieved puts per second. Each second, {@code hot[0]} is written 40 times,
     * {@code hot[1]} 38 times, and so on. The remaining puts cycle through all keys.
     */
    private double write(V3Client client, List<String> hot, int seconds) throws Exception {
        long startNanos = System.nanoTime();
        int batches = seconds * BATCHES_PER_SECOND;
        for (int batch = 0; batch < batches; batch++) {
            Set<String> keys =
                    new HashSet<>(hot.subList(0, Math.max(0, hot.size() - batch % (BATCHES_PER_SECOND / 2))));
            while (keys.size() < BATCH_KEYS) {
                keys.add(key(nextKey++ % KEYS));
            }
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            keys.forEach(key -> txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(VALUE));
            var _ = client.calls().call(V3Method.TXN, txn.build());
            TimeUnit.NANOSECONDS.sleep(
                    startNanos + (batch + 1) * 1_000_000_000L / BATCHES_PER_SECOND - System.nanoTime());
        }
        return 1e9 * batches * BATCH_KEYS / (System.nanoTime() - startNanos);
    }

    private static String key(int number) {
        return "/load/" + number % 100 + "/key" + number;
    }
}
