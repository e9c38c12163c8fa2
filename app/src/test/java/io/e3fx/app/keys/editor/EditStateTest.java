package io.e3fx.app.keys.editor;

import static io.e3fx.app.keys.tree.KeyNodes.directory;
import static io.e3fx.app.keys.tree.KeyNodes.expiring;
import static io.e3fx.app.keys.tree.KeyNodes.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.editor.EditState.Editing;
import io.e3fx.app.keys.editor.EditState.Input;
import io.e3fx.app.keys.editor.EditState.Note;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.keys.editor.EditState.Theirs.Removal;
import io.e3fx.app.keys.editor.EditState.ViewNote;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdError;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EditStateTest {

    private static final Optional<ValueWarning> NO_WARNING = Optional.empty();
    private static final KeyRow BASE = key("/k", "old", 5);
    private static final KeyRow NEWER = key("/k", "theirs", 8);
    private static final Theirs SAME = new Theirs.Same();
    private static final Note NONE = new Note.None();
    private static final EtcdException PROBLEM = new ClientException(Reason.UNREACHABLE, "nobody");
    private static final Input LEASED_CONFLICT = conflict(new KeyRow(
            NEWER.path(),
            new KeyEntry(NEWER.path().key(), NEWER.value(), Optional.empty(), Optional.empty(), 7, 1, 42, 2)));
    private static final Input NO_RESPONSE =
            new Input.Written(new WriteOutcome.Unknown(new ClientException(Reason.OUTCOME_UNKNOWN, "lost")));

    private final EditState viewing = EditState.initial()
            .next(new Input.Selected(Optional.of(TreePath.of("/k"))))
            .next(new Input.Read(BASE));
    private final EditState typed = viewing.next(new Input.Begin()).next(new Input.Typed(Bytes.of("mine")));
    private final EditState saving = typed.next(new Input.Save(NO_WARNING));

    @Test
    void hidesValueIfReadIsDeniedButNotIfClusterIsUnreachable() {
        EditState viewing = new EditState.Viewing(BASE);
        EtcdException denied = new RejectedException(EtcdError.of(Reason.PERMISSION_DENIED, 401, "permission denied"));
        assertThat(viewing.next(new Input.NotRead(BASE.path(), denied)))
                .isEqualTo(new EditState.Unreadable(BASE.path(), denied));
        assertThat(viewing.next(new Input.NotRead(BASE.path(), new ClientException(Reason.UNREACHABLE, ""))))
                .isEqualTo(viewing);
    }

    @Test
    void loadsAndShowsSelectedKey() {
        assertThat(viewing).isEqualTo(new EditState.Viewing(BASE));
    }

    @Test
    void showsNewTtlOfV2DirectoryWhoseIndexIsUnchanged() {
        KeyNode expiring = new DirectoryNode(TreePath.of("/k"), Optional.of(Instant.MAX), Optional.empty(), 5, 5);
        assertThat(new EditState.Viewing(directory("/k", 5)).next(new Input.ServerChanged(expiring)))
                .isEqualTo(new EditState.Viewing(expiring));
    }

    @Test
    void ignoresResponseForAnotherKey() {
        assertThat(viewing.next(new Input.Read(key("/other", "x", 9)))).isEqualTo(viewing);
        assertThat(viewing.next(new Input.NotFound(TreePath.of("/other")))).isEqualTo(viewing);
    }

    @Test
    void ignoresTypingBeforeEditingBegins() {
        assertThat(viewing.next(new Input.Typed(Bytes.of("x")))).isEqualTo(viewing);
    }

    @Test
    void doesNotEditDirectory() {
        EditState shown = new EditState.Viewing(directory("/k", 5));
        assertThat(shown.next(new Input.Begin())).isEqualTo(shown);
    }

    @Test
    void revertShowsDirectoryThatReplacedKeyEvenAfterAMerge() {
        KeyNode directory = directory("/k", 8);
        EditState kept =
                typed.next(new Input.ServerChanged(directory)).next(new Input.Merged(Bytes.of("mine"), directory));

        assertThat(kept.typed()).contains(Bytes.of("mine"));
        assertThat(kept.next(new Input.Revert())).isEqualTo(new EditState.Viewing(directory));
        assertThat(kept.next(new Input.Reread(directory)).next(new Input.Revert()))
                .isEqualTo(new EditState.Viewing(directory));
    }

    @Test
    void doesNotSaveUnchangedDraft() {
        EditState unchanged = viewing.next(new Input.Begin());
        assertThat(unchanged.next(new Input.Save(NO_WARNING))).isEqualTo(unchanged);
    }

    @Test
    void showsSavedValue() {
        KeyRow saved = key("/k", "mine", 6);
        assertThat(saving.next(applied(saved))).isEqualTo(new EditState.Viewing(saved));
    }

    @Test
    void saveResponseDoesNotReplaceNewerValueFromWatch() {
        EditState overtaken = saving.next(new Input.ServerChanged(NEWER));
        assertThat(overtaken.next(applied(key("/k", "mine", 6)))).isEqualTo(new EditState.Viewing(NEWER));
    }

    @Test
    void conflictShowsServerValueAndKeepsDraft() {
        EditState comparing = saving.next(LEASED_CONFLICT);
        assertThat(comparing).isEqualTo(new EditState.Comparing(BASE, Bytes.of("mine")));
        assertThat(comparing.next(new Input.Read(NEWER)))
                .isEqualTo(new Editing(BASE, Bytes.of("mine"), new Theirs.Changed(NEWER), new Note.Conflict()));
    }

    @Test
    void conflictWithRemovalKeepsDraft() {
        assertThat(saving.next(LEASED_CONFLICT).next(new Input.NotFound(TreePath.of("/k"))))
                .isEqualTo(new Editing(
                        BASE, Bytes.of("mine"), new Theirs.Removed(0, Removal.UNKNOWN), new Note.Conflict()));
    }

    @Test
    void rereadsAfterConflictIfKeyWasDeletedDuringSave() {
        EditState deleted = saving.next(new Input.ServerRemoved(TreePath.of("/k"), 9, Removal.DELETED));

        assertThat(deleted.next(conflict(key("/k", "mine", 8))))
                .isEqualTo(new EditState.Comparing(BASE, Bytes.of("mine")));
    }

    @Test
    void overwriteSavesOnTheSeenRevision() {
        EditState conflict = saving.next(LEASED_CONFLICT).next(new Input.Read(NEWER));
        assertThat(conflict.next(new Input.Overwrite(NEWER, NO_WARNING)))
                .isEqualTo(new EditState.Saving(NEWER, Bytes.of("mine"), SAME));
    }

    @Test
    void choosingTakeTheirsShowsServerValue() {
        EditState conflict = saving.next(LEASED_CONFLICT).next(new Input.Read(NEWER));
        assertThat(conflict.next(new Input.Revert())).isEqualTo(new EditState.Viewing(NEWER));
    }

    @Test
    void detectsAppliedSaveAfterLostResponse() {
        KeyRow done = key("/k", "mine", 6);
        EditState resolving = saving.next(NO_RESPONSE);
        assertThat(resolving.next(new Input.Read(done)))
                .isEqualTo(new EditState.Viewing(done, ViewNote.SAVE_CONFIRMED));
    }

    @Test
    void reportsUnknownOutcomeIfRereadDoesNotConfirmSave() {
        EditState resolving = saving.next(NO_RESPONSE);
        assertThat(resolving.next(new Input.Read(BASE)))
                .isEqualTo(new Editing(BASE, Bytes.of("mine"), SAME, new Note.Unknown("lost")));
        assertThat(resolving.next(new Input.NotRead(TreePath.of("/k"), PROBLEM)))
                .isEqualTo(new Editing(BASE, Bytes.of("mine"), SAME, new Note.Unknown("lost")));
    }

    @Test
    void failedSaveKeepsDraft() {
        assertThat(saving.next(new Input.Written(new WriteOutcome.Rejected(PROBLEM))))
                .isEqualTo(new Editing(BASE, Bytes.of("mine"), SAME, new Note.Failed(PROBLEM)));
    }

    @Test
    void concurrentChangeKeepsDraft() {
        EditState changed = typed.next(new Input.ServerChanged(NEWER));
        assertThat(changed).isEqualTo(new Editing(BASE, Bytes.of("mine"), new Theirs.Changed(NEWER), NONE));
        assertThat(changed.next(new Input.Typed(Bytes.of("mine 2"))).typed()).contains(Bytes.of("mine 2"));
    }

    @Test
    void staleReadFromLaggingMemberCausesNoConflict() {
        assertThat(typed.next(new Input.Read(key("/k", "older", 4)))).isEqualTo(typed);
        assertThat(typed.next(new Input.Read(key("/k", "old", 4)))).isEqualTo(typed);
    }

    @Test
    void concurrentRemovalKeepsDraft() {
        EditState removed = typed.next(new Input.ServerRemoved(TreePath.of("/k"), 9, Removal.DELETED));
        assertThat(removed)
                .isEqualTo(new Editing(BASE, Bytes.of("mine"), new Theirs.Removed(9, Removal.DELETED), NONE));
        assertThat(removed.next(new Input.Save(NO_WARNING))).isEqualTo(removed);
        assertThat(removed.next(new Input.Revert()))
                .isEqualTo(new EditState.Gone(TreePath.of("/k"), Removal.DELETED, 9));
    }

    @Test
    void showsNewestValueWhileViewing() {
        assertThat(viewing.next(new Input.ServerChanged(NEWER))).isEqualTo(new EditState.Viewing(NEWER));
        assertThat(viewing.next(new Input.ServerChanged(key("/k", "older", 4)))).isEqualTo(viewing);
        assertThat(viewing.next(new Input.ServerRemoved(TreePath.of("/k"), 9, Removal.DELETED)))
                .isEqualTo(new EditState.Gone(TreePath.of("/k"), Removal.DELETED, 9));
    }

    @Test
    void warnsBeforeSavingReplacementCharacters() {
        EditState lossy = viewing.next(new Input.Begin()).next(new Input.Typed(Bytes.of("a\uFFFD\uFFFD")));
        assertThat(lossy.next(new Input.SaveAnyway())).isEqualTo(lossy);
        EditState warned = lossy.next(new Input.Save(warning(BASE, "a\uFFFD\uFFFD")));
        assertThat(warned)
                .isEqualTo(new Editing(
                        BASE, Bytes.of("a\uFFFD\uFFFD"), SAME, new Note.Warned(new ValueWarning.LostBytes(2))));
        assertThat(warned.next(new Input.Save(warning(BASE, "a\uFFFD\uFFFD")))).isEqualTo(warned);
        assertThat(warned.next(new Input.SaveAnyway()))
                .isEqualTo(new EditState.Saving(BASE, Bytes.of("a\uFFFD\uFFFD"), SAME));
    }

    @Test
    void warnsBeforeSavingInvalidJson() {
        KeyRow json = key("/k", "{\"a\": 1}", 5);
        EditState warned = new EditState.Viewing(json)
                .next(new Input.Begin())
                .next(new Input.Typed(Bytes.of("{\"a\": 1")))
                .next(new Input.Save(warning(json, "{\"a\": 1")));
        assertThat(warned)
                .isInstanceOfSatisfying(
                        Editing.class, editing -> assertThat(editing.note()).isInstanceOf(Note.Warned.class));
        assertThat(warned.next(new Input.SaveAnyway()))
                .isEqualTo(new EditState.Saving(json, Bytes.of("{\"a\": 1"), SAME));
        assertThat(warned.next(new Input.Typed(Bytes.of("{\"a\": 2}"))).next(new Input.Save(NO_WARNING)))
                .isEqualTo(new EditState.Saving(json, Bytes.of("{\"a\": 2}"), SAME));
    }

    @Test
    void typingClearsWarning() {
        EditState warned = viewing.next(new Input.Begin())
                .next(new Input.Typed(Bytes.of("\uFFFD")))
                .next(new Input.Save(warning(BASE, "\uFFFD")));
        assertThat(warned.next(new Input.Typed(Bytes.of("\uFFFD2"))))
                .isEqualTo(new Editing(BASE, Bytes.of("\uFFFD2"), SAME, NONE));
        assertThat(warned.next(new Input.Typed(Bytes.of("mine"))).next(new Input.Save(NO_WARNING)))
                .isEqualTo(saving);
    }

    @Test
    void warnsBeforeRecreatingKeyIfValueHasReplacementCharacters() {
        EditState removed = viewing.next(new Input.Begin())
                .next(new Input.Typed(Bytes.of("\uFFFD")))
                .next(new Input.ServerRemoved(TreePath.of("/k"), 9, Removal.DELETED));
        EditState warned = removed.next(new Input.Recreate(warning(BASE, "\uFFFD")));
        assertThat(warned)
                .isEqualTo(new Editing(
                        BASE,
                        Bytes.of("\uFFFD"),
                        new Theirs.Removed(9, Removal.DELETED),
                        new Note.Warned(new ValueWarning.LostBytes(1))));
        assertThat(warned.next(new Input.SaveAnyway())).isEqualTo(new EditState.Saving(BASE, Bytes.of("\uFFFD"), SAME));
    }

    @Test
    void showsRecreatedKey() {
        assertThat(new EditState.Gone(TreePath.of("/k"), Removal.UNKNOWN, 0).next(new Input.ServerChanged(NEWER)))
                .isEqualTo(new EditState.Viewing(NEWER));
    }

    @Test
    void ttlOnlyChangeIsNotAConflict() {
        KeyRow renewed = expiring("/k", "old", 8, Instant.EPOCH);
        assertThat(typed.next(new Input.ServerChanged(renewed)))
                .isEqualTo(new Editing(renewed, Bytes.of("mine"), SAME, NONE));
        assertThat(typed.next(new Input.Read(renewed))).isEqualTo(new Editing(renewed, Bytes.of("mine"), SAME, NONE));
    }

    @Test
    void saveCanBeRetriedAfterConcurrentTtlRenewal() {
        KeyRow renewed = key("/k", "old", 8);
        EditState rejected = saving.next(LEASED_CONFLICT).next(new Input.Read(renewed));
        assertThat(rejected).isEqualTo(new Editing(renewed, Bytes.of("mine"), SAME, new Note.Renewed()));
        assertThat(rejected.next(new Input.Save(NO_WARNING)))
                .isEqualTo(new EditState.Saving(renewed, Bytes.of("mine"), SAME));
    }

    @Test
    void conflictClearsWhenServerValueIsReverted() {
        KeyRow back = key("/k", "old", 9);
        EditState conflict = saving.next(LEASED_CONFLICT).next(new Input.Read(NEWER));
        assertThat(conflict.next(new Input.ServerChanged(back)))
                .isEqualTo(new Editing(back, Bytes.of("mine"), SAME, new Note.Renewed()));
    }

    @Test
    void skipsSaveIfServerHasSameValue() {
        KeyRow same = key("/k", "mine", 8);
        EditState shown = new EditState.Viewing(same, ViewNote.UP_TO_DATE);
        assertThat(typed.next(new Input.ServerChanged(same)).next(new Input.Save(NO_WARNING)))
                .isEqualTo(shown);
        assertThat(saving.next(LEASED_CONFLICT).next(new Input.Read(same))).isEqualTo(shown);
    }

    @Test
    void mergeRebasesDraftOnServerVersion() {
        EditState conflict = saving.next(LEASED_CONFLICT).next(new Input.Read(NEWER));
        EditState merged = conflict.next(new Input.Merged(Bytes.of("both"), NEWER));
        assertThat(merged).isEqualTo(new Editing(NEWER, Bytes.of("both"), SAME, NONE));
        assertThat(merged.next(new Input.Save(NO_WARNING)))
                .isEqualTo(new EditState.Saving(NEWER, Bytes.of("both"), SAME));
    }

    @Test
    void secondServerChangeDuringMergeCausesNewConflict() {
        KeyRow newest = key("/k", "newest", 9);
        EditState conflict = typed.next(new Input.ServerChanged(NEWER));
        assertThat(conflict.next(new Input.ServerChanged(newest)).next(new Input.Merged(Bytes.of("both"), NEWER)))
                .isEqualTo(new Editing(NEWER, Bytes.of("both"), new Theirs.Changed(newest), NONE));
        KeyRow back = key("/k", "old", 9);
        assertThat(conflict.next(new Input.ServerChanged(back)).next(new Input.Merged(Bytes.of("both"), NEWER)))
                .isEqualTo(new Editing(NEWER, Bytes.of("both"), new Theirs.Changed(back), NONE));
        assertThat(conflict.next(new Input.ServerRemoved(TreePath.of("/k"), 9, Removal.DELETED))
                        .next(new Input.Merged(Bytes.of("both"), NEWER)))
                .isEqualTo(new Editing(NEWER, Bytes.of("both"), new Theirs.Removed(9, Removal.DELETED), NONE));
    }

    @Test
    void doesNotRereadKeyWithoutLeaseAfterConflict() {
        EditState comparing = saving.next(LEASED_CONFLICT);
        for (KeyRow current : List.of(NEWER, key("/k", "old", 8), key("/k", "mine", 8))) {
            assertThat(saving.next(conflict(current))).isEqualTo(comparing.next(new Input.Read(current)));
        }
        assertThat(saving.next(
                        new Input.Written(new WriteOutcome.Conflict(BASE.path().key(), Optional.empty()))))
                .isEqualTo(comparing.next(new Input.NotFound(BASE.path())));
    }

    @Test
    void rereadsKeyIfConflictResponseIsOlderThanLastWatchEvent() {
        assertThat(saving.next(new Input.ServerChanged(key("/k", "newest", 9))).next(conflict(NEWER)))
                .isInstanceOf(EditState.Comparing.class);
    }

    private static Input applied(KeyRow node) {
        return new Input.Written(
                new WriteOutcome.Applied(Event.put(node, Optional.empty()).toWriteEvent()));
    }

    private static Input conflict(KeyRow current) {
        return new Input.Written(new WriteOutcome.Conflict(current.path().key(), Optional.of(current.stored())));
    }

    private static Optional<ValueWarning> warning(KeyRow base, String draft) {
        return new DraftSyntax(UTF_8, Optional.empty()).warning(base, Bytes.of(draft));
    }
}
