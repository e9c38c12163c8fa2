package io.e3fx.app.cluster.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

class ActivityWindowTest extends KitWindow {

    @Test
    void ranksPrefixesAndKeysAndOpensThem() {
        put("/jobs/hot/below", "1");
        put("/old/key", "1");
        connect();
        var _ = watches();
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT6);
        driver.click("#activity-start");
        assertThat(watches()).as("a second watch").isEmpty();
        driver.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 20; i++) {
            put("/jobs/hot", "x");
        }
        put("/big/key", "x".repeat(992));
        cluster.delete("/old/key");
        nextReport();

        assertThat(rows())
                .containsExactly(
                        "All keys 2.1 0.1 121 B", "/jobs/ 2.0 0.0 20 B", "/big/ 0.1 0.0 100 B", "/old/ 0.0 0.1 1 B");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.click("#activity-keys");
        driver.tabTo("#activity-table");
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the key, not its directory",
                () -> driver.isUsable("#key-tree") && driver.value().equals("x"));
        driver.expect("the badge", () -> driver.count("#page-activity .rail-badge") == 1);
    }

    @Test
    void keepsSortOrderOnUpdateAndKeepsRowsAfterStop() {
        connect();
        driver.click("#page-activity");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#activity-prefix")
                        .queryTextInputControl()
                        .setText("/a/"));
        driver.click("#activity-start");
        driver.click("#activity-keys");
        driver.tabTo("#activity-sort");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.DOWN);
        put("/a/1", "x".repeat(900));
        put("/a/1", "x");
        put("/a/2", "x".repeat(20_000));
        put("/b", "x");
        nextReport();
        assertThat(rows()).extracting(row -> row.substring(0, 4)).containsExactly("/a/2", "/a/1");

        driver.click("#activity-start");
        List<String> stopped = rows();
        put("/a/3", "x");
        nextReport();

        assertThat(rows()).hasSize(2).isEqualTo(stopped);
        driver.expect("the state", () -> driver.showsPartly("Stopped."));
    }

    @Test
    void recordingStopsWhenItsMemberIsIsolatedAndCanRestartOnAnotherMember() {
        cluster = kit.cluster(3);
        connect();
        driver.click("#page-activity");
        driver.click("#activity-start");

        watches().getLast().member().isolate();
        driver.advance(Duration.ofSeconds(15));
        driver.expect("the reason", () -> driver.showsPartly("has lost its leader"));

        driver.click("#activity-start");
        put("/a/key", "x");
        nextReport();
        assertThat(rows()).hasSize(2);
    }

    @Test
    void recordingStopsAboveTrafficLimitAndShowsCause() {
        connect();
        driver.click("#page-activity");
        driver.click("#activity-start");
        String mebibyte = "x".repeat(1 << 20);
        for (int i = 0; i < 10; i++) {
            put("/flood/key", mebibyte);
            driver.settle();
        }

        driver.expect(
                "the reason",
                () -> driver.showsPartly("the writes exceed 1.0 MiB per second") && driver.shows("/flood/"));
        driver.expect("no badge", () -> driver.count("#page-activity .rail-badge") == 0);
    }

    @Test
    void quietPrefixIsCountedExactlyWhileAnotherOneFloods() {
        connect();
        driver.click("#page-activity");
        driver.enter("#activity-prefix", "/a/");
        driver.click("#activity-start");
        driver.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 10; i++) {
            put("/flood/key", "x".repeat(1 << 20));
            put("/a/key", "1234");
        }
        nextReport();
        driver.expect("the status", () -> driver.shows("Refreshing periodically"));
        assertThat(rows()).containsExactly("/a/ 1.0 0.0 10 B");
    }

    @Test
    void warnsIfRecordingStopsWhileThePageIsHidden() {
        connect();
        driver.click("#page-activity");
        driver.click("#activity-start");
        driver.click("#page-keys");

        cluster.members().getFirst().disconnectClients();
        nextReport();

        driver.expect("the warning", () -> driver.showsToast("Activity stopped"));
    }

    @Test
    void v2PageOffersToShowV3Activity() {
        openPage(ApiVersion.V2);
        driver.click("#page-activity");
        driver.expect("the offer", () -> driver.shows("Show v3 activity"));
    }

    private void nextReport() {
        driver.settle();
        driver.advance(Duration.ofSeconds(1));
    }

    private List<SentRequest> watches() {
        return cluster.traffic().takeRequests().stream()
                .filter(SentRequest.named("Watch"))
                .toList();
    }

    private List<String> rows() {
        TableView<?> table = driver.robot().lookup("#activity-table").query();
        return FxExtension.onFx(() -> IntStream.range(0, table.getItems().size())
                .mapToObj(row -> table.getColumns().stream()
                        .map(column -> String.valueOf(column.getCellData(row)))
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList());
    }
}
