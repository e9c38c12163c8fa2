package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.session.RecordedFiles;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.util.Subscription;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftStoreTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final List<List<String>> restored = new ArrayList<>();
    private final List<Drafts.StorageError> errors = new CopyOnWriteArrayList<>();
    private List<Draft> unclaimed = List.of();

    @TempDir
    Path home;

    private final Drafts.Listener listener = new Drafts.Listener() {
        @Override
        public void restored(List<TreePath> drafts) {
            restored.add(drafts.stream().map(TreePath::toString).toList());
        }

        @Override
        public void unclaimed(List<Draft> drafts) {
            unclaimed = drafts;
        }

        @Override
        public void corrupt(int count) {
            throw new AssertionError("damaged: " + count);
        }

        @Override
        public void warn(Drafts.StorageError storageError) {
            errors.add(storageError);
        }
    };

    @Test
    void restoresDraftWhenClusterIsReopened() {
        keys.put("/k", "old");
        EditorViewModel first = open("one");
        first.select(Optional.of(TreePath.of("/k")));
        first.edit();
        first.type(Bytes.of("mine"));
        EditorViewModel second = open("one");
        assertThat(restored.getLast()).isEqualTo(List.of("/k"));
        second.select(Optional.of(TreePath.of("/k")));
        assertThat(second.stateProperty().get().typed()).contains(Bytes.of("mine"));
        open("another");
        assertThat(restored).as("of another cluster").hasSize(1);
    }

    @Test
    void restoredDraftConflictsWithConcurrentChange() {
        keys.put("/k", "old");
        EditorViewModel first = open("one");
        first.select(Optional.of(TreePath.of("/k")));
        first.edit();
        first.type(Bytes.of("mine"));
        keys.put("/k", "theirs");
        EditorViewModel second = open("one");
        second.select(Optional.of(TreePath.of("/k")));
        assertThat(second.stateProperty().get())
                .isInstanceOfSatisfying(
                        EditState.Editing.class,
                        editing -> assertThat(editing.theirs()).isInstanceOf(EditState.Theirs.Changed.class));
    }

    @Test
    void doesNotRestoreDraftAfterItWasSaved() {
        keys.put("/k", "old");
        EditorViewModel editor = open("one");
        editor.select(Optional.of(TreePath.of("/k")));
        editor.edit();
        editor.type(Bytes.of("mine"));
        editor.save();
        open("one");
        assertThat(restored).isEmpty();
    }

    @Test
    void storesDraftThatIsTypedAgainAfterItWasDiscarded() {
        EditorViewModel editor = open("one");
        type(editor, "/k", "mine");
        editor.revert();
        type(editor, "/k", "mine");

        assertThat(open("one").draftKeys()).containsExactly(TreePath.of("/k"));
    }

    @Test
    void reportsDraftsBeyondTheLimit() {
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        DraftLimits two = new DraftLimits(2, 1_000);
        new Drafts(home, background, two, Duration.ofSeconds(1)).join("one", "one", Ownership.LOCAL, editor, listener);
        type(editor, "/b", "1");
        type(editor, "/c", "2");
        assertThat(errors).isEmpty();
        type(editor, "/a", "3");
        type(editor, "/a", "34");
        assertThat(editor.unstoredDraftsProperty().get()).containsExactly(TreePath.of("/a"));
        assertThat(errors).isEqualTo(List.of(new Drafts.StorageError.LimitExceeded(List.of(TreePath.of("/a")))));
        open("one");
        assertThat(restored.getLast()).containsExactlyInAnyOrder("/b", "/c");
    }

    @Test
    void flushReportsUnstoredDraftOfClosedTabOnce() throws IOException {
        Path obstacle = Files.createFile(home.resolve("local"));
        Drafts drafts = new Drafts(home, background);
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        Subscription tab = drafts.join("local", "id", Ownership.LOCAL, editor, listener);
        type(editor, "/lost", "1");
        type(join(drafts), "/stored", "2");
        tab.unsubscribe();
        List<TreePath> unstored = new ArrayList<>();

        drafts.flush(unstored::addAll);
        // Let the retries end.
        Files.delete(obstacle);
        kit.clock().advance(Duration.ofMinutes(1));

        assertThat(unstored).containsExactly(TreePath.of("/lost"));
    }

    @Test
    void limitsDraftCountAndBytes() {
        Draft draft = new Draft(KeyNodes.key("/k", "", 1), Bytes.of("x".repeat(98)), Optional.empty());
        assertThat(draft.bytes()).isEqualTo(200);
        DraftLimits limits = new DraftLimits(3, 401);
        assertThat(limits.hasCapacity(List.of(draft, draft))).isTrue();
        assertThat(new DraftLimits(3, 400).hasCapacity(List.of(draft, draft))).isFalse();
        assertThat(new DraftLimits(2, 401).hasCapacity(List.of(draft, draft))).isFalse();
        List<Draft> maximum = Collections.nCopies(DraftLimits.DEFAULTS.maxDrafts() - 1, draft);
        assertThat(DraftLimits.DEFAULTS.hasCapacity(maximum)).isTrue();
    }

    @Test
    void rejectsEditingAtTheDraftLimit() {
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        for (int number = 0; number < DraftLimits.DEFAULTS.maxDrafts(); number++) {
            type(editor, "/k" + number, "mine");
        }
        keys.put("/one more", "x");
        editor.select(Optional.of(TreePath.of("/one more")));
        editor.edit();
        assertThat(editor.stateProperty().get())
                .isEqualTo(new EditState.Viewing(
                        keys.node("/one more").orElseThrow(), EditState.ViewNote.TOO_MANY_DRAFTS));
        editor.select(Optional.of(TreePath.of("/k7")));
        editor.save();
        editor.select(Optional.of(TreePath.of("/one more")));
        editor.edit();
        assertThat(editor.stateProperty().get()).isInstanceOf(EditState.Editing.class);
    }

    @Test
    void retriesFailedDiskWriteAndWarnsOnce() throws Exception {
        Path blocked = Files.writeString(home.resolve("one"), "a file where the folder should be");
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        new Drafts(home, background, DraftLimits.DEFAULTS, Duration.ofMillis(50))
                .join("one", "one", Ownership.LOCAL, editor, listener);
        type(editor, "/a", "1");
        type(editor, "/b", "2");
        assertThat(errors).hasSize(1).first().isInstanceOf(Drafts.StorageError.NotWritten.class);
        assertThat(editor.unstoredDraftsProperty().get()).hasSize(2);
        Files.delete(blocked);
        kit.clock().advance(Duration.ofSeconds(2));
        assertThat(draftFiles(blocked)).isEqualTo(2);
        assertThat(editor.unstoredDraftsProperty().get()).isEmpty();
        assertThat(errors).as("reported once").hasSize(1);
    }

    @Test
    void keyWithDraftCannotBeEditedInAnotherTab() {
        keys.put("/k", "old");
        Drafts drafts = new Drafts(home, background);
        EditorViewModel first = join(drafts);
        EditorViewModel second = join(drafts);
        second.select(Optional.of(TreePath.of("/k")));
        second.edit();
        type(first, "/k", "mine");
        second.type(Bytes.of("other"));
        assertThat(second.stateProperty().get()).isEqualTo(elsewhere());
        second.edit();
        assertThat(second.stateProperty().get()).isEqualTo(elsewhere());
        type(second, "/b", "beside");
        open("one");
        assertThat(restored.getLast()).containsExactly("/b", "/k");
        first.revert();
        type(second, "/k", "other");
        assertThat(second.draftKeys()).containsExactlyInAnyOrder(TreePath.of("/b"), TreePath.of("/k"));
    }

    @Test
    void draftsOfClosedTabMoveToAnotherTabEvenIfOpenedLater() {
        Drafts drafts = new Drafts(home, background);
        EditorViewModel first =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        Subscription page = drafts.join("one", "one", Ownership.LOCAL, first, listener);
        EditorViewModel second =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        Subscription other = drafts.join("one", "one", Ownership.LOCAL, second, listener);
        type(first, "/k", "mine");
        page.unsubscribe();
        assertThat(restored).isEqualTo(List.of(List.of("/k")));
        second.select(Optional.of(TreePath.of("/k")));
        second.type(Bytes.of("mine, longer"));
        other.unsubscribe();
        EditorViewModel third = join(drafts);
        third.select(Optional.of(TreePath.of("/k")));
        assertThat(third.stateProperty().get().typed()).contains(Bytes.of("mine, longer"));
        third.save();
        open("one");
        assertThat(restored).as("the file is gone with the draft").hasSize(2);
        assertThat(errors).isEmpty();
    }

    @Test
    void localClusterInheritsTheDraftsOfItsIdAndKeepsThemUnderANewId() {
        type(open("one"), "/k", "mine");

        for (String clusterId : List.of("one", "after-reset")) {
            EditorViewModel editor =
                    new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
            new Drafts(home, background).join("local", clusterId, Ownership.LOCAL, editor, listener);
            assertThat(editor.draftKeys()).containsExactly(TreePath.of("/k"));
        }
    }

    @Test
    void namesAndDeletesDraftsWhetherLoadedOrNot() {
        type(open("closed"), "/a", "1");
        type(open("unrelated"), "/c", "3");
        Drafts drafts = new Drafts(home, background);
        EditorViewModel editor = join(drafts);
        type(editor, "/b", "2");
        List<String> ids = List.of("one", "closed");
        List<TreePath> named = new ArrayList<>();

        drafts.readKeys(ids, named::addAll);
        ids.forEach(id -> drafts.delete(id, problem -> errors.add(new Drafts.StorageError.NotWritten(problem))));
        editor.type(Bytes.of("a late write"));

        assertThat(named).containsExactly(TreePath.of("/a"), TreePath.of("/b"));
        assertThat(errors).isEmpty();
        assertThat(home.toFile().list()).containsExactly("unrelated");
        assertThat(join(drafts).draftKeys()).isEmpty();
    }

    @Test
    void olderDraftKeepsItsFileUntilTheNewOneIsWritten() throws IOException {
        type(open("one"), "/k", "mine");
        Path obstacle = Files.createFile(home.resolve("one/connections"));

        assertThat(openAt("a:1").draftKeys()).containsExactly(TreePath.of("/k"));
        assertThat(draftFiles(home.resolve("one"))).isOne();

        Files.delete(obstacle);
        kit.clock().advance(Duration.ofMinutes(1));
        assertThat(draftFiles(home.resolve("one"))).isZero();
        assertThat(draftFiles(obstacle)).isOne();
    }

    @Test
    void secondDraftOfAKeyIsOfferedInsteadOfLost() {
        type(openAt("a:1"), "/k", "first");
        type(openAt("b:1"), "/k", "second");
        openAt("a:1,b:1");

        EditorViewModel editor = openAt("a:1,b:1");

        assertThat(Stream.concat(unclaimed.stream(), editor.draftsProperty().get().values().stream()))
                .extracting(draft -> draft.text().text())
                .containsExactlyInAnyOrder("first", "second");
    }

    @ParameterizedTest
    @CsvSource({
        "format-1/drafts, 8",
        "format-1/all-fields/drafts, 1",
        "format-2/drafts, 9",
        "format-3/drafts, 1",
        "release-1.6.0/drafts, 2"
    })
    void recordedDraftsGetTheirConnectionWithoutLoss(String recording, int count) throws Exception {
        RecordedFiles.copy(recording, home.resolve("one"));
        Map<TreePath, Draft> recorded = openAt("a:1").draftsProperty().get();

        assertThat(openAt("b:1").draftKeys()).isEmpty();

        assertThat(unclaimed)
                .hasSize(count)
                .allSatisfy(draft ->
                        assertThat(draft).isEqualTo(recorded.get(draft.key()).with(Origin.at("a:1"))));
        assertThat(openAt("a:1").draftKeys()).isEqualTo(recorded.keySet());
    }

    /** Simulates a restart of the app, with a remote cluster as its only connection. */
    private EditorViewModel openAt(String addresses) {
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        Ownership only = new Ownership(Origin.at(addresses), List.of(), List.of(), List.of());
        new Drafts(home, background).join("one", "one", only, editor, listener);
        return editor;
    }

    private EditState elsewhere() {
        return new EditState.Viewing(keys.node("/k").orElseThrow(), EditState.ViewNote.DRAFT_ELSEWHERE);
    }

    private EditorViewModel join(Drafts drafts) {
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        drafts.join("one", "one", Ownership.LOCAL, editor, listener);
        return editor;
    }

    private static long draftFiles(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(".draft")).count();
        }
    }

    private void type(EditorViewModel editor, String key, String text) {
        if (keys.node(key).isEmpty()) {
            keys.put(key, "old");
        }
        editor.select(Optional.of(TreePath.of(key)));
        editor.edit();
        editor.type(Bytes.of(text));
    }

    /** Simulates a restart of the app. */
    private EditorViewModel open(String clusterId) {
        EditorViewModel editor =
                new EditorViewModel(new LiveReads(keys, background), kit.clock(), _ -> Optional.empty());
        new Drafts(home, background).join(clusterId, clusterId, Ownership.LOCAL, editor, listener);
        return editor;
    }
}
