package io.e3fx.app.bench;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.google.protobuf.ByteString;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.StallMeter;
import io.e3fx.app.Stalls;
import io.e3fx.app.Wiring;
import io.e3fx.app.keys.browser.LinesPane;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Keystrokes;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.Writes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Benchmarks the whole app on a real member: 100,000 keys (one directory in v2, ten in v3), then 1,000 changes per
 * second. The member and the app share the same CPUs.
 */
@ExtendWith(FxExtension.class)
class WindowBenchmark {

    private static final int KEYS = Integer.getInteger("e3fx.bench.keys", 100_000);
    private static final int EVENTS_PER_SECOND = 1_000;
    private static final Duration STORM = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(3);

    /** The number of concurrent writers, which is enough to saturate a member that commits writes in batches. */
    private static final int WRITERS = 32;

    @TempDir
    static Path home;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    private Wiring wiring;
    private ProcessDriver driver;
    private OneMember member;
    private ClusterClient client;
    private List<String> directories = List.of("/big");

    @Start
    void start(Stage stage) throws IOException {
        wiring = new Wiring(stage, Optional.of(Files.createTempDirectory(home, "app")), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        member = OneMember.ofOurs(Files.createTempDirectory(home, "member")).awaitReady();
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
        client.close();
        member.close();
    }

    /**
     * Compares the app's listing time with the time that etcdctl needs to read the first page of keys. Both times
     * are medians of five runs.
     */
    @Test
    @Needs({ETCD, ETCDCTL})
    void measuresListingOfAMillionKeysOnRealEtcd() throws Exception {
        member.close();
        member = OneMember.ofEtcdWithoutV2(Files.createTempDirectory(home, "etcd"), "--max-txn-ops=1000")
                .awaitReady();
        V3Client v3 = new V3Client(Endpoint.parseList(member.url()), ClientOptions.defaults());
        client = v3;
        for (int first = 0; first < 1_000_000; first += 1_000) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int number = first; number < first + 1_000; number++) {
                txn.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8(key(number)));
            }
            var _ = v3.calls().call(V3Method.TXN, txn.build());
        }
        ConnectionSettings access = ConnectionSettings.of(client.endpoints()).with(ApiVersion.V3);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("the total", LONG, () -> driver.shows("1,000,000 keys"));
        KeyTreeViewModel tree = FxExtension.onFx(() -> driver.workspace().keys());
        LinesPane rows = driver.robot().lookup("#key-tree").query();
        TreePath big = TreePath.of("/big");
        Runnable forget = () -> {
            tree.close(big);
            // Leaving a past revision discards all rows.
            KeySource current = tree.live().source();
            tree.live().readFrom(new KeySource.Past(0, current.keys()));
            tree.live().readFrom(current);
        };

        TextField find = driver.robot().lookup("#search-words").query();
        assertAll(
                () -> compare(
                        Goal.FIRST_ROWS,
                        "/big/",
                        forget,
                        () -> tree.open(big),
                        () -> rows.cells().size() > 10),
                () -> compare(
                        Goal.FIRST_MATCH,
                        "/big/key5",
                        find::clear,
                        () -> find.setText("/big/key5"),
                        () -> find.getScene().lookup("#search-results") instanceof ListView<?> hits
                                && !hits.getItems().isEmpty()));
    }

    private void compare(Goal goal, String prefix, Runnable reset, Runnable action, BooleanSupplier isShown)
            throws Exception {
        long[] etcdctlMillis = new long[5];
        long[] appMillis = new long[5];
        for (int round = 0; round < 5; round++) {
            driver.robot().interact(reset);
            driver.await(
                    "the counts",
                    LONG,
                    () -> !isShown.getAsBoolean()
                            && driver.workspace()
                                    .keys()
                                    .counts()
                                    .of(TreeEntry.directory(TreePath.of("/big"), 0))
                                    .isPresent());
            long start = System.nanoTime();
            Process etcdctl = new ProcessBuilder(
                            ETCDCTL.path(),
                            "--endpoints=" + member.url(),
                            "get",
                            prefix,
                            "--prefix",
                            "--keys-only",
                            "--limit=500")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(etcdctl.waitFor()).isZero();
            etcdctlMillis[round] = (System.nanoTime() - start) / 1_000_000;
            start = System.nanoTime();
            Platform.runLater(action);
            WaitForAsyncUtils.waitFor(
                    1,
                    TimeUnit.MINUTES,
                    () -> WaitForAsyncUtils.asyncFx(isShown::getAsBoolean).get());
            appMillis[round] = (System.nanoTime() - start) / 1_000_000;
        }
        driver.robot().interact(reset);
        System.out.printf(
                "%s: app %s ms, etcdctl %s ms%n", goal, Arrays.toString(appMillis), Arrays.toString(etcdctlMillis));
        goals.addRatio(goal, GoalChecks.median(appMillis), GoalChecks.median(etcdctlMillis));
    }

    @Test
    void measuresOneV2DirectoryOf100000Keys() throws Exception {
        client = new V2Client(Endpoint.parseList(member.url()));
        measure(ApiVersion.V2);
    }

    @Test
    void measuresTenV3DirectoriesOf10000Keys() throws Exception {
        client = new V3Client(Endpoint.parseList(member.url()), ClientOptions.defaults());
        directories = IntStream.range(0, 10).mapToObj("/big/d%d"::formatted).toList();
        measure(ApiVersion.V3);
        driver.reveal("/big");
        driver.robot().interact(() -> driver.workspace().run(EventsTool.OPEN));
        storm("the same with its events listed");
    }

    private void measure(ApiVersion api) throws Exception {
        write(KEYS, Integer.MAX_VALUE);
        long before = StallMeter.usedBytes();
        StallMeter meter = StallMeter.start();
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList(member.url())).with(api);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("live", LONG, () -> driver.shows("Live"));
        report(Goal.FIRST_TAB_STALL, "the window on a member, until it is followed", meter.stop());

        long startedAt = System.nanoTime();
        meter = StallMeter.start();
        driver.reveal("/big");
        driver.robot()
                .interact(() -> directories.stream()
                        .map(TreePath::of)
                        .forEach(driver.workspace().keys()::open));
        driver.reveal(key(KEYS / 2));
        driver.await("the keys are read", LONG, () -> isRead() && driver.isUsable("#edit"));
        Stalls reading = meter.stop();
        report(
                Goal.WINDOW_LOADING_STALL,
                "%,d keys in %d directories, read in %.1f s"
                        .formatted(KEYS, directories.size(), (System.nanoTime() - startedAt) / 1e9),
                reading);
        System.out.printf("  memory of it: %.1f MiB%n", (StallMeter.usedBytes() - before) / 1048576.0);

        meter = StallMeter.start();
        driver.press(Keystrokes.shortcut("Alt+1"));
        for (KeyCode key : List.of(KeyCode.END, KeyCode.HOME, KeyCode.END)) {
            driver.press(key);
        }
        for (int pages = 0; pages < 20; pages++) {
            driver.press(KeyCode.PAGE_UP);
        }
        for (int lines = 0; lines < 20; lines++) {
            driver.press(KeyCode.UP);
        }
        report(Goal.WINDOW_SCROLLING_STALL, "moving in it: End, Home, pages, lines", meter.stop());

        storm("changes in it");
    }

    private void storm(String what) throws Exception {
        StallMeter meter = StallMeter.start();
        long startedAt = System.nanoTime();
        write((int) (STORM.toSeconds() * EVENTS_PER_SECOND), EVENTS_PER_SECOND);
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        Stalls storm = meter.stop();
        report(
                Goal.WINDOW_EVENTS_STALL,
                "%s, %.0f each second for %.0f s"
                        .formatted(what, STORM.toSeconds() * EVENTS_PER_SECOND / seconds, seconds),
                storm);
        startedAt = System.nanoTime();
        String last = "the last of " + what;
        Writes.applied(client, Write.put(TreePath.of(key(KEYS / 2)).key(), Bytes.of(last), Ttl.NONE));
        driver.reveal(key(KEYS / 2));
        driver.await("the last change", LONG, () -> value().equals(last));
        System.out.printf("  the last change is seen after %.0f ms%n", (System.nanoTime() - startedAt) / 1e6);
    }

    private String key(int number) {
        return directories.get(number % directories.size()) + "/key%06d".formatted(number);
    }

    private boolean isRead() {
        return directories.stream()
                .allMatch(directory -> driver.workspace()
                        .keys()
                        .treeProperty()
                        .get()
                        .directory(TreePath.of(directory))
                        .isPresent());
    }

    private String value() {
        return driver.workspace()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .flatMap(node -> node.value())
                .orElse(Bytes.of(""))
                .text();
    }

    private void report(Goal goal, String what, Stalls stalls) {
        System.out.printf("%s: %s%n", what, stalls.text());
        if (stalls.longest().toMillis() > 100) {
            System.out.println(stalls.cause());
        }
        goals.addStalls(goal, stalls);
    }

    /** Makes {@code count} writes, cycling through the keys, at no more than {@code perSecond} per second. */
    private void write(int count, int perSecond) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        AtomicInteger failed = new AtomicInteger();
        long startedAt = System.nanoTime();
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int writer = 0; writer < WRITERS; writer++) {
                writers.execute(() -> {
                    for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                        long due = startedAt + (long) (number * 1e9 / perSecond);
                        LockSupport.parkNanos(due - System.nanoTime());
                        if (!set(number)) {
                            failed.incrementAndGet();
                        }
                    }
                });
            }
            writers.shutdown();
            if (!writers.awaitTermination(LONG.toSeconds(), TimeUnit.SECONDS) || failed.get() > 0) {
                throw new IllegalStateException(failed + " of " + count + " were not written");
            }
        }
    }

    private boolean set(int number) {
        try {
            String value = "value " + number + " of a key as people have them";
            Writes.applied(
                    client,
                    Write.put(TreePath.of(key((int) (number * 7919L % KEYS))).key(), Bytes.of(value), Ttl.NONE));
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }
}
