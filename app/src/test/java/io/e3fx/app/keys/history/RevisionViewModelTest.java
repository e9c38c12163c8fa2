package io.e3fx.app.keys.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.history.RevisionViewModel.State;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.session.KitKeys;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.testkit.TestKit;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RevisionViewModelTest {

    private static final Key DIRECTORY = Key.of("/d");
    private static final Key KEY = Key.of("/d/a");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final RevisionViewModel model = new RevisionViewModel(
            keys.pastRevisions(),
            Key.ROOT,
            KEY,
            new Background(work::add, new FxMailbox(kit.clock(), Runnable::run)),
            Object::toString);

    /** Creates revisions 2 to 4. */
    @BeforeEach
    void addRevisions() {
        keys.putAll(Map.of("/d/a", "first", "/e/b", "1"));
        keys.delete("/d/a");
        keys.put("/d/a", "third");
    }

    @Test
    void selectionAndExpansionSurviveRevisionInWhichKeysAreMissing() {
        open(0);
        assertThat(model.stateProperty().get().revision()).isEqualTo(4);
        assertThat(value()).isEqualTo("third");
        step(-1);
        assertThat(tree().treeProperty().get().entry(DIRECTORY)).isEmpty();
        assertThat(model.valueProperty().get()).isEqualTo(new PastValue.Missing(KEY));
        step(-1);
        assertThat(tree().openDirectories()).containsExactly(Key.ROOT, DIRECTORY);
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void doesNotReloadCollapsedDirectory() {
        open(4);
        tree().close(DIRECTORY);
        open(2);
        assertThat(tree().treeProperty().get().loadedDirectories()).containsExactly(Key.ROOT);
        assertThat(model.valueProperty().get()).isEqualTo(new PastValue.None());
    }

    @Test
    void readsOnlyLastRevisionWhenStepping() {
        open(4);
        keys.traffic().takeRequests();
        model.step(-1);
        step(-1);
        assertThat(ValueReads.take(keys.traffic(), "/d/")).containsExactly("1@2");
    }

    @Test
    void suggestsNearestAvailableRevision() {
        keys.cluster().compact(3);
        open(2);
        assertThat(model.stateProperty().get()).isEqualTo(new State.Compacted(2, 3));
        open(5);
        assertThat(model.stateProperty().get()).isEqualTo(new State.Future(5, 4));
    }

    @Test
    void reportsCompactionWhenOpeningDirectory() {
        open(2);
        keys.cluster().compact(4);
        tree().open(Key.of("/e"));
        finish();
        assertThat(model.stateProperty().get()).isEqualTo(new State.Compacted(2, 4));
    }

    @Test
    void reportsCompactionWhenReadingValue() {
        open(2);
        tree().select(Optional.empty());
        keys.cluster().compact(3);
        tree().select(Optional.of(KEY));
        finish();
        assertThat(model.stateProperty().get()).isEqualTo(new State.Compacted(2, 3));
        assertThat(model.valueProperty().get()).isEqualTo(new PastValue.None());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1234567", " 1,234,567 ", "1.234.567", "1\u202f234\u202f567"})
    void parsesRevisionWithDigitGrouping(String typed) {
        assertThat(RevisionViewModel.parse(typed)).hasValue(1_234_567);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-3", "1.5", "1.50", "abc", "99999999999999999999"})
    void rejectsMalformedRevision(String typed) {
        assertThat(RevisionViewModel.parse(typed)).isEmpty();
    }

    private void open(long revision) {
        model.open(revision);
        finish();
    }

    private void step(int delta) {
        model.step(delta);
        finish();
    }

    private void finish() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private KeyTreeViewModel tree() {
        return ((State.Shown) model.stateProperty().get()).tree();
    }

    private String value() {
        return ((PastValue.Found) model.valueProperty().get())
                .node()
                .value()
                .orElseThrow()
                .text();
    }
}
