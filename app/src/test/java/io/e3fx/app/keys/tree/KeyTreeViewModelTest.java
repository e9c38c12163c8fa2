package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.page.Freshness;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class KeyTreeViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT,
            keys.hiddenPrefix(),
            new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
            Object::toString);

    @Test
    void readsDirectoryOnlyWhenFirstOpened() {
        keys.put("/d/a", "1");
        model.open(TreePath.ROOT);
        assertThat(keys.takeReads()).containsExactly("/");
        model.open(TreePath.of("/d"));
        model.close(TreePath.of("/d"));
        model.open(TreePath.of("/d"));
        assertThat(keys.takeReads()).containsExactly("/d");
        assertThat(lines(model)).containsExactly("/", "/d", "/d/a");
    }

    @Test
    void subtreeViewNeitherShowsNorReadsKeysOutsideItsRoot() {
        keys.put("/app/d/a", "1");
        keys.put("/other", "2");
        KeyTreeViewModel app = treeOf("/app");
        app.open(TreePath.of("/app"));
        app.reveal(TreePath.of("/app/d/a"));
        app.reveal(TreePath.of("/other"));
        assertThat(keys.takeReads()).containsExactly("/app", "/app/d");
        assertThat(lines(app)).containsExactly("/app", "/app/d", "/app/d/a");
        assertThat(app.isDirectory(TreePath.of("/app"))).isTrue();
        assertThat(app.isDirectory(TreePath.ROOT)).as("may be unreadable").isFalse();
        assertThat(app.linesProperty().get().indexOf(KeyNodes.line("/other"))).isNegative();
        app.live().accept(List.of(new WatchUpdate.Changed(keys.put("/app/d/b", "3"))));
        assertThat(lines(app)).containsExactly("/app", "/app/d", "/app/d/a", "/app/d/b");
        app.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(keys.takeReads()).containsExactlyInAnyOrder("/app", "/app/d");
    }

    @Test
    void subtreeViewUpdatesWhenItsRootIsCreatedOrDeleted() {
        keys.use(ApiVersion.V2);
        KeyTreeViewModel app = treeOf("/app");
        app.open(TreePath.of("/app"));
        assertThat(lines(app)).hasSize(2);
        app.live().accept(List.of(new WatchUpdate.Changed(keys.put("/app/a", "1"))));
        assertThat(lines(app)).containsExactly("/app", "/app/a");
        app.live().accept(List.of(new WatchUpdate.Changed(keys.deleteTree("/app"))));
        assertThat(lines(app)).hasSize(2).startsWith("/app").doesNotContain("/app/a");
        app.live().accept(List.of(new WatchUpdate.Changed(keys.put("/app/b", "1"))));
        assertThat(lines(app)).containsExactly("/app", "/app/b");
    }

    private KeyTreeViewModel treeOf(String top) {
        return new KeyTreeViewModel(
                TreePath.of(top),
                keys.hiddenPrefix(),
                new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
                Object::toString);
    }

    @Test
    void showsWatchEventsWithoutReloading() {
        model.open(TreePath.ROOT);
        keys.takeReads();
        model.live()
                .accept(List.of(
                        new WatchUpdate.Changed(keys.put("/a", "1")), new WatchUpdate.Changed(keys.put("/b", "2"))));
        assertThat(lines(model)).containsExactly("/", "/a", "/b");
        assertThat(keys.takeReads()).isEmpty();
    }

    @Test
    void missedWatchEventsCauseReloadThatKeepsExpansionAndSelection() {
        keys.put("/d/e/a", "1");
        model.reveal(TreePath.of("/d/e/a"));
        keys.takeReads();
        keys.put("/d/e/b", "2");
        model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(keys.takeReads()).containsExactlyInAnyOrder("/", "/d", "/d/e");
        assertThat(model.isOpen(TreePath.of("/d/e"))).isTrue();
        assertThat(model.selectedProperty().get()).contains(TreePath.of("/d/e/a"));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/e", "/d/e/a", "/d/e/b");
    }

    @Test
    void listsEachDirectoryOfALaggingMemberOnceASecond() {
        keys.put("/d/e/a", "1");
        model.reveal(TreePath.of("/d/e/a"));
        model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex() + 1)));

        for (int second = 0; second < 3; second++) {
            keys.takeReads();
            kit.clock().advance(Duration.ofSeconds(1));
            assertThat(keys.takeReads()).containsExactlyInAnyOrder("/", "/d", "/d/e");
        }

        keys.put("/d/e/b", "2");
        kit.clock().advance(Duration.ofSeconds(1));
        assertThat(lines(model)).contains("/d/e/b");
        assertThat(model.loader().freshnessProperty().get()).isEqualTo(Freshness.CURRENT);
    }

    @Test
    void treeIsStaleAfterMissedWatchEventsUntilAllDirectoriesAreReloaded() {
        keys.put("/d/a", "1");
        model.open(TreePath.ROOT);
        model.open(TreePath.of("/d"));
        List<Freshness> states = new ArrayList<>();
        model.loader().freshnessProperty().subscribe((_, now) -> states.add(now));

        keys.traffic().refuseNext(SentRequest::isRead);
        model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(states).doesNotContain(Freshness.CURRENT).endsWith(Freshness.OUTDATED);

        keys.takeReads();
        model.live().accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        assertThat(keys.takeReads()).as("only the one that failed").hasSize(1);
        assertThat(states).endsWith(Freshness.CURRENT);
    }

    @Test
    void reportsReloadingUntilResponseArrives() {
        Deque<Runnable> responses = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(responses);
        slow.open(TreePath.ROOT);
        responses.remove().run();
        slow.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(slow.loader().freshnessProperty().get()).isEqualTo(Freshness.RELOADING);
        responses.remove().run();
        assertThat(slow.loader().freshnessProperty().get()).isEqualTo(Freshness.CURRENT);
    }

    @Test
    void restartsPendingReadWhenWatchMissesEvents() {
        Deque<Runnable> responses = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(responses);
        keys.put("/a", "1");
        slow.open(TreePath.ROOT);
        keys.put("/b", "2");
        slow.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        List<List<String>> shown = new ArrayList<>();
        slow.linesProperty().subscribe((_, _) -> shown.add(lines(slow)));
        responses.remove().run();
        assertThat(shown).containsOnly(List.of("/", "/a", "/b"));
        assertThat(responses).isEmpty();
    }

    @Test
    void restartsFirstReadOfSubdirectoryWhenWatchMissesEvents() {
        Deque<Runnable> responses = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(responses);
        keys.put("/d/a", "1");
        slow.open(TreePath.ROOT);
        responses.remove().run();
        slow.open(TreePath.of("/d"));
        keys.put("/d/b", "2");
        slow.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        while (!responses.isEmpty()) {
            responses.remove().run();
        }
        assertThat(lines(slow)).containsExactly("/", "/d", "/d/a", "/d/b");
    }

    @Test
    void deletingDirectoryClearsItsExpandedState() {
        keys.use(ApiVersion.V2);
        keys.put("/d/a", "1");
        model.open(TreePath.ROOT);
        model.open(TreePath.of("/d"));
        model.live().accept(List.of(new WatchUpdate.Changed(keys.deleteTree("/d"))));
        assertThat(model.isOpen(TreePath.of("/d"))).isFalse();
    }

    @Test
    void readCanBeCancelledAndRetried() {
        Deque<Runnable> responses = new ArrayDeque<>();
        KeyTreeViewModel slow = slowModel(responses);
        keys.put("/a", "1");
        slow.open(TreePath.ROOT);
        assertThat(slow.loader().cancel(TreePath.ROOT)).isTrue();
        responses.remove().run();
        assertThat(slow.linesProperty().get().get(1).row())
                .isEqualTo(new TreeRow.Nothing(TreePath.ROOT, TreeRow.Reason.CANCELLED));
        slow.loader().retry(slow.linesProperty().get().get(1).row());
        responses.remove().run();
        assertThat(lines(slow)).containsExactly("/", "/a");
        assertThat(slow.loader().cancel(TreePath.ROOT)).isFalse();
    }

    @Test
    void revealedHiddenKeySurvivesReload() {
        keys.use(ApiVersion.V2);
        keys.put("/d/_hidden", "1");
        keys.put("/d/a", "1");
        KeyTreeViewModel model = treeOf("/");
        model.reveal(TreePath.of("/d/_hidden"));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/_hidden", "/d/a");
        model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(lines(model)).containsExactly("/", "/d", "/d/_hidden", "/d/a");
        keys.delete("/d/_hidden");
        model.live().tick(kit.clock().instant());
        assertThat(lines(model)).containsExactly("/", "/d", "/d/a");
    }

    @Test
    void underscoreKeyIsNotTreatedAsHiddenInV3() {
        List<Runnable> reads = new ArrayList<>();
        Background background = new Background(reads::add, new FxMailbox(kit.clock(), Runnable::run));
        KeyTreeViewModel plain = new KeyTreeViewModel(
                TreePath.ROOT, Optional.empty(), new LiveReads(keys, background), Object::toString);
        keys.put("/a", "1");
        plain.reveal(TreePath.of("/_gone"));
        reads.removeFirst().run();
        plain.live().accept(List.of(new WatchUpdate.Changed(keys.put("/_gone", "1"))));
        plain.live().tick(kit.clock().instant());
        assertThat(lines(plain)).contains("/_gone");
        assertThat(reads).isEmpty();

        keys.delete("/_gone");
        plain.loader().reload(TreePath.ROOT);
        reads.removeFirst().run();
        assertThat(lines(plain)).containsExactly("/", "/a");
    }

    @Test
    void rereadsKeyIfItsTtlElapsesWithoutExpiryEvent() {
        keys.use(ApiVersion.V2);
        Duration ttl = Duration.ofSeconds(5);
        Instant end = kit.clock().instant().plus(ttl);
        model.open(TreePath.ROOT);
        model.live()
                .accept(List.of(
                        new WatchUpdate.Changed(keys.put("/gone", "v", ttl)),
                        new WatchUpdate.Changed(keys.put("/refreshed", "v", ttl))));
        keys.put("/refreshed", "v");
        kit.clock().advance(ttl.plusSeconds(1));
        model.live().tick(end.plusSeconds(1));
        assertThat(lines(model)).containsExactly("/", "/gone", "/refreshed");
        model.live().tick(end.plusSeconds(3));
        assertThat(lines(model)).containsExactly("/", "/refreshed");
        assertThat(model.treeProperty()
                        .get()
                        .entry(TreePath.of("/refreshed"))
                        .orElseThrow()
                        .expiration())
                .isEmpty();
    }

    @Test
    void rereadsSilentlyRefreshedKeyEachTimeItsTtlElapses() {
        keys.use(ApiVersion.V2);
        keys.write(Write.put(Key.of("/kept"), Bytes.of("v"), new Ttl.Seconds(5)));
        model.open(TreePath.ROOT);
        for (int end = 10; end <= 20; end += 5) {
            keys.write(new Write.SetTtl(Key.of("/kept"), new Ttl.Seconds(end), Guard.PRESENT));
            model.live().tick(kit.clock().instant().plusSeconds(end - 2));
            assertThat(model.treeProperty()
                            .get()
                            .entry(TreePath.of("/kept"))
                            .orElseThrow()
                            .expiration())
                    .contains(kit.clock().instant().plusSeconds(end));
        }
    }

    @Test
    void writeToHiddenKeyDoesNotSuppressEarlierWatchEvents() {
        keys.use(ApiVersion.V2);
        keys.put("/a", "1");
        model.open(TreePath.ROOT);
        WatchUpdate before = new WatchUpdate.Changed(keys.put("/b", "2"));
        model.live().acceptSilent(keys.put("/_mine", "3"));
        assertThat(lines(model)).containsExactly("/", "/_mine", "/a");
        model.live().accept(List.of(before));
        assertThat(lines(model)).containsExactly("/", "/_mine", "/a", "/b");
        model.live().acceptSilent(keys.delete("/_mine"));
        assertThat(lines(model)).containsExactly("/", "/a", "/b");
    }

    @Test
    void rangeSelectionFollowsVisibleLines() {
        keys.put("/a", "1");
        keys.put("/b", "1");
        keys.put("/c", "1");
        model.open(TreePath.ROOT);
        model.selection().selectLine(KeyNodes.line("/a"), SelectMode.ONLY);
        model.selection().selectLine(KeyNodes.line("/c"), SelectMode.EXTEND);
        assertThat(model.selectedKeys()).containsExactly(TreePath.of("/a"), TreePath.of("/b"), TreePath.of("/c"));
        assertThat(model.selectedProperty().get()).contains(TreePath.of("/c"));
        model.selection().selectLine(KeyNodes.line("/b"), SelectMode.TOGGLE);
        assertThat(model.selectedKeys()).containsExactly(TreePath.of("/a"), TreePath.of("/c"));
        model.live().accept(List.of(new WatchUpdate.Changed(keys.delete("/a"))));
        assertThat(model.selectedKeys()).containsExactly(TreePath.of("/c"));
        model.selection().selectSiblings();
        assertThat(model.selectedKeys()).containsExactly(TreePath.of("/b"), TreePath.of("/c"));
    }

    @Test
    void limitsSelectionSizeAndCountsOmittedKeys() {
        keys.putMany(Selection.MAX_KEYS + 1, i -> "/d/k%05d".formatted(i), "v");
        model.open(TreePath.ROOT);
        model.open(TreePath.of("/d"));
        model.selection().selectLine(KeyNodes.line("/d/k00000"), SelectMode.ONLY);
        model.selection().selectLine(KeyNodes.line(last(Selection.MAX_KEYS - 1)), SelectMode.EXTEND);
        assertThat(model.selectedKeys()).hasSize(Selection.MAX_KEYS);
        assertThat(model.selectionProperty().get().omittedCount()).isZero();
        model.selection().selectLine(KeyNodes.line(last(Selection.MAX_KEYS)), SelectMode.EXTEND);
        assertThat(model.selectedKeys()).hasSize(Selection.MAX_KEYS);
        assertThat(model.selectionProperty().get().omittedCount()).isEqualTo(1);
        model.selection().selectSiblings();
        assertThat(model.selectionProperty().get().omittedCount()).isEqualTo(1);
        model.selection().selectLine(KeyNodes.line(last(Selection.MAX_KEYS)), SelectMode.TOGGLE);
        assertThat(model.selectionProperty().get().omittedCount()).isEqualTo(1);
        model.selection().selectLine(KeyNodes.line("/d/k00000"), SelectMode.TOGGLE);
        assertThat(model.selectedKeys()).hasSize(Selection.MAX_KEYS - 1);
        assertThat(model.selectionProperty().get().omittedCount()).isZero();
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

    /** Returns a model that reads immediately, but queues the responses for the test to deliver. */
    private KeyTreeViewModel slowModel(Deque<Runnable> responses) {
        return new KeyTreeViewModel(
                TreePath.ROOT,
                keys.hiddenPrefix(),
                new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), responses::add))),
                Object::toString);
    }
}
