package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.LineFlow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.SentRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the window on a directory of 12,000 keys. */
@Tag("long")
class LargeDirectoryTest extends KitWindow {

    private static final int KEYS = 12_000;

    @Test
    void showsValueAndTtlOfVisibleRowsAndExportsAllKeys() throws Exception {
        long lease = cluster.grantLease(Duration.ofMinutes(150));
        for (int i = 0; i < KEYS; i++) {
            cluster.put("/big/%05d".formatted(i), "value " + i, lease);
        }
        connect();
        driver.reveal("/big");
        driver.robot().interact(() -> driver.workspace().cluster().keys().open(TreePath.of("/big")));
        for (String list : List.of("#key-tree", "#directory-table")) {
            driver.expect("the first value", () -> texts(list).contains("value 0"));
            driver.expect("its TTL", () -> texts(list).stream().anyMatch(text -> text.startsWith("2 h")));
            driver.robot()
                    .interact(() ->
                            driver.robot().lookup(list).<LineFlow<?>>query().scrollBy(Integer.MAX_VALUE));
            driver.expect("the last value", () -> texts(list).contains("value " + (KEYS - 1)));
        }
        List<SentRequest> requests = cluster.traffic().takeRequests();
        assertThat(requests).filteredOn(SentRequest.named("LeaseTimeToLive")).hasSize(1);
        assertThat(requests).filteredOn(SentRequest.named("Txn")).hasSizeBetween(2, 12);

        Path file = home.resolve("big.json");
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EXPORT));
        driver.expect("the skipped keys", () -> driver.showsPartly("12,000 keys with a lease or TTL are skipped"));
        driver.click("#export-leased");
        driver.expect("the keys", () -> driver.showsPartly("12,000 keys. Read at revision "));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));
        assertThat(Files.readAllLines(file)).hasSize(KEYS + 4).endsWith("    \"11999\": \"value 11999\"", "  }", "}");
    }

    private List<String> texts(String list) {
        return driver.robot().lookup(list + " .label").queryAllAs(Label.class).stream()
                .map(Label::getText)
                .toList();
    }
}
