package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.EditorPages.Page;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import io.e3fx.app.ui.diff.MergeViewModel;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EditorPagesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final LiveReads live = new LiveReads(keys, background);
    private final EditorViewModel editor = new EditorViewModel(live, kit.clock(), _ -> Optional.empty());
    private final EditorPages pages = new EditorPages(editor, background);

    @Test
    void restoresComparisonWhenKeyIsReselectedAndClosesItOnSave() {
        edit("/k", "mine");
        pages.toggleDraftChange();
        keys.put("/other", "x");
        editor.select(Optional.of(TreePath.of("/other")));
        assertThat(page()).isInstanceOf(Page.Value.class);
        editor.select(Optional.of(TreePath.of("/k")));
        assertThat(page()).isInstanceOf(Page.DraftChange.class);
        editor.save();
        assertThat(page()).isInstanceOf(Page.Value.class);
        editor.edit();
        assertThat(page()).isInstanceOf(Page.Value.class);
    }

    @Test
    void showsServerDiffOnlyDuringConflict() {
        edit("/k", "mine");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs"))));
        pages.showTheirChange();
        assertThat(page()).isInstanceOf(Page.TheirChange.class);
        editor.overwrite();
        assertThat(page()).isInstanceOf(Page.Value.class);
    }

    @Test
    void savingMergedValueOverwritesServerValue() {
        edit("/k", "a\nb\nmine\n", "a\nb\nc\n");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs\nb\nc\n"))));
        pages.merge();
        assertThat(merge().stateProperty().get())
                .isInstanceOfSatisfying(
                        MergeViewModel.State.Ready.class,
                        ready -> pages.useMerged(ready.text().text()));
        assertThat(page()).isInstanceOf(Page.Value.class);
        editor.save();
        assertThat(keys.value("/k")).contains("theirs\nb\nmine\n");
    }

    @Test
    void resumesMergeWhenItsKeyIsSelectedAgain() {
        edit("/k", "mine\n", "base\n");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs\n"))));
        pages.merge();
        merge().resolve(Resolution.BOTH);
        MergeViewModel before = merge();
        keys.put("/other", "x");
        editor.select(Optional.of(TreePath.of("/other")));
        editor.select(Optional.of(TreePath.of("/k")));
        assertThat(merge()).isSameAs(before);
    }

    @Test
    void resumesMergeAfterRestart() {
        edit("/k", "1 mine\nb\nc\nd\n2 mine\n", "1\nb\nc\nd\n2\n");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "1 theirs\nb\nc\nd\n2 theirs\n"))));
        pages.merge();
        assertThat(storedDraft().merge()).as("no manual action").isEmpty();
        merge().resolve(Resolution.BOTH);
        merge().type("by hand\n" + text());
        String before = text();
        EditorViewModel next = new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        try (EditorPages nextPages = new EditorPages(next, background)) {
            next.restore(List.of(storedDraft()));
            next.select(Optional.of(TreePath.of("/k")));
            Page.Merging back = (Page.Merging) nextPages.pageProperty().get();
            MergeViewModel.State.Ready ready =
                    (MergeViewModel.State.Ready) back.merge().stateProperty().get();
            assertThat(ready.text().text()).isEqualTo(before);
            assertThat(ready.text().unresolvedCount()).isEqualTo(1);
            assertThat(next.draftsProperty().get())
                    .isEqualTo(editor.draftsProperty().get());
            back.merge().resolve(Resolution.THEIRS);
            nextPages.useMerged(
                    ((MergeViewModel.State.Ready) back.merge().stateProperty().get())
                            .text()
                            .text());
            assertThat(next.draftsProperty().get().get(TreePath.of("/k")).merge())
                    .isEmpty();
            next.save();
        }
        assertThat(keys.value("/k")).contains("by hand\n1 mine\n1 theirs\nb\nc\nd\n2 theirs\n");
    }

    @Test
    void discardsCancelledMerge() {
        edit("/k", "mine\n", "base\n");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs\n"))));
        pages.merge();
        merge().resolve(Resolution.BOTH);
        assertThat(storedDraft().merge()).isPresent();
        pages.showValue();
        assertThat(storedDraft().merge()).isEmpty();
    }

    @Test
    void closingEditorKeepsUnfinishedMergeInDraft() {
        edit("/k", "mine\n", "base\n");
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs\n"))));
        pages.merge();
        merge().resolve(Resolution.BOTH);
        pages.close();
        assertThat(storedDraft().merge()).isPresent();
    }

    @Test
    void doesNotMergeWithoutConflict() {
        edit("/k", "mine");
        pages.merge();
        assertThat(page()).isInstanceOf(Page.Value.class);
    }

    private void edit(String key, String draft) {
        edit(key, draft, "old");
    }

    private void edit(String key, String draft, String base) {
        keys.put(key, base);
        editor.select(Optional.of(TreePath.of(key)));
        editor.edit();
        editor.type(Bytes.of(draft));
    }

    private Draft storedDraft() {
        return editor.draftsProperty().get().get(TreePath.of("/k"));
    }

    private String text() {
        return ((MergeViewModel.State.Ready) merge().stateProperty().get())
                .text()
                .text();
    }

    private Page page() {
        return pages.pageProperty().get();
    }

    private MergeViewModel merge() {
        return ((Page.Merging) page()).merge();
    }
}
