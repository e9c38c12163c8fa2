package io.e3fx.app.keys.drafts;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.RecordedFiles;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.TabPane;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two clusters with one ID keep their drafts, bookmarks and tasks apart. The app starts with the files of 1.6.0. */
class TwinsWindowTest extends EditorWindow {

    private static final TreePath LIMIT = TreePath.of("/limit");

    private final TestCluster live = cluster.twin();
    private String id;

    @BeforeEach
    void fill() {
        put("/limit", "ten");
        live.put("/limit", "ten");
        live.put("/only-here", "1");
        connect();
        id = driver.workspace().cluster().session().clusterId().orElseThrow();
    }

    @Test
    void eachTwinKeepsItsOwnDraftAndBookmarks() throws Throwable {
        restart(this::copySettings);
        select("shop-staging");
        append("1");
        run(SearchTool.BOOKMARK);
        select("shop-live");
        append("2");

        restart(() -> replaceInSettings("shop-staging", "renamed"));

        select("shop-live");
        assertThat(editorText()).isEqualTo("ten2");
        assertThat(bookmarks()).containsExactly(LIMIT);
        assertThat(driver.isUsable("#unclaimed")).isFalse();
        select("renamed");
        assertThat(bookmarks()).isEmpty();
        driver.click("#save");
        assertThat(get("/limit")).isEqualTo("ten1");
        assertThat(live.value("/limit")).contains("ten");
    }

    @Test
    void olderDraftsWaitUntilTheUserAssignsThem() throws Throwable {
        restart(this::copySettingsAndDrafts);
        for (String tab : List.of("shop-live", "shop-staging")) {
            select(tab);
            assertThat(drafts()).isEmpty();
            assertThat(driver.isUsable("#unclaimed-review")).isTrue();
            assertThat(driver.showsPartly("a cluster with the same ID")).isTrue();
        }

        driver.click("#unclaimed-review");
        driver.expect("the change", () -> driver.showsPartly("tenx"));
        driver.click("#dialog-action");
        assertThat(drafts()).containsExactly(LIMIT);
        select("shop-live");
        driver.click("#unclaimed-review");
        driver.click("#unclaimed-discard");
        driver.click("Discard");
        restart(() -> {});

        select("shop-live");
        assertThat(drafts()).isEmpty();
        assertThat(driver.isUsable("#unclaimed")).isFalse();
        select("shop-staging");
        assertThat(editorText()).isEqualTo("tenx");
    }

    @Test
    void interruptedTaskWaitsForItsOwnTab() throws Throwable {
        put("/jobs/a", "1");
        put("/jobs/b", "2");
        restart(this::copySettings);
        select("shop-staging");
        driver.reveal("/jobs");
        driver.choose(AppCommand.DELETE);
        cluster.traffic().dropNextResponse(SentRequest::isWrite, cluster.member("m1")::kill);
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(90));

        // A clone that has the task's writes passes the check of the history.
        restart(() -> live.restore(cluster.state()));

        select("shop-live");
        assertThat(driver.isUsable("#interrupted-undo")).isFalse();
        cluster.member("m1").start();
        driver.advance(Duration.ofSeconds(30));
        select("shop-staging");
        driver.click("#interrupted-undo");
        assertThat(get("/jobs/a")).isEqualTo("1");
    }

    @Test
    void olderDraftsStayInDoubtAfterTheTwinIsDeleted() throws Throwable {
        restart(this::copySettingsAndDrafts);
        select("shop-staging");
        Path file = home.resolve("settings.json");

        restart(() -> Files.writeString(
                file,
                JsonObject.parse(Files.readString(file))
                        .with(
                                "connections",
                                List.of(JsonObject.EMPTY
                                        .with("name", "shop-live")
                                        .with("addresses", live.url())))
                        .toString()));

        select("shop-live");
        assertThat(drafts()).isEmpty();
        assertThat(driver.isUsable("#unclaimed-review")).isTrue();
    }

    private void copySettingsAndDrafts() throws Exception {
        copySettings();
        RecordedFiles.copy("release-1.6.0/drafts", home.resolve("drafts").resolve(id));
    }

    private void copySettings() throws Exception {
        Files.delete(home.resolve("settings.json"));
        RecordedFiles.copy("release-1.6.0", home);
        replaceInSettings("http://127.0.0.1:59669", live.url());
        replaceInSettings("http://127.0.0.1:53169", cluster.url());
        replaceInSettings("2679232d6ee5c4ad-v3", id);
    }

    private void replaceInSettings(String old, String now) throws IOException {
        Path file = home.resolve("settings.json");
        Files.writeString(file, Files.readString(file).replace(old, now));
    }

    private void select(String title) {
        TabPane tabs = (TabPane) node(".clusters");
        driver.robot()
                .interact(() -> tabs.getSelectionModel()
                        .select(tabs.getTabs()
                                .filtered(tab -> title.equals(tab.getText()))
                                .getFirst()));
        driver.requireLive(ApiVersion.V3);
    }

    private void append(String text) {
        focusKey("/limit");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(text);
    }

    private Object editorText() {
        Node page = driver.workspace();
        return FxExtension.onFx(() -> page.lookup("#value").queryAccessibleAttribute(AccessibleAttribute.TEXT));
    }

    private Set<TreePath> drafts() {
        return FxExtension.onFx(driver.workspace().cluster().editor()::draftKeys);
    }

    private List<TreePath> bookmarks() {
        return FxExtension.onFx(driver.workspace().cluster().bookmarks().pathsProperty()::get);
    }
}
