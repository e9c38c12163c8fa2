package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.theme.Styles;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** A preview keeps what the user has cleared, a comparison only looks, and both can be copied as text. */
class PreviewWindowTest extends KitWindow {

    @Test
    void clearedKeyStaysClearedWhenReplacementIsCorrected() {
        List.of("/apps/cart", "/apps/legacy", "/apps/mail").forEach(key -> put(key, "db-old.lan"));
        connect();
        driver.choose(SearchTool.OPEN);
        driver.type("db-old.lan");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#search-values");
        driver.click("#search-replace");
        driver.type("db-new.la\n");
        toggleRow("/apps/legacy");

        driver.enter("#replaceFound-by", "db-new.lan");
        driver.press(KeyCode.ENTER);
        driver.click("Replace in 2 values");

        assertThat(List.of(get("/apps/cart"), get("/apps/legacy"))).containsExactly("db-new.lan", "db-old.lan");
    }

    @Test
    void clearedKeyStaysClearedWhenFindingKeysThatSourceLacks() throws IOException {
        put("/app/a", "old");
        connect();
        Path file = Files.writeString(home.resolve("keys.yaml"), "/app:\n  a: new\n  b: new\n  c: new\n");
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");
        toggleRow("/app/b");
        put("/app/c", "theirs");

        driver.click("#differences-find");
        driver.click("Overwrite 2 keys");

        assertThat(cluster.entry("/app/b")).isEmpty();
    }

    @Test
    void clearedKeyStaysBehindWhenDestinationIsCorrected() {
        List.of("/a/moves", "/a/stays").forEach(key -> put(key, "1"));
        connect();
        driver.reveal("/a");
        driver.choose(AppCommand.RENAME);
        driver.type("typo\n");
        toggleRow("/typo/stays");

        // An invalid destination removes the preview.
        for (String destination : List.of("/a/inside", "/b")) {
            driver.enter("#transfer-place", destination);
            driver.press(KeyCode.ENTER);
        }
        driver.click("Move 1 key");

        assertThat(List.of(get("/a/stays"), get("/b/moves"))).containsOnly("1");
    }

    @Test
    void pastesDifferencesToYesterdaysExportIntoTicket() {
        put("/pay/version", "4.11");
        put("/pay/legacy", "true");
        put("/pay/same", "1");
        connect();
        driver.choose(AppCommand.PRODUCTION);
        driver.reveal("/pay");
        driver.choose(AppCommand.EXPORT);
        Path file = home.resolve("before.json");
        driver.enter("#export-place", file.toString());
        driver.click("#dialog-action");
        driver.expect("the file", () -> Files.exists(file));
        put("/pay/version", "4.12");
        put("/pay/wallet", "on");
        cluster.delete("/pay/legacy");
        long revision = cluster.revision();
        String name = clusterName();

        driver.choose(AppCommand.COMPARE_WITH);
        driver.click("Compare with a file\u2026");
        driver.type(file + "\n");

        driver.expect("the sides", () -> driver.shows("Only in before.json") && driver.shows("Only in " + name));
        assertThat(driver.texts())
                .contains("Different", "Copy as text")
                .doesNotContain("Create", "Delete", "Overwrite");
        assertThat(driver.isUsable("#production-line")).isFalse();
        assertThat(driver.usable("#dialog-action").orElseThrow().getStyleClass())
                .doesNotContain(Styles.DANGER);
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ENTER);
        driver.expect("the confirmation", () -> driver.showsPartly("copied"));
        assertThat(clipboard()).endsWith("""
                --- before.json
                +++ %1$s /pay

                Only in before.json: /pay/legacy
                - true

                Different: /pay/version
                - 4.11
                + 4.12

                Only in %1$s: /pay/wallet
                + on

                1 identical
                """.formatted(name));
        assertThat(cluster.revision()).isEqualTo(revision);

        double top = tableTop();
        driver.click("Select all");
        assertThat(tableTop()).as("the rows stay under the pointer").isEqualTo(top);
        assertThat(driver.isUsable("#production-line")).isTrue();
        driver.enter("#production-word", "production");
        driver.click("Create 1 key, overwrite 1 key, delete 1 key");
        assertThat(List.of(get("/pay/legacy"), get("/pay/version"))).containsExactly("true", "4.11");
        assertThat(cluster.entry("/pay/wallet")).isEmpty();
    }

    @Test
    void keyOfOneSideHasTheNameThatItHasThere() {
        put("/shop/old", "1");
        put("/shop2/new", "2");
        connect();
        driver.reveal("/shop");
        driver.choose(AppCommand.COMPARE_WITH);
        driver.enter("#compare-directory", "/shop2");
        driver.press(KeyCode.ENTER);

        driver.click("/shop2/new");
        assertThat(driver.texts())
                .contains("Only in /shop2", "/shop/old")
                .noneMatch(text -> text.contains("/shop/new"));
        driver.click("#dialog-action");
        driver.expect("the confirmation", () -> driver.showsPartly("copied"));
        assertThat(clipboard()).contains("Only in /shop2: /shop2/new", "Only in /shop: /shop/old");
    }

    @Test
    void copiedImportNamesTheFileAndTheCluster() throws IOException {
        Path file = Files.writeString(home.resolve("pay.json"), "{\"version\": \"4.11\", \"limit\": \"1\"}");
        connect();
        String name = clusterName();
        driver.choose(AppCommand.IMPORT);
        driver.type(file + "\n");

        driver.click("Copy as text");

        driver.expect("the confirmation", () -> driver.showsPartly("copied"));
        assertThat(clipboard()).contains("pay.json \u2192 " + name + " /");
    }

    @Test
    void sendsThreeDraftsForReview() {
        List<String> keys = List.of("/db/host", "/db/port", "/db/user");
        keys.forEach(key -> put(key, "old"));
        connect();
        keys.forEach(this::draft);

        driver.open("drafts");
        driver.click("#drafts-copy");

        driver.expect("the text", () -> driver.showsToast("3 drafts copied"));
        assertThat(clipboard())
                .contains(clusterName(), "/db/host, based on revision 2\n- old\n+ old2\n", "/db/port", "/db/user");
        assertThat(get("/db/host")).isEqualTo("old");
    }

    @Test
    void copiesV2Drafts() {
        cluster.http("PUT", "/v2/keys/host", "value=old");
        openPage(ApiVersion.V2);
        draft("/host");

        driver.open("drafts");
        driver.click("#drafts-copy");

        driver.expect("the text", () -> clipboard().contains("- old\n+ old2\n"));
    }

    @Test
    void copiedPreviewMarksRowsThatAreNotSelected() {
        List.of("/a/new", "/a/taken").forEach(key -> put(key, "1"));
        put("/b/taken", "2");
        connect();
        driver.reveal("/a");
        driver.choose(AppCommand.RENAME);
        driver.type("b\n");

        driver.click("Copy as text");

        driver.expect("the confirmation", () -> driver.showsPartly("copied"));
        assertThat(clipboard())
                .contains("/a \u2192 /b", "Move: /b/new\n+ 1\n", "Overwrite: /b/taken (not selected)\n- 2\n+ 1\n");
    }

    @Test
    void promotesOneKeyAndRemembersTheSource() {
        List.of("/staging/a", "/staging/b").forEach(key -> put(key, "new"));
        List.of("/live/a", "/live/b").forEach(key -> put(key, "old"));
        connect();
        driver.reveal("/live");
        driver.choose(AppCommand.COMPARE_WITH);
        driver.enter("#compare-directory", "/staging");
        driver.press(KeyCode.ENTER);
        toggleRow("/live/a");
        driver.click("Overwrite 1 key");
        assertThat(List.of(get("/live/a"), get("/live/b"))).containsExactly("new", "old");

        driver.choose(AppCommand.COMPARE_WITH);
        driver.click("Show differences");

        driver.expect("the other key", () -> driver.shows("1 different") && driver.shows("1 identical"));
    }

    private double tableTop() {
        Node table = driver.usable("#differences-table").orElseThrow();
        return FxExtension.onFx(() -> table.localToScene(0, 0).getY());
    }

    private String clusterName() {
        return FxExtension.onFx(() -> wiring.window().title(driver.workspace().cluster()));
    }

    private void draft(String key) {
        driver.reveal(key);
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type("2");
    }

    private void toggleRow(String key) {
        driver.expect("the preview", () -> driver.isUsable("#differences-table") && driver.shows(key));
        Node table = driver.usable("#differences-table").orElseThrow();
        Node cell = driver.robot().from(table).lookup(key).query();
        driver.robot().clickOn(cell);
        driver.press(KeyCode.SPACE);
    }

    private static String clipboard() {
        return FxExtension.onFx(ClipboardText::read);
    }
}
