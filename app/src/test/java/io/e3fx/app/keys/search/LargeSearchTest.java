package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import javafx.collections.ObservableList;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches 1,000 directories that are not loaded, each with 1,000 v3 keys or 100 v2 keys. */
@Tag("long")
class LargeSearchTest extends KitWindow {

    private static final int DIRECTORIES = 1_000;
    private static final int V3_KEYS = 1_000;
    private static final int V2_KEYS = 100;
    private static final int PUTS_PER_TXN = 125;

    /**
     * The test delays the response to the read with this number, so that it can inspect a running search. This read
     * comes after the first hit and before the end of the scan.
     */
    private static final int HELD_READ = 20;

    @Test
    void searchesAMillionV3Keys() {
        IntStream.range(0, DIRECTORIES * V3_KEYS)
                .<V3Request.Op<?>>mapToObj(number -> new V3Request.Put(
                        ByteString.of(key(number, V3_KEYS)), ByteString.of(value(number)), 0, Set.of()))
                .gather(Gatherers.windowFixed(PUTS_PER_TXN))
                .forEach(puts -> cluster.commit(new V3Request.Txn(List.of(), puts, List.of())));
        find(ApiVersion.V3, V3_KEYS);
    }

    @Test
    void searchesAHundredThousandV2Keys() {
        for (int number = 0; number < DIRECTORIES * V2_KEYS; number++) {
            cluster.putV2(key(number, V2_KEYS), value(number));
        }
        find(ApiVersion.V2, V2_KEYS);
    }

    private void find(ApiVersion api, int keys) {
        int all = DIRECTORIES * keys;
        openPage(api);
        driver.expect("the directories", () -> driver.isInTree("/d0999"));

        driver.choose(SearchTool.OPEN);
        driver.expect("the pane", () -> driver.hasFocus("#search-words"));
        driver.type("/none");
        driver.advance(Duration.ofMillis(400));
        Hold unwanted = cluster.traffic().holdNextResponse(SentRequest::isRead);
        driver.click("#search-values");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("VALUE 42");
        unwanted.release();
        AtomicInteger reads = new AtomicInteger();
        Hold midway =
                cluster.traffic().holdNextResponse(request -> request.isRead() && reads.incrementAndGet() == HELD_READ);
        driver.press(KeyCode.ENTER);
        driver.expect("hits during the scan", () -> !hits().isEmpty() && driver.isUsable("#search-stop"));
        midway.release();
        driver.expect("the scan has finished", () -> !driver.isUsable("#search-stop"));
        int found = (int) IntStream.range(0, all)
                .filter(n -> value(n).contains("value 42"))
                .count();
        driver.expect("all are listed", () -> hits().size() == Math.min(found, 10_000));

        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#search-words")
                        .queryTextInputControl()
                        .setText("nowhere"));
        Hold first = cluster.traffic().holdNextResponse(SentRequest::isRead);
        driver.press(KeyCode.ENTER);
        driver.expect("the search is running", () -> driver.isUsable("#search-stop"));
        driver.press(KeyCode.ESCAPE);
        driver.expect("the search stops", () -> !driver.isUsable("#search-stop"));
        assertThat(status()).startsWith("Stopped");
        first.release();

        String last = key(all - 1, keys);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#search-words")
                        .queryTextInputControl()
                        .setText(last.substring(1)));
        driver.click("#search-place");
        driver.expect("the last key", () -> hits().size() == 1);
        driver.robot().clickOn(driver.label(TreePath.of(last).label()));
        driver.expect("the key is opened", () -> driver.value().equals(value(all - 1)));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    private ObservableList<Hit> hits() {
        return driver.robot().lookup("#search-results").<Hit>queryListView().getItems();
    }

    private String status() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#search-status").queryLabeled().getText());
    }

    private static String key(int number, int keys) {
        return "/d%04d/k%04d".formatted(number / keys, number % keys);
    }

    private static String value(int number) {
        return "value " + number;
    }
}
