package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.page.Freshness;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyCount.Precision;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Partial listings and key counts. */
class PagesAndCountsTest {

    private static final TreePath BIG = TreePath.of("/big");
    private static final Predicate<SentRequest> COUNT =
            request -> request.message().toString().contains("count_only");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT,
            Optional.empty(),
            new LiveReads(keys, new Background(kit.clock().executor("test"), new FxMailbox(kit.clock(), results::add))),
            Object::toString);

    @Test
    void showsFirstPageWhileDirectoryIsStillIncomplete() {
        Hold rest = openFirstPage();

        assertThat(rows().size()).isEqualTo(PageSize.FIRST_KEYS - 1);
        assertThat(model.treeProperty().get().directory(BIG)).isEmpty();
        TreeLines lines = model.linesProperty().get();
        assertThat(lines.get(lines.size() - 1).row()).isInstanceOf(TreeRow.Loading.class);
        model.select(Optional.of(BIG.child("k299")));
        assertThat(model.selectedKeys()).containsExactly(BIG.child("k299"));
        model.select(Optional.of(BIG.child("k000")));
        model.selection().selectLine(new LineId(BIG, true), SelectMode.EXTEND);
        assertThat(model.selectionProperty().get().isPartial()).isTrue();
        model.select(Optional.of(BIG.child("k000")));
        model.selection().selectSiblings();
        assertThat(model.selectionProperty().get().isPartial()).isTrue();

        rest.release();
        settle();
        model.selection().selectSiblings();
        assertThat(model.selectedKeys()).hasSize(300);
        assertThat(model.selectionProperty().get().isPartial()).isFalse();
    }

    @Test
    void changesDuringTheLoadSurviveAnyNumberOfLaterEvents() {
        Hold rest = openFirstPage();

        watch(keys.delete("/big/k000"));
        watch(keys.delete("/big/k299"));
        watch(keys.put("/big/new/a", "v"));
        assertThat(rows().find(BIG.child("k000"))).isEmpty();
        long revision = keys.etcdIndex();
        for (int i = 1; i <= 1_000; i++) {
            watch(KeyNodes.set(KeyNodes.key("/busy", "v", revision + i)));
        }
        rest.release();
        settle();

        assertThat(rows().keyCount()).isEqualTo(298);
        assertThat(rows().find(BIG.child("new"))).isPresent();
    }

    @Test
    void loadLosesNoKeysDespiteWatchGapAndLostResponse() {
        Hold rest = openFirstPage();

        keys.delete("/big/k000");
        // The client resends a read once.
        keys.traffic().dropNextResponse(PagesAndCountsTest::isLaterPage);
        keys.traffic().dropNextResponse(PagesAndCountsTest::isLaterPage);
        model.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(model.loader().freshnessProperty().get()).isEqualTo(Freshness.RELOADING);
        rest.release();
        pass(5);
        model.live()
                .accept(List.of(new WatchUpdate.Live(keys.cluster().endpoints().getFirst(), keys.etcdIndex())));
        settle();

        assertThat(rows().size()).isEqualTo(299);
        assertThat(model.loader().status(BIG)).isEmpty();
    }

    @Test
    void largeOnlyChildIsNotListedWithItsParent() {
        keys.putMany(1001, i -> "/big/flat/k" + i, "v");
        model.open(TreePath.ROOT);
        settle();
        model.previews().add(new RowPreviews.Viewport(() -> Stream.of(TreeEntry.directory(BIG, 0)), () -> {}));
        model.counts().setActive(true);
        settle();

        model.expand(BIG);
        settle();

        assertThat(model.treeProperty().get().loadedDirectories()).containsExactly(TreePath.ROOT, BIG);
    }

    @Test
    void cancelledLoadKeepsItsRowsAndStaysIncomplete() {
        Hold rest = openFirstPage();

        model.loader().cancel(BIG);
        rest.release();
        settle();
        assertThat(rows().size()).isEqualTo(PageSize.FIRST_KEYS - 1);

        model.loader().retry(model.loader().status(BIG).orElseThrow());
        settle();
        assertThat(rows().size()).isEqualTo(300);
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void recountsOnlyWhileVisibleAndOnlyAfterCreateOrDelete(ApiVersion api) {
        keys.use(api);
        startCounting();
        assertThat(count(BIG)).contains(new KeyCount(2, Precision.EXACT));
        assertThat(count(TreePath.of("/other"))).as("not visible").isEmpty();

        watch(keys.put("/big/a", "changed"));
        keys.traffic().takeRequests();
        pass(5);
        assertThat(keys.traffic().takeRequests()).isEmpty();

        model.counts().setActive(false);
        watch(keys.put("/big/d/c", "v"));
        pass(5);
        assertThat(count(BIG)).contains(new KeyCount(3, Precision.OUTDATED));

        model.counts().setActive(true);
        pass(1);
        assertThat(count(BIG)).contains(new KeyCount(3, Precision.EXACT));
        assertThat(model.counts().totalProperty().get()).contains(new KeyCount(4, Precision.EXACT));
    }

    @Test
    void countIsOutdatedAfterConcurrentWriteUntilNextRecount() {
        Hold slow = keys.traffic().holdNextResponse(COUNT);
        startCounting();
        watch(keys.put("/new", "v"));
        slow.release();
        pass(5);

        assertThat(count(TreePath.ROOT))
                .as("the budget rests after a slow count")
                .contains(new KeyCount(4, Precision.OUTDATED));
        assertThat(count(BIG)).contains(new KeyCount(2, Precision.EXACT));
        pass(2);
        assertThat(count(TreePath.ROOT)).contains(new KeyCount(4, Precision.EXACT));
    }

    @Test
    void countsAtThePastRevision() {
        startCounting();

        model.live()
                .readFrom(new KeySource.Past(
                        2,
                        ((V3Client) keys.cluster().otherClient(ApiVersion.V3))
                                .at(2)
                                .keys()));
        assertThat(count(BIG)).isEmpty();
        pass(1);

        assertThat(count(BIG)).contains(new KeyCount(1, Precision.EXACT));
    }

    @Test
    void countOfPartlyReadableDirectoryIsLowerBound() {
        startCounting();
        keys.cluster().enableAuth();
        ConnectionSettings ann = ConnectionSettings.of(keys.cluster().endpoints())
                .with(keys.api())
                .withEnvironment(kit.environment())
                .withCredentials(keys.cluster().addUser("ann", "/big/"), Accounts.UNKNOWN);
        try (ClusterClient client = Clients.open(ann, ann.options())) {
            model.live().readFrom(new KeySource.Live(client.keys()));
            pass(1);

            assertThat(count(BIG)).contains(new KeyCount(2, Precision.EXACT));
            assertThat(count(TreePath.ROOT)).contains(new KeyCount(2, Precision.AT_LEAST));
        }
    }

    private void startCounting() {
        List.of("/big/a", "/big/d/b", "/other/c").forEach(key -> keys.put(key, "v"));
        model.previews().add(new RowPreviews.Viewport(() -> Stream.of(TreeEntry.directory(BIG, 0)), () -> {}));
        model.open(TreePath.ROOT);
        model.counts().setActive(true);
        pass(2);
    }

    private Hold openFirstPage() {
        keys.putMany(300, "/big/k%03d"::formatted, "v");
        model.open(TreePath.ROOT);
        settle();
        Hold rest = keys.traffic().holdNextResponse(PagesAndCountsTest::isLaterPage);
        model.open(BIG);
        settle();
        return rest;
    }

    private static boolean isLaterPage(SentRequest request) {
        return request.message().orElse(null) instanceof RangeRequest range && range.getLimit() > 100;
    }

    private Children rows() {
        return model.treeProperty().get().listed(BIG).orElseThrow().children();
    }

    private Optional<KeyCount> count(TreePath directory) {
        return model.counts().of(TreeEntry.directory(directory, 0));
    }

    private void watch(Event event) {
        model.live().accept(List.of(new WatchUpdate.Changed(event)));
    }

    private void pass(int seconds) {
        settle();
        for (int i = 0; i < seconds; i++) {
            kit.clock().advance(Duration.ofSeconds(1));
            model.live().tick(kit.clock().instant());
            settle();
        }
    }

    private void settle() {
        kit.clock().advance(Duration.ZERO);
        while (!results.isEmpty()) {
            results.remove().run();
            kit.clock().advance(Duration.ZERO);
        }
    }
}
