package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditorViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final LiveReads live =
            new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));
    private final EditorViewModel editor = new EditorViewModel(live, kit.clock(), _ -> Optional.empty());

    @ParameterizedTest
    @EnumSource
    void saveReplacesValue(ApiVersion api) {
        keys.use(api);
        keys.put("/k", "old");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("new"));
        editor.save();
        assertThat(keys.value("/k")).contains("new");
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Viewing.class);
    }

    @Test
    void savesRestoredDraftOfKeyThatIsAlsoADirectory() {
        KeyRow base = (KeyRow) keys.put("/k", "old").node();
        keys.put("/k/below", "v");
        editor.restore(List.of(new Draft(base, Bytes.of("new"), Optional.empty())));
        editor.select(Optional.of(base.path()));
        editor.save();
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Viewing.class);
        assertThat(editor.stateProperty().get().shown().flatMap(KeyNode::value)).contains(Bytes.of("new"));
    }

    /** A search selects the key under its other path as soon as it gains a key below it, also while the user types. */
    @Test
    void typingContinuesInPlaceWhenKeyAlsoBecomesADirectory() {
        Queue<Runnable> work = new ArrayDeque<>();
        EditorViewModel slow = new EditorViewModel(
                new LiveReads(keys, new Background(work::add, new FxMailbox(kit.clock(), Runnable::run))),
                kit.clock(),
                _ -> Optional.empty());
        List<TreePath> cursorMoves = new ArrayList<>();
        slow.setPlaceKeeper((from, to) -> cursorMoves.addAll(List.of(from, to)));
        TreePath key = keys.put("/k", "old").node().path();
        slow.select(Optional.of(key));
        work.remove().run();
        slow.edit();
        slow.type(Bytes.of("mine"));
        keys.put("/k/below", "v");

        slow.select(Optional.of(key.asOwnKey()));

        assertThat(slow.stateProperty().get().typed()).contains(Bytes.of("mine"));
        assertThat(slow.draftKeys()).containsExactly(key.asOwnKey());
        assertThat(cursorMoves).containsExactly(key, key.asOwnKey());
    }

    @Test
    void selectingAlreadyKnownDirectorySendsNoRead() {
        KeyNode directory = KeyNodes.directory("/large", 3);
        EditorViewModel withKnownDirectory = new EditorViewModel(
                new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
                kit.clock(),
                key -> Optional.of(directory).filter(known -> known.path().equals(key)));
        withKnownDirectory.select(Optional.of(TreePath.of("/large")));
        assertThat(withKnownDirectory.stateProperty().get().shown()).contains(directory);
        withKnownDirectory.select(Optional.of(TreePath.of("/k")));
        assertThat(keys.takeReads()).containsExactly("/k");
    }

    @ParameterizedTest
    @EnumSource
    void doesNotOverwriteConcurrentChange(ApiVersion api) {
        keys.use(api);
        keys.put("/k", "old");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        keys.put("/k", "theirs");
        editor.save();
        assertThat(keys.value("/k")).contains("theirs");
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
        editor.overwrite();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void restoredDraftConflictsIfServerHasDifferentValueAtSameRevision() {
        editor.restore(List.of(draftOfAnotherHistory()));
        keys.put("/k", "theirs");
        editor.select(Optional.of(TreePath.of("/k")));

        editor.save();

        assertThat(keys.takeWrites()).isEmpty();
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
        editor.overwrite();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void revertShowsServerValueEvenIfRestoredDraftHasHigherRevision() {
        editor.restore(List.of(new Draft(KeyNodes.key("/k", "lost", 101), Bytes.of("mine"), Optional.empty())));
        KeyNode now = keys.put("/k", "from the snapshot").node();

        editor.select(Optional.of(TreePath.of("/k")));
        editor.revert();

        assertThat(editor.stateProperty().get()).isEqualTo(new EditState.Viewing(now));
    }

    private Draft draftOfAnotherHistory() {
        return new Draft(
                (KeyRow) new KitKeys(kit, ApiVersion.V3).put("/k", "lost").node(), Bytes.of("mine"), Optional.empty());
    }

    @ParameterizedTest
    @EnumSource
    void readsKeyAfterSaveWithUnknownOutcome(ApiVersion api) {
        keys.use(api);
        keys.put("/k", "old");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        keys.traffic()
                .beforeEach(SentRequest::isWrite, request -> request.member().disconnectClients());
        keys.takeReads();
        editor.save();
        assertThat(editor.stateProperty().get())
                .isInstanceOfSatisfying(
                        EditState.Editing.class,
                        editing -> assertThat(editing.note())
                                .isInstanceOfSatisfying(
                                        EditState.Note.Unknown.class,
                                        unknown -> assertThat(unknown.details())
                                                .contains(
                                                        keys.member().endpoint().authority())));
        assertThat(keys.takeReads()).containsExactly("/k");
        assertThat(keys.value("/k")).contains("old");
    }

    @Test
    void restoresDraftWhenKeyIsReselected() {
        keys.put("/k", "old");
        keys.put("/other", "x");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.select(Optional.of(TreePath.of("/other")));
        assertThat(editor.draftKeys()).isEqualTo(Set.of(TreePath.of("/k")));
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs"))));
        editor.select(Optional.of(TreePath.of("/k")));
        assertThat(editor.stateProperty().get()).isInstanceOfSatisfying(EditState.Editing.class, editing -> {
            assertThat(editing.draft()).isEqualTo(Bytes.of("mine"));
            assertThat(editing.theirs()).isInstanceOf(EditState.Theirs.Changed.class);
        });
    }

    @Test
    void warnsBeforeSavingV2ValueWithReplacementCharacter() {
        keys.use(ApiVersion.V2);
        keys.put("/k", "a\uFFFD");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("b\uFFFD"));
        editor.save();
        assertThat(keys.value("/k")).contains("a\uFFFD");
        assertThat(editor.draftKeys()).isEqualTo(Set.of(TreePath.of("/k")));
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("b\uFFFD");
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Viewing.class);
    }

    @Test
    void ignoringCorruptionWarningDoesNotOverwriteConcurrentChange() {
        keys.use(ApiVersion.V2);
        keys.put("/k", "a\uFFFD");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("b\uFFFD"));
        editor.save();
        keys.put("/k", "theirs");
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("theirs");
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("b\uFFFD"));
    }

    @Test
    void warnsBeforeRecreatingV2KeyWithReplacementCharacterInValue() {
        keys.use(ApiVersion.V2);
        keys.put("/k", "old");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("\uFFFD"));
        live.accept(List.of(new WatchUpdate.Changed(keys.delete("/k"))));
        editor.recreate();
        assertThat(keys.value("/k")).isEmpty();
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("\uFFFD");
    }

    @Test
    void recreatesDeletedKeyFromDraft() {
        keys.put("/k", "old");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        live.accept(List.of(new WatchUpdate.Changed(keys.delete("/k"))));
        editor.recreate();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void keyInOpenTabIsUpdatedByWatchAndShownImmediately() {
        keys.put("/k", "old");
        keys.put("/other", "x");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.keepOpen(List.of(TreePath.of("/k"), TreePath.of("/other")));
        editor.select(Optional.of(TreePath.of("/other")));
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "new"))));
        List<EditState> states = new ArrayList<>();
        editor.stateProperty().subscribe(now -> states.add(now));
        states.clear();
        editor.select(Optional.of(TreePath.of("/k")));
        assertThat(states)
                .first()
                .isEqualTo(new EditState.Viewing(keys.node("/k").orElseThrow()));
    }

    @Test
    void reopeningKeyReloadsItUnlessItHasADraft() {
        keys.put("/k", "old");
        keys.put("/d", "old");
        keys.put("/other", "x");
        editor.keepOpen(List.of(TreePath.of("/k"), TreePath.of("/d"), TreePath.of("/other")));
        editor.select(Optional.of(TreePath.of("/d")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.select(Optional.of(TreePath.of("/k")));
        editor.select(Optional.of(TreePath.of("/other")));
        editor.keepOpen(List.of(TreePath.of("/other")));
        List<EditState> states = new ArrayList<>();
        editor.stateProperty().subscribe(now -> states.add(now));
        states.clear();
        editor.select(Optional.of(TreePath.of("/k")));
        assertThat(states).first().isEqualTo(new EditState.Loading(TreePath.of("/k")));
        editor.select(Optional.of(TreePath.of("/d")));
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
    }

    @Test
    void saveSucceedsAfterMergingConcurrentChange() {
        keys.put("/k", "a\nb\nc\n");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine\nb\nc\n"));
        keys.put("/k", "a\nb\ntheirs\n");
        editor.save();
        editor.useMerged(Bytes.of("mine\nb\ntheirs\n"), keys.node("/k").orElseThrow());
        editor.save();
        assertThat(keys.value("/k")).contains("mine\nb\ntheirs\n");
    }

    @ParameterizedTest
    @EnumSource
    void showsConflictWithoutRereadingKey(ApiVersion api) {
        keys.use(api);
        draft("/k");
        keys.put("/k", "theirs");
        keys.takeReads();
        editor.save();
        assertThat(editing().theirs())
                .isEqualTo(new EditState.Theirs.Changed(keys.node("/k").orElseThrow()));
        assertThat(keys.takeReads()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void takingServerValueAfterConflictKeepsItsTtl(ApiVersion api) {
        keys.use(api);
        draft("/k");
        keys.put("/k", "theirs", Duration.ofSeconds(60));
        editor.save();
        editor.revert();
        assertThat(editor.stateProperty().get().shown().flatMap(KeyNode::expiration))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(ints = {-300, 300})
    void v2SaveKeepsTheTtlIfTheClocksDiffer(int skewSeconds) {
        keys.use(ApiVersion.V2);
        keys.put("/k", "old", Duration.ofSeconds(100));
        EditorViewModel skewed = new EditorViewModel(
                new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
                () -> kit.clock().instant().plusSeconds(skewSeconds),
                _ -> Optional.empty());
        skewed.select(Optional.of(TreePath.of("/k")));
        skewed.edit();
        skewed.type(Bytes.of("new"));
        kit.clock().advance(Duration.ofSeconds(40));

        skewed.save();

        assertThat(keys.value("/k")).contains("new");
        assertThat(keys.node("/k").flatMap(KeyNode::ttl).orElseThrow().toSeconds())
                .isBetween(60L, 62L);
    }

    @Test
    void checksALargeDraftInTheBackground() {
        String stored = "list:\n" + "- item\n".repeat(10_000);
        keys.put("/k", stored);
        Queue<Runnable> work = new ArrayDeque<>();
        Runnable settle = () -> {
            while (!work.isEmpty()) {
                work.remove().run();
            }
        };
        LiveReads queuedReads =
                new LiveReads(keys, new Background(work::add, new FxMailbox(kit.clock(), Runnable::run)));
        EditorViewModel queued = new EditorViewModel(queuedReads, kit.clock(), _ -> Optional.empty());
        queued.select(Optional.of(TreePath.of("/k")));
        settle.run();
        queued.edit();
        queued.type(Bytes.of(stored + "a: ["));

        queued.save();
        assertThat(((EditState.Editing) queued.stateProperty().get()).note()).isInstanceOf(EditState.Note.None.class);
        settle.run();
        assertThat(((EditState.Editing) queued.stateProperty().get()).note()).isInstanceOf(EditState.Note.Warned.class);

        List<String> reports = new ArrayList<>();
        queued.setListener(new EditorViewModel.Listener() {
            @Override
            public void editedDuringCheck(TreePath key) {
                reports.add("edited");
            }

            @Override
            public void endedUnseen(TreePath key, EditState.Note outcome) {
                reports.add(outcome.getClass().getSimpleName());
            }
        });

        // A result does not count for what was typed meanwhile.
        queued.type(Bytes.of(stored + "a: 1"));
        queued.save();
        queued.type(Bytes.of(stored + "a: 1\nb: ["));
        settle.run();
        assertThat(keys.value("/k")).contains(stored);
        assertThat(reports).containsExactly("edited");

        queued.type(Bytes.of(stored + "a: 2"));
        queued.save();
        queued.select(Optional.empty());
        settle.run();
        assertThat(keys.value("/k")).contains(stored + "a: 2");

        queued.select(Optional.of(TreePath.of("/k")));
        settle.run();
        queued.edit();
        queued.type(Bytes.of(stored + "a: 3"));
        queued.save();
        queued.select(Optional.empty());
        queuedReads.accept(List.of(new WatchUpdate.Changed(keys.delete("/k"))));
        settle.run();
        assertThat(reports).containsExactly("edited", "Conflict");
    }

    @Test
    void v2SaveErrorReportsFirstMissingDirectory() {
        keys.use(ApiVersion.V2);
        draft("/d/k");
        keys.deleteTree("/d");
        editor.save();
        assertThat(editing().note())
                .isEqualTo(new EditState.Note.GuardFailed(new ConflictText("problem.notFound", TreePath.of("/d"))));
    }

    @Test
    void recreatingV2KeyReportsThatAnotherClientAlreadyCreatedIt() {
        keys.use(ApiVersion.V2);
        draft("/k");
        live.accept(List.of(new WatchUpdate.Changed(keys.delete("/k"))));
        keys.put("/k", "theirs");
        editor.recreate();
        assertThat(editing().note())
                .isEqualTo(new EditState.Note.GuardFailed(new ConflictText("problem.exists", TreePath.of("/k"))));
    }

    @ParameterizedTest
    @EnumSource
    void saveMergesAgainAfterOneReview(ApiVersion api) {
        keys.use(api);
        mergeBusyKey();
        List<String> calls = new ArrayList<>();
        editor.setListener(new EditorViewModel.Listener() {
            @Override
            public void review(TreePath key, Bytes before, Bytes after, Runnable save) {
                calls.add("review");
                save.run();
            }

            @Override
            public void savedAfterMerging(TreePath key, long modRevision) {
                calls.add("merged");
            }
        });
        live.accept(List.of(new WatchUpdate.Changed(keys.put("/k", status(1, 3), Duration.ofSeconds(60)))));
        editor.save();
        assertThat(keys.value("/k")).contains(status(2, 3));
        assertThat(keys.node("/k").flatMap(KeyNode::expiration)).isPresent();
        assertThat(calls).containsExactly("review", "merged");
    }

    @Test
    void saveDoesNotMergeAgainIfMyFieldChanged() {
        mergeBusyKey();
        keys.put("/k", status(7, 3));
        editor.save();
        assertThat(keys.value("/k")).contains(status(7, 3));
        assertThat(editing().draft()).isEqualTo(Bytes.of(status(2, 2)));
    }

    @Test
    void saveStopsMergingAtLimit() {
        mergeBusyKey();
        List<EditState> attempts = new ArrayList<>();
        editor.stateProperty().subscribe(now -> {
            if (now instanceof EditState.Saving) {
                attempts.add(now);
                keys.put("/k", status(1, 10 + attempts.size()));
            }
        });
        editor.save();
        assertThat(attempts).hasSize(1 + MergedSave.MAX_REPEATS);
        assertThat(editing().note()).isEqualTo(new EditState.Note.Conflict());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saveFinishesOrReportsAfterAnotherKeyIsOpened(boolean conflicts) {
        Queue<Runnable> work = new ArrayDeque<>();
        EditorViewModel slow = new EditorViewModel(
                new LiveReads(keys, new Background(work::add, new FxMailbox(kit.clock(), Runnable::run))),
                kit.clock(),
                _ -> Optional.empty());
        List<EditState.Note> reported = new ArrayList<>();
        slow.setListener(new EditorViewModel.Listener() {
            @Override
            public void endedUnseen(TreePath key, EditState.Note outcome) {
                reported.add(outcome);
            }
        });
        KeyNode merged = keys.put("/k", status(1, 2)).node();
        slow.select(Optional.of(merged.path()));
        work.remove().run();
        slow.edit();
        slow.useMerged(Bytes.of(status(2, 2)), merged);
        keys.put("/k", status(conflicts ? 9 : 1, 3));

        slow.save();
        slow.select(Optional.of(TreePath.of("/other")));
        while (!work.isEmpty()) {
            work.remove().run();
        }

        assertThat(keys.value("/k")).contains(status(conflicts ? 9 : 2, 3));
        assertThat(reported).isEqualTo(conflicts ? List.of(new EditState.Note.Conflict()) : List.of());
        assertThat(slow.draftKeys()).hasSize(reported.size());
    }

    private void mergeBusyKey() {
        draft("/k");
        editor.useMerged(Bytes.of(status(2, 2)), keys.put("/k", status(1, 2)).node());
    }

    private static String status(int limit, int position) {
        return "{\"limit\":" + limit + ",\"position\":" + position + "}";
    }

    private void draft(String key) {
        keys.put(key, "old");
        editor.select(Optional.of(TreePath.of(key)));
        editor.edit();
        editor.type(Bytes.of("mine"));
    }

    private EditState.Editing editing() {
        return (EditState.Editing) editor.stateProperty().get();
    }
}
