package io.e3fx.app.keys.tabs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tabs.KeyTabs.Tab;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TabsSyncTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys access = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final KeyTreeViewModel keys =
            new KeyTreeViewModel(TreePath.ROOT, Optional.empty(), new LiveReads(access, background), Object::toString);
    private final EditorViewModel editor =
            new EditorViewModel(new LiveReads(access, background), kit.clock(), keys::knownDirectory);
    private final KeyTabsViewModel tabs = new KeyTabsViewModel(editor::draftKeys);

    @BeforeEach
    void follow() {
        access.put("/a/one", "1");
        access.put("/b/two", "2");
        new TabsSync(keys, tabs, editor).follow();
        keys.open(TreePath.ROOT);
    }

    @Test
    void treeSelectionReplacesPreviewTab() {
        keys.select(Optional.of(TreePath.of("/a/one")));
        keys.select(Optional.of(TreePath.of("/b/two")));
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/b/two")));
        assertThat(editor.stateProperty().get().path()).contains(TreePath.of("/b/two"));
    }

    @Test
    void showingTabRevealsKeyInTree() {
        tabs.open(TreePath.of("/a/one"));
        tabs.open(TreePath.of("/b/two"));
        tabs.show(TreePath.of("/a/one"));
        assertThat(keys.selectedProperty().get()).contains(TreePath.of("/a/one"));
        assertThat(keys.isOpen(TreePath.of("/a"))).isTrue();
        assertThat(editor.stateProperty().get().shown().flatMap(node -> node.value()))
                .contains(Bytes.of("1"));
    }

    @Test
    void closingLastTabClearsSelection() {
        keys.select(Optional.of(TreePath.of("/a/one")));
        tabs.close(_ -> true);
        assertThat(keys.selectedProperty().get()).isEmpty();
        assertThat(editor.stateProperty().get().path()).isEmpty();
        keys.select(Optional.of(TreePath.of("/a/one")));
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/a/one")));
    }

    @Test
    void editingPinsTab() {
        keys.select(Optional.of(TreePath.of("/a/one")));
        editor.edit();
        keys.select(Optional.of(TreePath.of("/b/two")));
        assertThat(tabs.paths()).isEqualTo(List.of(TreePath.of("/a/one"), TreePath.of("/b/two")));
    }

    @Test
    void reopeningClosedTabRestoresDraftAndPinsTab() {
        keys.select(Optional.of(TreePath.of("/a/one")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        tabs.close(TreePath.of("/a/one")::equals);
        assertThat(editor.draftKeys()).containsExactly(TreePath.of("/a/one"));
        keys.select(Optional.of(TreePath.of("/a/one")));
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
        assertThat(tabs.tabsProperty().get().tab(TreePath.of("/a/one")).filter(Tab::isPinned))
                .isPresent();
    }
}
