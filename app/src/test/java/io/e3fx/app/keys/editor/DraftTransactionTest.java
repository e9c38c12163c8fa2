package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.editor.DraftTransaction.Obstacle;
import io.e3fx.app.keys.editor.DraftTransaction.Result;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DraftTransactionTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final EditorViewModel editor =
            new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());

    @Test
    void writesNothingIfOneKeyHasChangedUnseen() {
        draft("/a");
        draft("/b");
        keys.put("/b", "theirs");

        assertNothingSaved(new Result.Blocked(TreePath.of("/b"), Obstacle.CHANGED));

        editor.revert();
        assertThat(saveAll()).isInstanceOf(Result.Saved.class);
        assertThat(keys.value("/a")).contains("new");
    }

    @Test
    void doesNotRecreateADeletedKey() {
        draft("/a");
        draft("/b");
        keys.delete("/a");

        assertNothingSaved(new Result.Blocked(TreePath.of("/a"), Obstacle.REMOVED));
    }

    @Test
    void checksTheValueUnderARestoredDraft() {
        draft("/a");
        long revision = keys.put("/b", "of this history").revision();
        editor.restore(List.of(
                new Draft(KeyNodes.key("/b", "of another history", revision), Bytes.of("new"), Optional.empty())));

        assertNothingSaved(new Result.Blocked(TreePath.of("/b"), Obstacle.CHANGED));
    }

    @Test
    void rejectsAHiddenDraftThatItsCharsetCannotHold() {
        draft("/a");
        editor.setSavingBlocked(true);
        draft("/b");
        editor.setSavingBlocked(false);

        assertNothingSaved(new Result.Blocked(TreePath.of("/a"), Obstacle.INVALID));
    }

    @Test
    void neverSplitsMoreDraftsThanATransactionHolds() {
        draft("/a");
        editor.restore(IntStream.range(0, 128)
                .mapToObj(i -> new Draft((KeyRow) keys.put("/k" + i, "old").node(), Bytes.of("new"), Optional.empty()))
                .toList());
        assertNothingSaved(new Result.TooLarge());

        editor.revert();
        long revision = keys.cluster().revision();
        assertThat(saveAll()).isEqualTo(new Result.Saved(revision + 1));
        assertThat(editor.draftKeys()).isEmpty();
    }

    @Test
    void resolvesALostResponse() {
        draft("/a");
        draft("/b");
        long revision = keys.cluster().revision();
        keys.traffic().dropNextResponse(SentRequest::isWrite);

        assertThat(saveAll()).isEqualTo(new Result.Saved(revision + 1));
        assertThat(editor.draftKeys()).isEmpty();
    }

    @Test
    void keepsTheDraftsWhileTheOutcomeIsUnknown() {
        draft("/a");
        draft("/b");
        keys.traffic().dropNextResponse(SentRequest::isWrite, keys.member()::kill);

        assertThat(saveAll()).isEqualTo(new Result.Unknown());
        assertThat(editor.draftKeys()).hasSize(2).allMatch(this::isEditable);
    }

    private void draft(String key) {
        keys.put(key, "old");
        editor.select(Optional.of(TreePath.of(key)));
        editor.edit();
        editor.type(Bytes.of("new"));
    }

    private Result saveAll() {
        return kit.clock().call(() -> {
            List<Result> results = new ArrayList<>();
            new DraftTransaction(editor, background).send(keys, results::add);
            return results.getFirst();
        });
    }

    private void assertNothingSaved(Result expected) {
        long revision = keys.cluster().revision();
        Map<TreePath, Draft> drafts = editor.draftsProperty().get();
        assertThat(saveAll()).isEqualTo(expected);
        assertThat(keys.cluster().revision()).isEqualTo(revision);
        assertThat(editor.draftsProperty().get()).isEqualTo(drafts);
        assertThat(editor.draftKeys()).allMatch(this::isEditable);
    }

    private boolean isEditable(TreePath key) {
        return editor.edited(key).state() instanceof EditState.Editing;
    }
}
