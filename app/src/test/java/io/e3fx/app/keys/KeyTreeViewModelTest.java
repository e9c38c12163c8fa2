package io.e3fx.app.keys;

import static io.e3fx.app.keys.KeyNodes.expiring;
import static io.e3fx.app.keys.KeyNodes.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyTreeViewModelTest {

    private final FakeKeys keys = new FakeKeys();
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            keys, new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)), Object::toString);

    @Test
    void aDirectoryIsReadWhenItIsOpenedAndNotAgain() {
        keys.put("/d/a", "1");
        model.open(Key.ROOT);
        assertThat(keys.takeReads()).containsExactly("/");
        model.open(Key.of("/d"));
        model.close(Key.of("/d"));
        model.open(Key.of("/d"));
        assertThat(keys.takeReads()).containsExactly("/d");
        assertThat(lines(model)).containsExactly("/", "/d", "/d/a");
        assertThat(countOf("/d")).hasValue(1);
    }

    @Test
    void aTreeOfADirectoryShowsAndReadsNothingAboveOrBesideIt() {
        keys.put("/app/d/a", "1");
        keys.put("/other", "2");
        KeyTreeViewModel app = treeOf("/app");
        app.open(Key.of("/app"));
        app.reveal(Key.of("/app/d/a"));
        app.reveal(Key.of("/other"));
        assertThat(keys.takeReads()).containsExactly("/app", "/app/d");
        assertThat(lines(app)).containsExactly("/app", "/app/d", "/app/d/a");
        assertThat(app.isDirectory(Key.of("/app"))).isTrue();
        assertThat(app.isDirectory(Key.ROOT)).as("perhaps not to be read").isFalse();
        assertThat(app.linesProperty().get().indexOf(KeyNodes.line("/other"))).isNegative();
        app.accept(List.of(new WatchUpdate.Changed(keys.put("/app/d/b", "3"))));
        assertThat(lines(app)).containsExactly("/app", "/app/d", "/app/d/a", "/app/d/b");
        app.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(keys.takeReads()).containsExactlyInAnyOrder("/app", "/app/d");
    }

    @Test
    void aTreeOfADirectoryThatIsNotThereYetOrNoLongerFollowsItsComing() {
        KeyTreeViewModel app = treeOf("/app");
        app.open(Key.of("/app"));
        assertThat(lines(app)).hasSize(2);
        app.accept(List.of(new WatchUpdate.Changed(keys.put("/app/a", "1"))));
        assertThat(lines(app)).containsExactly("/app", "/app/a");
        app.accept(List.of(new WatchUpdate.Changed(keys.remove("/app"))));
        assertThat(lines(app)).hasSize(2).startsWith("/app").doesNotContain("/app/a");
        app.accept(List.of(new WatchUpdate.Changed(keys.put("/app/b", "1"))));
        assertThat(lines(app)).containsExactly("/app", "/app/b");
    }

    private KeyTreeViewModel treeOf(String top) {
        return new KeyTreeViewModel(
                Key.of(top),
                true,
                keys,
                new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
                Object::toString);
    }

    @Test
    void eventsAreShownWithoutReading() {
        model.open(Key.ROOT);
        keys.takeReads();
        model.accept(
                List.of(new WatchUpdate.Changed(keys.put("/a", "1")), new WatchUpdate.Changed(keys.put("/b", "2"))));
        assertThat(lines(model)).containsExactly("/", "/a", "/b");
        assertThat(keys.takeReads()).isEmpty();
    }

    @Test
    void aGapReadsAllThatIsLoadedAndKeepsWhatIsOpenAndChosen() {
        keys.put("/d/e/a", "1");
        model.reveal(Key.of("/d/e/a"));
        keys.takeReads();
        keys.put("/d/e/b", "2");
        model.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(keys.takeReads()).containsExactlyInAnyOrder("/", "/d", "/d/e");
        assertThat(model.isOpen(Key.of("/d/e"))).isTrue();
        assertThat(model.selectedProperty().get()).contains(Key.of("/d/e/a"));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/e", "/d/e/a", "/d/e/b");
    }

    @Test
    void afterAGapTheTreeIsCurrentOnlyWhenEveryDirectoryWasReloaded() {
        keys.put("/d/a", "1");
        model.open(Key.ROOT);
        model.open(Key.of("/d"));
        List<Freshness> states = new ArrayList<>();
        model.freshnessProperty().subscribe((_, now) -> states.add(now));

        keys.failNextRead(new Problem.Unreachable("timeout"));
        model.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(states).doesNotContain(Freshness.CURRENT).endsWith(Freshness.OUTDATED);

        keys.takeReads();
        model.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        assertThat(keys.takeReads()).as("only the one that failed").hasSize(1);
        assertThat(states).endsWith(Freshness.CURRENT);
    }

    @Test
    void aTreeIsReloadingUntilTheResponseArrives() {
        Deque<Runnable> answers = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(answers);
        slow.open(Key.ROOT);
        answers.remove().run();
        slow.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(slow.freshnessProperty().get()).isEqualTo(Freshness.RELOADING);
        answers.remove().run();
        assertThat(slow.freshnessProperty().get()).isEqualTo(Freshness.CURRENT);
    }

    @Test
    void aDirectoryWhoseReadingAGapOvertakesIsReadAgain() {
        Deque<Runnable> answers = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(answers);
        keys.put("/a", "1");
        slow.open(Key.ROOT);
        keys.put("/b", "2");
        slow.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        answers.remove().run();
        assertThat(lines(slow)).containsExactly("/", "///remark");
        answers.remove().run();
        assertThat(lines(slow)).containsExactly("/", "/a", "/b");
        assertThat(answers).isEmpty();
    }

    @Test
    void aDirectoryReadForTheFirstTimeDuringAGapIsReadAgain() {
        Deque<Runnable> answers = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(answers);
        keys.put("/d/a", "1");
        slow.open(Key.ROOT);
        answers.remove().run();
        slow.open(Key.of("/d"));
        keys.put("/d/b", "2");
        slow.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        while (!answers.isEmpty()) {
            answers.remove().run();
        }
        assertThat(lines(slow)).containsExactly("/", "/d", "/d/a", "/d/b");
    }

    @Test
    void aRemovedDirectoryIsNoLongerOpen() {
        keys.put("/d/a", "1");
        model.open(Key.ROOT);
        model.open(Key.of("/d"));
        keys.deleteDirectory("/d");
        model.accept(List.of(
                new WatchUpdate.Changed(KeyNodes.removal(io.e3fx.launcher.client.Action.DELETE, "/d", true, 50))));
        assertThat(model.isOpen(Key.of("/d"))).isFalse();
    }

    @Test
    void anEmptyFilteredDirectorySaysSo() {
        keys.put("/a", "1");
        model.open(Key.ROOT);
        model.filterProperty().set("zzz");
        assertThat(model.linesProperty().get().get(1).row())
                .isEqualTo(new TreeRow.Nothing(Key.ROOT, TreeRow.Reason.FILTERED));
        assertThat(model.selectedProperty().get()).isEqualTo(Optional.empty());
    }

    @Test
    void aFilterSaysWhetherThereIsMoreThatWasNotRead() {
        keys.put("/closed/wanted", "1");
        model.open(Key.ROOT);
        model.filterProperty().set("want");
        assertThat(model.linesProperty().get().get(1).row())
                .isEqualTo(new TreeRow.Nothing(Key.ROOT, TreeRow.Reason.FILTERED_SO_FAR));
        model.ensureLoaded(Key.of("/closed"));
        assertThat(lines(model)).contains("/closed/wanted");
    }

    @Test
    void theFilterOpensWhatLeadsToAMatchAndClosesItAgain() {
        keys.put("/d/e/Wanted", "1");
        keys.put("/d/other", "1");
        model.reveal(Key.of("/d/e/Wanted"));
        model.closeAll(Key.of("/d"));
        assertThat(lines(model)).containsExactly("/", "/d");
        model.filterProperty().set("want");
        assertThat(lines(model)).containsExactly("/", "/d", "/d/e", "/d/e/Wanted");
        model.accept(List.of(new WatchUpdate.Changed(keys.put("/d/wanted too", "2"))));
        assertThat(lines(model)).contains("/d/wanted too");
        model.filterProperty().set("");
        assertThat(lines(model)).containsExactly("/", "/d");
    }

    @Test
    void aDirectoryThatFitsShowsAllThatIsInIt() {
        keys.put("/wanted/e/a", "1");
        keys.put("/other", "1");
        model.reveal(Key.of("/wanted/e/a"));
        model.filterProperty().set("want");
        assertThat(lines(model)).containsExactly("/", "/wanted", "/wanted/e", "/wanted/e/a");
    }

    @Test
    void readingCanBeGivenUpAndTakenUpAgain() {
        Deque<Runnable> answers = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(answers);
        keys.put("/a", "1");
        slow.open(Key.ROOT);
        assertThat(slow.cancel(Key.ROOT)).isTrue();
        answers.remove().run();
        assertThat(slow.linesProperty().get().get(1).row())
                .isEqualTo(new TreeRow.Nothing(Key.ROOT, TreeRow.Reason.CANCELLED));
        slow.retry(slow.linesProperty().get().get(1).row());
        answers.remove().run();
        assertThat(lines(slow)).containsExactly("/", "/a");
        assertThat(slow.cancel(Key.ROOT)).isFalse();
    }

    @Test
    void aHiddenKeyThatWasGoneToIsShownAndStaysOverAReload() {
        keys.put("/d/_hidden", "1");
        keys.put("/d/a", "1");
        model.reveal(Key.of("/d/_hidden"));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/_hidden", "/d/a");
        model.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/_hidden", "/d/a");
        keys.remove("/d/_hidden");
        model.tick(Instant.EPOCH);
        assertThat(lines(model)).containsExactly("/", "/d", "/d/a");
    }

    @Test
    void whereNoKeysAreHiddenAnUnderscoreKeyIsNotKeptOrReadAgain() {
        List<Runnable> reads = new ArrayList<>();
        Background background = new Background(reads::add, new FxMailbox(Scheduler.SYSTEM, Runnable::run));
        KeyTreeViewModel plain = new KeyTreeViewModel(Key.ROOT, false, keys, background, Object::toString);
        keys.put("/a", "1");
        plain.reveal(Key.of("/_gone"));
        reads.removeFirst().run();
        plain.accept(List.of(new WatchUpdate.Changed(keys.put("/_gone", "1"))));
        plain.tick(Instant.EPOCH);
        assertThat(lines(plain)).contains("/_gone");
        assertThat(reads).isEmpty();

        keys.remove("/_gone");
        plain.reload(Key.ROOT);
        reads.removeFirst().run();
        assertThat(lines(plain)).containsExactly("/", "/a");
    }

    @Test
    void aKeyWhoseTimeRanOutWithoutAnEventIsReadAgain() {
        Instant end = Instant.parse("2026-01-01T00:00:00Z");
        model.open(Key.ROOT);
        model.accept(List.of(
                new WatchUpdate.Changed(set(expiring("/gone", "v", 1, end))),
                new WatchUpdate.Changed(set(expiring("/refreshed", "v", 2, end)))));
        for (int times = 0; times < 3; times++) {
            keys.put("/refreshed", "v");
        }
        model.tick(end.plusSeconds(1));
        assertThat(lines(model)).containsExactly("/", "/gone", "/refreshed");
        model.tick(end.plusSeconds(3));
        assertThat(lines(model)).containsExactly("/", "/refreshed");
        assertThat(model.treeProperty()
                        .get()
                        .entry(Key.of("/refreshed"))
                        .orElseThrow()
                        .expiration())
                .isEmpty();
    }

    @Test
    void aKeyWhoseTimeIsRenewedAgainAndAgainIsReadEachTimeItRunsOut() {
        keys.write(new Write.Set(Key.of("/kept"), Bytes.of("v"), new Ttl.Seconds(5)));
        model.open(Key.ROOT);
        for (int end = 10; end <= 20; end += 5) {
            keys.write(new Write.Refresh(Key.of("/kept"), new Ttl.Seconds(end), Optional.empty()));
            model.tick(Instant.EPOCH.plusSeconds(end - 2));
            assertThat(model.treeProperty()
                            .get()
                            .entry(Key.of("/kept"))
                            .orElseThrow()
                            .expiration())
                    .contains(Instant.EPOCH.plusSeconds(end));
        }
    }

    @Test
    void aChangeOfOursThatNoWatchTellsDoesNotHideThoseBeforeIt() {
        keys.put("/a", "1");
        model.open(Key.ROOT);
        WatchUpdate before = new WatchUpdate.Changed(keys.put("/b", "2"));
        model.acceptSilent(keys.put("/_mine", "3"));
        assertThat(lines(model)).containsExactly("/", "/_mine", "/a");
        model.accept(List.of(before));
        assertThat(lines(model)).containsExactly("/", "/_mine", "/a", "/b");
        model.acceptSilent(keys.remove("/_mine"));
        assertThat(lines(model)).containsExactly("/", "/a", "/b");
    }

    @Test
    void aRangeFollowsTheVisibleLinesAndTheLastOneChosenIsShown() {
        keys.put("/a", "1");
        keys.put("/b", "1");
        keys.put("/c", "1");
        model.open(Key.ROOT);
        model.choose(KeyNodes.line("/a"), KeyTreeViewModel.Choice.ONLY);
        model.choose(KeyNodes.line("/c"), KeyTreeViewModel.Choice.EXTEND);
        assertThat(model.selectedKeys()).containsExactly(Key.of("/a"), Key.of("/b"), Key.of("/c"));
        assertThat(model.selectedProperty().get()).contains(Key.of("/c"));
        model.choose(KeyNodes.line("/b"), KeyTreeViewModel.Choice.TOGGLE);
        assertThat(model.selectedKeys()).containsExactly(Key.of("/a"), Key.of("/c"));
        model.accept(List.of(new WatchUpdate.Changed(keys.remove("/a"))));
        assertThat(model.selectedKeys()).containsExactly(Key.of("/c"));
        model.chooseSiblings();
        assertThat(model.selectedKeys()).containsExactly(Key.of("/b"), Key.of("/c"));
    }

    @Test
    void moreThanTheMostAreNotChosenAndTheRestIsCounted() {
        IntStream.rangeClosed(0, Selection.MOST_KEYS).forEach(i -> keys.put("/d/k%05d".formatted(i), "v"));
        model.open(Key.ROOT);
        model.open(Key.of("/d"));
        model.choose(KeyNodes.line("/d/k00000"), KeyTreeViewModel.Choice.ONLY);
        model.choose(KeyNodes.line(last(Selection.MOST_KEYS - 1)), KeyTreeViewModel.Choice.EXTEND);
        assertThat(model.selectedKeys()).hasSize(Selection.MOST_KEYS);
        assertThat(model.selectionProperty().get().leftOut()).isZero();
        model.choose(KeyNodes.line(last(Selection.MOST_KEYS)), KeyTreeViewModel.Choice.EXTEND);
        assertThat(model.selectedKeys()).hasSize(Selection.MOST_KEYS);
        assertThat(model.selectionProperty().get().leftOut()).isEqualTo(1);
        model.chooseSiblings();
        assertThat(model.selectionProperty().get().leftOut()).isEqualTo(1);
        model.choose(KeyNodes.line(last(Selection.MOST_KEYS)), KeyTreeViewModel.Choice.TOGGLE);
        assertThat(model.selectionProperty().get().leftOut()).isEqualTo(1);
        model.choose(KeyNodes.line("/d/k00000"), KeyTreeViewModel.Choice.TOGGLE);
        assertThat(model.selectedKeys()).hasSize(Selection.MOST_KEYS - 1);
        assertThat(model.selectionProperty().get().leftOut()).isZero();
    }

    private static String last(int place) {
        return "/d/k%05d".formatted(place);
    }

    private static List<String> lines(KeyTreeViewModel model) {
        TreeLines lines = model.linesProperty().get();
        return IntStream.range(0, lines.size())
                .mapToObj(place -> {
                    assertThat(lines.indexOf(lines.get(place).id())).isEqualTo(place);
                    return KeyNodes.text(lines.get(place).id());
                })
                .toList();
    }

    private OptionalInt countOf(String directory) {
        TreeLines lines = model.linesProperty().get();
        return ((TreeRow.Node)
                        lines.get(lines.indexOf(KeyNodes.line(directory))).row())
                .count();
    }

    /** Reads at once, but its answers arrive when they are run. */
    private KeyTreeViewModel slowModel(Deque<Runnable> answers) {
        return new KeyTreeViewModel(
                keys, new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, answers::add)), Object::toString);
    }
}
