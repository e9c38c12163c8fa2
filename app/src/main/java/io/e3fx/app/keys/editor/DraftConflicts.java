package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.util.Subscription;

/** Tells which drafts have a key that has changed since they were begun. Confined to the FX thread. */
public record DraftConflicts(EditorViewModel editor, KeyAccess access, Background background) {

    /** The mark of a draft in a list; empty if its key is not known to have changed. */
    public String mark(TreePath key, Texts texts) {
        if (!(editor.edited(key).state() instanceof EditState.Editing editing)) {
            return "";
        }
        return switch (editing.theirs()) {
            case EditState.Theirs.Same _ -> "";
            case EditState.Theirs.Changed _ -> texts.get("drafts.changed");
            case EditState.Theirs.Removed _ -> texts.get("drafts.removed");
        };
    }

    /** Runs {@code changed} whenever a mark may have changed. */
    public Subscription subscribe(Runnable changed) {
        // The drafts stay equal when only their keys change, so this needs each invalidation.
        var _ = editor.draftsProperty().get();
        return editor.draftsProperty().subscribe(() -> {
            var _ = editor.draftsProperty().get();
            changed.run();
        });
    }

    /** Reads the keys, because no watch has reported what happened before a draft was restored, or during an outage. */
    public void refresh() {
        List<Draft> drafts = List.copyOf(editor.draftsProperty().get().values());
        if (drafts.isEmpty()) {
            return;
        }
        List<Key> keys = drafts.stream().map(draft -> draft.key().key()).toList();
        var _ = background.request(
                () -> access.readAll(keys),
                entries -> {
                    Map<Key, Stored> current = new HashMap<>();
                    entries.forEach(entry -> current.put(entry.key(), entry));
                    drafts.forEach(draft -> check(
                            draft, Optional.ofNullable(current.get(draft.key().key()))));
                },
                ShownErrors::logCause);
    }

    /** A key that was omitted may be unreadable instead of missing, which only its own read tells. */
    private void check(Draft draft, Optional<Stored> current) {
        boolean isIdle = editor.edited(draft.key()).state() instanceof EditState.Editing;
        if (isIdle && DraftSaver.mismatch(draft.base(), current).isPresent()) {
            editor.readUnderDraft(draft.key(), () -> {});
        }
    }
}
