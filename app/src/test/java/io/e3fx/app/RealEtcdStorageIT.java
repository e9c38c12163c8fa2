package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.launcher.usage.UsageNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.TreeTableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** The Storage page on a real etcd. */
@Tag("long")
class RealEtcdStorageIT extends V3Window {
    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder, "--quota-backend-bytes=1000000", "--backend-batch-limit=1");
    }

    @Test
    void aScanLeadsFromThePrefixesToAKey() throws Exception {
        put("/registry/pods/web", "x".repeat(30_000));
        put("/registry/pods/db", "x".repeat(12_000));
        put("/registry/secrets/tls", "x".repeat(9_000));
        put("/config/app", "x".repeat(14_000));
        put("/leader", "x".repeat(20_000));
        put("/leader", "node-2");
        connect();

        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT5);
        driver.await("no scan yet", () -> driver.shows("Storage usage"));
        driver.click("#storage-scan");
        driver.await("the result", ProcessDriver.START, () -> driver.showsPartly("Keys and values total 63 KiB"));
        assertThat(driver.showsPartly("of the 976 KiB quota")).isTrue();
        assertThat(driver.showsPartly("History and overhead (estimate)")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        assertThat(prefixes()).containsExactly("/registry/", "/config/", "/leader");
        // A click of the headless platform does not sort a JavaFX table.
        driver.robot()
                .interact(() -> table().getSortOrder().add(table().getColumns().get(1)));
        driver.await("ascending sizes", () -> prefixes().equals(List.of("/leader", "/config/", "/registry/")));

        driver.tabTo("#storage-treemap");
        driver.press(KeyCode.ENTER);
        driver.await("the tree follows the treemap", () -> driver.shows("secrets/"));
        driver.click("#storage-up");
        driver.await("the root", () -> !driver.isUsable("#storage-up"));

        driver.click("#storage-tab-rewritten");
        driver.tabTo("#storage-rewritten");
        driver.press(KeyCode.HOME);
        driver.press(KeyCode.ENTER);
        driver.await(
                "the key is open",
                () -> driver.isUsable("#key-tree") && driver.value().equals("node-2"));

        aSnapshotShowsExactHistoryWithoutAScan();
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

    private void aSnapshotShowsExactHistoryWithoutAScan() throws Exception {
        Path backup = folder.resolve("backup.db");
        Etcdctl.run(List.of("--endpoints=" + member.url(), "snapshot", "save", backup.toString()));
        driver.robot().interact(() -> wiring.window().openSnapshot(backup));
        driver.await("the snapshot", ProcessDriver.START, () -> driver.shows("Snapshot, read-only"));

        driver.click("#page-storage");

        driver.await("the history", () -> driver.shows("History: 19 KiB"));
        assertThat(driver.showsPartly("does not store its quota")).isTrue();
        assertThat(driver.isUsable("#storage-scan")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        // The largest prefix covers the centre.
        driver.click("#storage-treemap");
        driver.await("a click drills down", () -> driver.shows("pods/"));
    }
}
