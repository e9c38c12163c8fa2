package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.search.Hit;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.ListView;
import javafx.scene.control.TabPane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two connections open different directories of one cluster, and store their state under one ID. */
class TwoTabsOfOneClusterTest extends EditorWindow {

    private static final List<String> TABS = List.of("shop", "billing");

    @BeforeEach
    void openBoth() throws Throwable {
        TABS.forEach(tab -> put(key(tab).toString(), "1"));
        String both = """
                [{"name": "shop", "addresses": "%1$s", "start": "/shop", "api": "V3"},
                 {"name": "billing", "addresses": "%1$s", "start": "/billing", "api": "V3"}]""".formatted(cluster.url());
        restart(() -> Files.writeString(
                home.resolve("settings.json"),
                "{\"version\": 2, \"connections\": %1$s, \"open\": %1$s}".formatted(both)));
        TABS.forEach(this::select);
    }

    @Test
    void bothKeepTheirMarks() throws Throwable {
        for (String tab : TABS) {
            select(tab);
            focusKey(key(tab).toString());
            run(SearchTool.BOOKMARK);
            read(model -> model.watched().toggle(key(tab)));
        }

        restart(() -> {});

        for (String tab : TABS) {
            select(tab);
            assertThat(bookmarks()).contains(key(tab));
            List<TreePath> watched =
                    read(model -> model.watched().pathsProperty().get());
            assertThat(watched).contains(key(tab));
        }
    }

    @Test
    void removedBookmarkDoesNotReturnThroughTheOtherTab() throws Throwable {
        read(model -> model.bookmarks().toggle(key("billing")));
        restart(() -> {});
        TABS.forEach(this::select);

        read(model -> model.bookmarks().toggle(key("billing")));
        select("shop");
        read(model -> model.bookmarks().toggle(key("shop")));
        restart(() -> {});

        select("billing");
        assertThat(bookmarks()).doesNotContain(key("billing"));
    }

    @Test
    void tabListsOnlyTheBookmarksInItsDirectory() {
        for (String tab : TABS) {
            select(tab);
            read(model -> model.bookmarks().toggle(key(tab)));
        }

        run(AppCommand.GO_TO);

        driver.expect("a bookmark", () -> !listedKeys().isEmpty());
        assertThat(listedKeys()).containsExactly(key("billing"));
    }

    @Test
    void bothKeepTheirOpenKeysAndDirectories() throws Throwable {
        for (String tab : TABS) {
            select(tab);
            focusKey(key(tab).toString());
            driver.robot().interact(() -> driver.workspace().cluster().tabs().pin(key(tab)));
        }

        restart(() -> {});

        for (String tab : TABS) {
            select(tab);
            List<TreePath> open = read(model -> List.copyOf(model.tabs().paths()));
            assertThat(open).contains(key(tab)).allMatch(path -> path.isAtOrBelow(TreePath.of("/" + tab)));
            List<TreePath> expanded =
                    read(model -> model.keys().expandedProperty().getValue());
            assertThat(expanded).containsExactly(key(tab).parent());
        }
    }

    private static TreePath key(String tab) {
        return TreePath.of("/" + tab + "/db/timeout");
    }

    private List<TreePath> bookmarks() {
        return read(model -> model.bookmarks().pathsProperty().get());
    }

    private List<TreePath> listedKeys() {
        return FxExtension.onFx(() -> ((ListView<?>) node("#search-results"))
                .getItems().stream().map(hit -> ((Hit) hit).key()).toList());
    }

    private <T> T read(Function<ClusterViewModel, T> value) {
        ClusterViewModel model = driver.workspace().cluster();
        return FxExtension.onFx(() -> value.apply(model));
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
}
