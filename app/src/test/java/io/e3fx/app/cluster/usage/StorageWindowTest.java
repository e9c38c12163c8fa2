package io.e3fx.app.cluster.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitSnapshots;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.launcher.usage.UsageNode;
import io.e3fx.testkit.MemberFlags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorageWindowTest extends KitWindow {

    @BeforeEach
    void fill() {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2().withQuotaBytes(1_000_000));
        put("/registry/pods/web", "x".repeat(30_000));
        put("/registry/pods/db", "x".repeat(12_000));
        put("/registry/secrets/tls", "x".repeat(9_000));
        put("/config/app", "x".repeat(14_000));
        put("/leader", "x".repeat(20_000));
        put("/leader", "node-2");
    }

    @Test
    void drillsDownFromScannedPrefixToKey() {
        connect();

        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT5);
        driver.expect("no scan yet", () -> driver.shows("Storage usage"));
        driver.click("#storage-scan");
        driver.expect("the result", () -> driver.showsPartly("Keys and values total 64 KiB"));
        assertThat(driver.showsPartly("of the 977 KiB quota")).isTrue();
        assertThat(driver.showsPartly("History and overhead (estimate)")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        assertThat(prefixes()).containsExactly("/registry/", "/config/", "/leader");
        // Set the sort order directly, because clicking a column header does not sort on the headless platform.
        driver.robot()
                .interact(() -> table().getSortOrder().add(table().getColumns().get(1)));
        driver.expect("ascending sizes", () -> prefixes().equals(List.of("/leader", "/config/", "/registry/")));

        driver.tabTo("#storage-treemap");
        driver.press(KeyCode.ENTER);
        driver.expect("the tree follows the treemap", () -> driver.shows("secrets/"));
        driver.click("#storage-up");
        driver.expect("the root", () -> !driver.isUsable("#storage-up"));

        driver.click("#storage-tab-rewritten");
        driver.tabTo("#storage-rewritten");
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.ENTER);
        driver.expect(
                "the key is open",
                () -> driver.isUsable("#key-tree") && driver.value().equals("node-2"));
    }

    @Test
    void marksAnOutdatedScanAndKeepsTheDatabaseSizeCurrent() {
        connect();
        driver.click("#page-storage");
        driver.click("#storage-scan");
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the age", () -> driver.shows("Scanned 3 s ago.") && driver.showsPartly("That is 8."));

        put("/large", "x".repeat(500_000));
        driver.advance(Duration.ofSeconds(2));

        driver.expect("the mark", () -> driver.showsPartly("Outdated: scanned 5 s and 1 revision ago"));
        driver.expect("the new size", () -> driver.showsPartly("That is 58."));
    }

    @Test
    void stillShowsDatabaseSizeAndOutdatedLabelDuringOutage() {
        connect();
        driver.click("#page-storage");
        driver.click("#storage-scan");
        driver.expect("the result", () -> driver.showsPartly("That is 8."));
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT1);
        put("/large", "x".repeat(500_000));
        driver.advance(Duration.ofSeconds(2));

        cluster.members().getFirst().kill();
        driver.advance(Duration.ofSeconds(5));
        driver.click("#page-storage");

        assertThat(driver.shows("0 of 1 up")).isTrue();
        assertThat(driver.showsPartly("That is 58.")).as("the size").isTrue();
        assertThat(driver.showsPartly("Outdated")).as("the mark").isTrue();
    }

    @Test
    void treemapOpensAtFirstPrefixWithSeveralChildren() {
        cluster = kit.cluster(1, MemberFlags.DEFAULT.withoutV2());
        put("/registry/pods/web", "1");
        put("/registry/secrets/tls", "2");
        connect();
        driver.click("#page-storage");
        driver.click("#storage-scan");

        driver.expect("the branches", () -> driver.shows("pods/") && driver.shows("secrets/"));
        assertThat(driver.robot().lookup("#storage-path").queryLabeled().getText())
                .isEqualTo("/registry/");
    }

    @Test
    void snapshotShowsExactHistoryWithoutAScan() throws Exception {
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        driver.robot().interact(() -> wiring.window().openSnapshot(backup));
        driver.expect("the snapshot", () -> driver.shows("Snapshot, read-only"));

        driver.click("#page-storage");

        driver.expect("the history", () -> driver.shows("History: 20 KiB"));
        assertThat(driver.showsPartly("does not store its quota")).isTrue();
        assertThat(driver.isUsable("#storage-scan")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        // The tile of the largest prefix covers the treemap's centre, where the click lands.
        driver.click("#storage-treemap");
        driver.expect("a click drills down", () -> driver.shows("pods/"));
    }

    private TreeTableView<UsageNode> table() {
        return driver.robot().lookup("#storage-prefixes").query();
    }

    private List<String> prefixes() {
        TreeTableView<UsageNode> table = table();
        return FxExtension.onFx(() -> table.getRoot().getChildren().stream()
                .map(item -> item.getValue().name().text())
                .toList());
    }
}
