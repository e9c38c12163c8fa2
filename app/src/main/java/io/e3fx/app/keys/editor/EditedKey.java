package io.e3fx.app.keys.editor;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.UnfinishedMerge;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import java.util.Optional;

/**
 * What the editor holds for one key of the live cluster.
 *
 * @param merge the draft's unfinished merge
 * @param isMerged whether the draft comes from a merge that the user has reviewed
 * @param isRestored whether the draft was loaded from disk or taken from another page. The cluster may since have been
 *     restored from a snapshot, so a save checks the value on the server as well as its mod revision
 */
record EditedKey(EditState state, Optional<UnfinishedMerge> merge, boolean isMerged, boolean isRestored) {

    EditedKey {
        if (!isDraft(state)) {
            merge = Optional.empty();
            isMerged = false;
        }
    }

    EditedKey(EditState state) {
        this(state, Optional.empty(), false, false);
    }

    static EditedKey restored(Draft draft) {
        EditState state = new EditState.Editing(
                draft.base(), draft.text(), new EditState.Theirs.Same(), new EditState.Note.None());
        return new EditedKey(state, draft.merge(), false, true);
    }

    private static boolean isDraft(EditState state) {
        return state instanceof EditState.Editing editing
                ? editing.isChanged()
                : state.typed().isPresent();
    }

    Optional<Draft> draft() {
        if (!isDraft(state)) {
            return Optional.empty();
        }
        return Optional.of(new Draft(state.edited().orElseThrow(), state.typed().orElseThrow(), merge));
    }

    EditedKey next(Input input) {
        if (isRestored && input instanceof Input.Read(KeyNode node)) {
            return withState(state.next(new Input.Reread(node)));
        }
        EditState next = state.next(input);
        if (input instanceof Input.Written(WriteOutcome.Applied _, var _)) {
            return new EditedKey(next, merge, false, false);
        }
        boolean staysMerged = isMerged && !(input instanceof Input.Overwrite);
        return new EditedKey(next, merge, staysMerged || input instanceof Input.Merged, isRestored);
    }

    EditedKey withState(EditState next) {
        return new EditedKey(next, merge, isMerged, isRestored);
    }

    EditedKey withMerge(Optional<UnfinishedMerge> next) {
        return new EditedKey(state, next, isMerged, isRestored);
    }
}
