package io.e3fx.app.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.keys.KeyNodes;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EditorViewModelTest {

    private final FakeKeys keys = new FakeKeys();
    private final EditorViewModel editor = new EditorViewModel(
            keys, new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)), () -> Instant.EPOCH);

    @Test
    void aSaveReplacesWhatWasRead() {
        keys.put("/k", "old");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("new"));
        editor.save();
        assertThat(keys.value("/k")).contains("new");
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Viewing.class);
    }

    @Test
    void aDirectoryThatIsKnownIsNotAskedFor() {
        KeyNode directory = KeyNodes.directory("/large", 3);
        EditorViewModel knowing = new EditorViewModel(
                keys,
                new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
                () -> Instant.EPOCH,
                key -> Optional.of(directory).filter(known -> known.key().equals(key)));
        knowing.choose(Optional.of(Key.of("/large")));
        assertThat(knowing.stateProperty().get().shown()).contains(directory);
        knowing.choose(Optional.of(Key.of("/k")));
        assertThat(keys.takeReads()).containsExactly("/k");
    }

    @Test
    void aKeyThatWasChangedMeanwhileIsNotOverwritten() {
        keys.put("/k", "old");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        keys.put("/k", "theirs");
        editor.save();
        assertThat(keys.value("/k")).contains("theirs");
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
        editor.keepMine();
        editor.save();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void aRestoredDraftDoesNotOverwriteAnotherValueWithTheSameIndex() {
        editor.restore(List.of(draftOfAnotherHistory()));
        keys.put("/k", "theirs");
        editor.choose(Optional.of(Key.of("/k")));

        editor.save();

        assertThat(keys.takeWrites()).isEmpty();
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
        editor.keepMine();
        editor.save();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void aRestoredDraftShowsAValueWithALowerIndexAsAConflict() {
        FakeKeys before = new FakeKeys();
        before.countFrom(100);
        editor.restore(List.of(new Draft(before.put("/k", "lost").node(), Bytes.of("mine"))));
        KeyNode now = keys.put("/k", "from the snapshot").node();

        editor.choose(Optional.of(Key.of("/k")));
        editor.revert();

        assertThat(editor.stateProperty().get()).isEqualTo(new EditState.Viewing(now));
    }

    private static Draft draftOfAnotherHistory() {
        return new Draft(new FakeKeys().put("/k", "lost").node(), Bytes.of("mine"));
    }

    @Test
    void anUnansweredSaveIsResolvedByReading() {
        keys.put("/k", "old");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        keys.answerNextWrite(new WriteResult.Unknown("lost"));
        editor.save();
        assertThat(editor.stateProperty().get())
                .isInstanceOfSatisfying(
                        EditState.Editing.class,
                        editing -> assertThat(editing.note()).isEqualTo(new EditState.Note.Unknown("lost")));
    }

    @Test
    void aDraftComesBackWithItsKey() {
        keys.put("/k", "old");
        keys.put("/other", "x");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.choose(Optional.of(Key.of("/other")));
        assertThat(editor.draftKeys()).isEqualTo(Set.of(Key.of("/k")));
        editor.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "theirs"))));
        editor.choose(Optional.of(Key.of("/k")));
        assertThat(editor.stateProperty().get()).isInstanceOfSatisfying(EditState.Editing.class, editing -> {
            assertThat(editing.draft()).isEqualTo(Bytes.of("mine"));
            assertThat(editing.theirs()).isInstanceOf(EditState.Theirs.Changed.class);
        });
    }

    @Test
    void bytesThatAreNoTextAreOverwrittenOnlyAfterAWarning() {
        keys.put("/k", "a\uFFFD");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("b\uFFFD"));
        editor.save();
        assertThat(keys.value("/k")).contains("a\uFFFD");
        assertThat(editor.draftKeys()).isEqualTo(Set.of(Key.of("/k")));
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("b\uFFFD");
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Viewing.class);
    }

    @Test
    void aSaveAfterAWarningStillComparesWithWhatWasRead() {
        keys.put("/k", "a\uFFFD");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("b\uFFFD"));
        editor.save();
        keys.put("/k", "theirs");
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("theirs");
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("b\uFFFD"));
    }

    @Test
    void aRemovedKeyWithBytesThatAreNoTextIsCreatedAgainAfterAWarning() {
        keys.put("/k", "old");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("\uFFFD"));
        editor.accept(List.of(new WatchUpdate.Changed(keys.remove("/k"))));
        editor.createAgain();
        assertThat(keys.value("/k")).isEmpty();
        editor.saveAnyway();
        assertThat(keys.value("/k")).contains("\uFFFD");
    }

    @Test
    void aDraftOfAKeyThatWasRemovedCanBeCreatedAgain() {
        keys.put("/k", "old");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.accept(List.of(new WatchUpdate.Changed(keys.remove("/k"))));
        editor.createAgain();
        assertThat(keys.value("/k")).contains("mine");
    }

    @Test
    void whatIsOpenIsShownAtOnceWhenItIsChosenAgainAndFollowsTheWatchMeanwhile() {
        keys.put("/k", "old");
        keys.put("/other", "x");
        editor.choose(Optional.of(Key.of("/k")));
        editor.keepOpen(List.of(Key.of("/k"), Key.of("/other")));
        editor.choose(Optional.of(Key.of("/other")));
        editor.accept(List.of(new WatchUpdate.Changed(keys.put("/k", "new"))));
        List<EditState> states = new ArrayList<>();
        editor.stateProperty().subscribe(now -> states.add(now));
        states.clear();
        editor.choose(Optional.of(Key.of("/k")));
        assertThat(states)
                .first()
                .isEqualTo(new EditState.Viewing(keys.node("/k").orElseThrow()));
    }

    @Test
    void whatIsClosedIsReadAnewUnlessItHasADraft() {
        keys.put("/k", "old");
        keys.put("/d", "old");
        keys.put("/other", "x");
        editor.keepOpen(List.of(Key.of("/k"), Key.of("/d"), Key.of("/other")));
        editor.choose(Optional.of(Key.of("/d")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.choose(Optional.of(Key.of("/k")));
        editor.choose(Optional.of(Key.of("/other")));
        editor.keepOpen(List.of(Key.of("/other")));
        List<EditState> states = new ArrayList<>();
        editor.stateProperty().subscribe(now -> states.add(now));
        states.clear();
        editor.choose(Optional.of(Key.of("/k")));
        assertThat(states).first().isEqualTo(new EditState.Loading(Key.of("/k")));
        editor.choose(Optional.of(Key.of("/d")));
        assertThat(editor.stateProperty().get().typed()).contains(Bytes.of("mine"));
    }

    @Test
    void aSaveComparesWithWhatWasMergedAndLosesNobodysLine() {
        keys.put("/k", "a\nb\nc\n");
        editor.choose(Optional.of(Key.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine\nb\nc\n"));
        keys.put("/k", "a\nb\ntheirs\n");
        editor.save();
        editor.useMerged(Bytes.of("mine\nb\ntheirs\n"), keys.node("/k").orElseThrow());
        editor.save();
        assertThat(keys.value("/k")).contains("mine\nb\ntheirs\n");
    }
}
