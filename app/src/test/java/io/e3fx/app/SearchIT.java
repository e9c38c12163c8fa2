package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.search.Hit;
import io.e3fx.app.search.SearchTool;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.shell.Settings;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawRequest;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.client.v3.V3Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.collections.ObservableList;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Finding in 1,000 directories that nobody has opened: of 1,000 keys each by the v3 API, of 100 by that of v2. */
@Tag("long")
@ExtendWith(FxExtension.class)
class SearchIT {

    /** A million keys of v3 take 170 MB of the room that keys have, which is three sixteenths of the heap (decision 3). */
    private static final int HEAP_MIB = 1_500;

    private static final int DIRECTORIES = 1_000;
    private static final int KEYS_OF_V3 = 1_000;
    private static final int KEYS_OF_V2 = 100;

    /** As many changes as a transaction takes. */
    private static final int BATCH = 125;

    private static final int WRITERS = 32;
    private static final Duration ALL = Duration.ofMinutes(2);

    @TempDir
    static Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private OneMember member;
    private CuttableProxy proxy;

    @Start
    void start(Stage stage) throws IOException {
        wiring = new Wiring(stage, Optional.of(Files.createTempDirectory(home, "app")), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        proxy = new CuttableProxy();
        member = OneMember.ofOursWithHeap(Files.createTempDirectory(home, "member"), HEAP_MIB, proxy.port())
                .awaitServing();
        proxy.connect(member.port());
    }

    @AfterEach
    void end() throws InterruptedException, IOException {
        driver.close();
        member.close();
        proxy.close();
    }

    @Test
    void aMillionKeysOfTheV3Api() throws Exception {
        try (V3Client client = new V3Client(Endpoint.parseList(member.url()), ClientOptions.defaults())) {
            write(IntStream.range(0, DIRECTORIES * KEYS_OF_V3 / BATCH)
                    .<Callable<Object>>mapToObj(batch -> () -> client.send(puts(batch)))
                    .toList());
        }
        find(ApiVersion.V3, KEYS_OF_V3);
    }

    @Test
    void aHundredThousandKeysOfTheV2Api() throws Exception {
        try (V2Client client = new V2Client(Endpoint.parseList(member.url()))) {
            write(IntStream.range(0, DIRECTORIES * KEYS_OF_V2)
                    .<Callable<Object>>mapToObj(number -> () -> client.write(
                            new Write.Set(Key.of(key(number, KEYS_OF_V2)), Bytes.of(value(number)), Ttl.NONE)))
                    .toList());
        }
        find(ApiVersion.V2, KEYS_OF_V2);
    }

    private void find(ApiVersion api, int keys) {
        int all = DIRECTORIES * keys;
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(proxy.url())).with(api);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
        driver.await("the directories", () -> driver.isInTree("/d0999"));

        driver.robot().interact(() -> driver.workspace().run(SearchTool.OPEN));
        driver.await("the pane", () -> driver.hasFocus("#search-words"));
        CompletableFuture<Boolean> isRunningAtFirstHit = new CompletableFuture<>();
        driver.robot()
                .interact(() -> hits().subscribe(() -> {
                    if (!hits().isEmpty()) {
                        isRunningAtFirstHit.complete(driver.isUsable("#search-stop"));
                    }
                }));
        driver.type("VALUE 42");
        driver.press(KeyCode.ENTER);
        driver.await("the first hit", isRunningAtFirstHit::isDone);
        assertThat(isRunningAtFirstHit).as("hits are listed during the scan").isCompletedWithValue(true);
        driver.await("all was looked at", ALL, () -> driver.isUsable("#search-start"));
        int found = (int) IntStream.range(0, all)
                .filter(n -> value(n).contains("value 42"))
                .count();
        driver.await("all are listed", () -> hits().size() == Math.min(found, 10_000));

        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#search-words")
                        .queryTextInputControl()
                        .setText("nowhere"));
        // Without responses the search cannot finish before it is stopped.
        proxy.holdResponsesUntil(() -> false);
        driver.press(KeyCode.ENTER);
        driver.await("it is under way", () -> driver.isUsable("#search-stop"));
        driver.press(KeyCode.ESCAPE);
        driver.await("it stops", () -> driver.isUsable("#search-start"));
        assertThat(status()).endsWith("Stopped");
        proxy.holdResponsesUntil(() -> true);

        String last = key(all - 1, keys);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#search-words")
                        .queryTextInputControl()
                        .setText(last));
        driver.press(KeyCode.ENTER);
        driver.await("the last key", ALL, () -> hits().size() == 1);
        driver.robot().clickOn(driver.label(last));
        driver.await("it is opened", () -> driver.value().equals(value(all - 1)));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private ObservableList<Hit> hits() {
        return driver.robot().lookup("#search-table").<Hit>queryTableView().getItems();
    }

    private String status() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#search-status").queryLabeled().getText());
    }

    private static void write(List<Callable<Object>> writes) throws InterruptedException, ExecutionException {
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            for (Future<Object> write : writers.invokeAll(writes)) {
                write.get();
            }
        }
    }

    private static RawRequest puts(int batch) {
        return RawRequest.parse(
                "POST",
                "/v3/kv/txn",
                Optional.of(IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                        .mapToObj(number -> "{\"requestPut\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                                .formatted(V3Curl.base64(key(number, KEYS_OF_V3)), V3Curl.base64(value(number))))
                        .collect(Collectors.joining(",", "{\"success\":[", "]}"))));
    }

    private static String key(int number, int keys) {
        return "/d%04d/k%04d".formatted(number / keys, number % keys);
    }

    private static String value(int number) {
        return "value " + number;
    }
}
