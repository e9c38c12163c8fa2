package io.e3fx.app.keys.tabs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoredTabsTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys access = new KitKeys(kit, ApiVersion.V3);
    private final KeyTabsViewModel tabs = new KeyTabsViewModel(Set::of);
    private final RestoredTabs restored =
            new RestoredTabs(tabs, access, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));
    private OpenTabs remembered = OpenTabs.none();

    @BeforeEach
    void fill() {
        access.put("/a", "1");
        access.put("/d/one", "1");
        access.put("/d/two", "2");
        tabs.show(TreePath.ROOT);
    }

    @Test
    void restoresTabsOfExistingKeys() {
        open(List.of("/a", "/gone", "/d"), "/d");
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/a"), TreePath.of("/d")));
        assertThat(tabs.tabsProperty().get().shown()).contains(TreePath.of("/d"));
        assertThat(remembered)
                .isEqualTo(new OpenTabs(List.of(TreePath.of("/a"), TreePath.of("/d")), Optional.of(TreePath.of("/d"))));
    }

    @Test
    void showsRootIfActiveKeyIsMissing() {
        open(List.of("/a", "/gone"), "/gone");
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/a"), TreePath.ROOT));
        assertThat(tabs.tabsProperty().get().shown()).contains(TreePath.ROOT);
    }

    @Test
    void restoringTabsKeepsTabThatUserAlreadySelected() {
        tabs.show(TreePath.of("/d/two"));
        open(List.of("/a", "/d/two"), "/a");
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/a"), TreePath.of("/d/two")));
        assertThat(tabs.tabsProperty().get().shown()).contains(TreePath.of("/d/two"));
    }

    @Test
    void storesOnlyPinnedTabsAndStopsStoringAfterClose() {
        open(List.of(), "");
        tabs.open(TreePath.of("/a"));
        tabs.show(TreePath.of("/d"));
        assertThat(remembered).isEqualTo(new OpenTabs(List.of(TreePath.of("/a")), Optional.empty()));
        restored.close();
        tabs.close(_ -> true);
        assertThat(remembered.paths()).containsExactly(TreePath.of("/a"));
    }

    private void open(List<String> paths, String shown) {
        restored.open(
                new OpenTabs(paths.stream().map(TreePath::of).toList(), Optional.of(TreePath.of(shown))),
                TreePath.ROOT,
                (_, now) -> remembered = now);
    }
}
