package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Link;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Works with the keys of all levels in a directory's table. */
class AllLevelsWindowTest extends EditorWindow {

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @ParameterizedTest
    @EnumSource
    void showsWhichKeysAtAnyDepthHaveATtl(ApiVersion api) {
        keys.use(api);
        keys.put("/shop/config/host", "db");
        keys.put("/shop/sessions/eu/anna", "1", Duration.ofHours(2));
        keys.put("/shop/lock", "1", Duration.ofMinutes(10));
        keys.put("/other/lock", "1", Duration.ofMinutes(1));
        showAllLevels(api);

        Node ttlHeader = driver.robot().from(node(".child-names")).lookup("TTL").query();
        driver.robot().clickOn(ttlHeader);

        driver.expect("the order", () -> names().equals(List.of("lock", "sessions/eu/anna", "config/host")));
        driver.advance(Duration.ofSeconds(1));
        assertThat(rowTexts())
                .extracting(text -> text.contains(" min") || text.contains(" h"))
                .containsExactly(true, true, false);
        keys.put("/shop/jobs/7/owner", "1", Duration.ofMinutes(1));
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the new key first", () -> names().getFirst().equals("jobs/7/owner"));
        driver.advance(Duration.ofMinutes(1));
        driver.expect("it has expired", () -> names().size() == 3 && driver.shows("3 keys listed at all levels"));
    }

    @Test
    void commandsActOnTheSelectedRowsButNotOnTheKeysBelowThem() throws IOException {
        List.of("/shop/a", "/shop/a/below", "/shop/b/c/d", "/shop/b/c/e").forEach(key -> keys.put(key, "of " + key));
        showAllLevels(ApiVersion.V3);
        driver.robot().clickOn(row("a"));
        Point2D place =
                FxExtension.onFx(() -> driver.robot().point(row("b/c/d")).query());
        driver.robot().interact(() -> Hand.press(place, true).release());

        driver.press(KeyCode.SHORTCUT, KeyCode.C);
        driver.expect(
                "the rows",
                () -> Clipboard.getSystemClipboard()
                        .getString()
                        .lines()
                        .map(line -> line.split("\t")[1])
                        .toList()
                        .equals(List.of("of /shop/a", "of /shop/b/c/d")));

        Path file = home.resolve("rows.json");
        run(AppCommand.EXPORT);
        driver.enter("#export-place", file.toString());
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));
        assertThat(Files.readString(file))
                .contains("of /shop/a", "of /shop/b/c/d")
                .doesNotContain("below", "of /shop/b/c/e");
        driver.dialogs().forEach(driver::cancel);

        run(AppCommand.TTL);
        driver.expect("what will happen", () -> driver.showsPartly("so they expire together"));
        driver.enter("#ttl-dialog-time", "1 h");
        driver.click("#dialog-action");
        driver.expect("the TTL", () -> lease("/shop/a") != 0);
        assertThat(lease("/shop/b/c/d")).isEqualTo(lease("/shop/a"));
        assertThat(List.of(lease("/shop/a/below"), lease("/shop/b/c/e"))).containsOnly(0L);

        driver.click("#directory-delete");
        driver.click("#dialog-action");
        driver.expect("the other rows", () -> names().equals(List.of("a/below", "b/c/e")));
        assertThat(cluster.entries()).hasSize(2);
        assertThat(driver.workspace().keys().selectedKeys()).isEmpty();
    }

    @Test
    void staysLiveAfterItsScrollBarHasReturnedUnchanged() {
        for (int i = 0; i < 40; i++) {
            keys.put("/shop/k" + i, "1");
        }
        showAllLevels(ApiVersion.V3);
        driver.click("#directory-allLevels");
        var slow = keys.traffic().holdResponses();
        driver.click("#directory-allLevels");
        driver.expect("no rows yet", () -> names().isEmpty());
        slow.release();
        driver.expect("the rows", () -> !names().isEmpty());

        keys.put("/shop/a", "1");

        driver.expect("the new row", () -> names().getFirst().equals("a"));
    }

    @Test
    void opensARowAndComesBackToIt() {
        List.of("/shop/a/b", "/shop/a/b/c", "/shop/z").forEach(key -> keys.put(key, "of " + key));
        showAllLevels(ApiVersion.V3);

        driver.robot().doubleClickOn(row("a/b"));
        driver.expect("the key, not its directory", () -> driver.value().equals("of /shop/a/b"));
        run(AppCommand.BACK);

        driver.expect("all levels", () -> names().equals(List.of("a/b", "a/b/c", "z")));
        assertThat(driver.workspace().keys().selectedKeys())
                .containsExactly(TreePath.of("/shop/a/b").asOwnKey());
        driver.reveal("/shop/a");
        driver.expect("one level in another directory", () -> names().equals(List.of("b")));
    }

    @Test
    void timeTravelListsAllLevelsOfThePast() {
        keys.put("/shop/a/old", "1");
        long revision = keys.etcdIndex();
        showAllLevels(ApiVersion.V3);
        keys.put("/shop/b/new", "1");
        keys.delete("/shop/a/old");
        driver.expect("the present", () -> names().equals(List.of("b/new")));

        driver.robot()
                .interact(() -> driver.host()
                        .follow(driver.workspace().cluster(), new Link.TimeTravel(TreePath.of("/shop"), revision)));

        driver.expect("the past", () -> names().equals(List.of("a/old")));
        keys.put("/shop/c/later", "1");
        driver.expect("still the past", () -> names().equals(List.of("a/old")));
    }

    private void showAllLevels(ApiVersion api) {
        cluster = keys.cluster();
        openPage(api);
        driver.expect("the tree", () -> driver.isInTree("/shop"));
        Node name = driver.robot().from(node("#key-tree")).lookup("/shop").query();
        driver.robot().clickOn(name);
        driver.click("#directory-allLevels");
        driver.expect("the rows", () -> driver.showsPartly("listed at all levels"));
    }

    private long lease(String key) {
        return cluster.entry(key).orElseThrow().lease();
    }

    private Node row(String name) {
        return driver.robot().from(node("#directory-table")).lookup(name).query();
    }

    private List<ChildRow> rows() {
        return ((ChildTable) node("#directory-table"))
                .cells().stream()
                        .filter(Driver::isShown)
                        .sorted(Comparator.comparingDouble(Node::getTranslateY))
                        .toList();
    }

    private List<String> names() {
        return rows().stream().map(row -> row.name().name()).toList();
    }

    private List<String> rowTexts() {
        return FxExtension.onFx(() -> rows().stream()
                .map(row -> row.label(ColumnWidths.Column.TTL).getText())
                .toList());
    }
}
