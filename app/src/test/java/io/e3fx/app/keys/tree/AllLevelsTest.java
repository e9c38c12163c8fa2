package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.DirectoryTableViewModel.Status;
import io.e3fx.app.keys.tree.TableOrder.Property;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The table of a directory with the keys of all its levels. */
class AllLevelsTest {
    private static final TreePath DIRECTORY = TreePath.of("/d");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Queue<Runnable> results = new ArrayDeque<>();
    private final Background background = new Background(work::add, new FxMailbox(kit.clock(), results::add));
    private KeyTreeViewModel tree;
    private DirectoryTableViewModel table;

    @ParameterizedTest
    @EnumSource
    void sortsTheKeysOfAllLevelsByTtlAndByModification(ApiVersion api) {
        keys.use(api);
        keys.put("/d/b/c/soon", "1", Duration.ofMinutes(1));
        keys.put("/d/top", "1");
        keys.put("/d/a/late", "1", Duration.ofHours(1));
        keys.put("/d-beside/k", "1");
        open();

        assertThat(names()).containsExactly("a/late", "b/c/soon", "top");
        assertThat(sortedBy(Property.TTL)).containsExactly("b/c/soon", "a/late", "top");
        assertThat(sortedBy(Property.MODIFIED)).containsExactly("b/c/soon", "top", "a/late");
        watch(keys.put("/d/b/new", "1"));
        assertThat(names()).endsWith("b/new");
        assertThat(tree.treeProperty().get().loadedDirectories()).containsExactly(TreePath.ROOT, DIRECTORY);
    }

    @Test
    void unusualNamesStayDistinct() {
        List.of("/d", "/d/", "/d/(d)", "/d/a", "/d/a/").forEach(key -> keys.put(key, "1"));
        keys.cluster().put(Bytes.of(new byte[] {'/', 'd', '/', -1, '/', -2}), Bytes.of("1"), 0);
        open();

        assertThat(names()).containsExactly("(/d)", "\"\"", "\"(d)\"", "a", "\"a/\"", "\"\\xff/\\xfe\"");
    }

    @ParameterizedTest
    @EnumSource
    void liveRowsEqualANewListing(ApiVersion api) {
        keys.use(api);
        keys.put("/d/stays", "1");
        open();
        Random random = new Random(7);
        for (int step = 0; step < 150; step++) {
            boolean isDuringListing = step % 3 == 0;
            if (isDuringListing) {
                tree.descendants().reload();
                runAll(work);
            }
            for (int i = 0; i < 3; i++) {
                changeAtRandom(random);
            }
            List<String> live = versions();
            tree.live().accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
            assertThat(live).as("step %d", step).isEqualTo(versions());
        }
    }

    private void changeAtRandom(Random random) {
        String path = IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(_ -> List.of("a", "a-", "b").get(random.nextInt(3)))
                .collect(Collectors.joining("/", "/d/", ""));
        boolean isV2 = keys.api() == ApiVersion.V2;
        if (keys.paths().contains(path) && isV2) {
            watch(keys.value(path).isPresent() ? keys.delete(path) : keys.deleteTree(path));
        } else if (!isV2 && keys.cluster().entry(path).isPresent() && random.nextInt(4) > 0) {
            watch(keys.delete(path));
        } else if (!isV2 || TreePath.of(path).ancestors().stream().noneMatch(this::hasValue)) {
            watch(keys.put(path, "v"));
        }
    }

    private boolean hasValue(TreePath path) {
        return keys.value(path.toString()).isPresent();
    }

    @Test
    void commandsTakeOnlyTheKeysOfSelectedRowsThatStillExist() {
        List.of("/d/a", "/d/a/below", "/d/b/c", "/d/b/gone").forEach(key -> keys.put(key, "1"));
        open();
        List.of(0, 2, 3)
                .forEach(row ->
                        tree.selection().selectRow(table.rows().get(row).key(), SelectMode.TOGGLE, table.rows()));
        long seen = table.rows().get(2).modRevision();

        watch(keys.put("/d/b/c", "changed"));
        watch(keys.delete("/d/b/gone"));
        watch(keys.put("/d/b/gone", "again"));

        assertThat(tree.selectedKeys())
                .containsExactly(
                        TreePath.of("/d/a").asOwnKey(), TreePath.of("/d/b/c").asOwnKey());
        assertThat(tree.selection().count()).isEqualTo(2);
        assertThat(tree.selection().modRevisions((_, _) -> false)).containsEntry(TreePath.of("/d/b/c"), seen);

        table.setAllLevels(false);
        assertThat(names()).containsExactly("a", "b");
        assertThat(tree.selectedKeys()).isEmpty();
    }

    @Test
    void takesNoMoreRequestsThanAFlatDirectoryOfThatSize() {
        keys.putMany(3000, i -> "/d/%d/%d/k".formatted(i % 50, i), "v");
        keys.putMany(3000, i -> "/flat/" + i, "v");
        open();
        table.setAllLevels(false);
        keys.traffic().takeRequests();

        tree.open(TreePath.of("/flat"));
        table.show(TreePath.of("/flat"));
        assertThat(sortedBy(Property.TTL)).hasSize(3000);
        int flat = keys.traffic().takeRequests().size();

        table.show(DIRECTORY);
        table.setAllLevels(true);
        assertThat(sortedBy(Property.TTL)).hasSize(3000);
        assertThat(table.status()).isEqualTo(Status.SORTED);
        assertThat(keys.traffic().takeRequests()).hasSizeLessThanOrEqualTo(flat);

        watch(keys.put("/d/7/new", "v"));
        keys.traffic().takeRequests();
        assertThat(names()).hasSize(3001);
        assertThat(keys.traffic().takeRequests()).isEmpty();
    }

    @Test
    void v2ShowsExpiringDirectoriesAndSilentRefreshesButNoHiddenKeys() {
        keys.use(ApiVersion.V2);
        keys.write(new DirectoryWrite.Create(TreePath.of("/d/session").key(), Ttl.of(Duration.ofHours(1))));
        keys.put("/d/session/k", "1", Duration.ofSeconds(10));
        open();
        tree.live().acceptSilent(keys.put("/d/_hidden/k", "1"));
        assertThat(names()).containsExactly("session", "session/k");

        keys.write(new Write.SetTtl(TreePath.of("/d/session/k").key(), new Ttl.Seconds(100), Guard.PRESENT));
        kit.clock().advance(Duration.ofSeconds(15));
        tree.descendants()
                .readOverdue(kit.clock().instant(), () -> List.of(table.rows().get(1)));
        names();
        assertThat(table.rows().get(1).expiration().orElseThrow())
                .isAfter(kit.clock().instant());

        watch(keys.deleteTree("/d"));
        assertThat(names()).isEmpty();
    }

    @Test
    void markerOfE3wIsNoRowOnceItsValueIsKnown() {
        keys.put("/d/a", KeyEntry.MARKER);
        keys.put("/d/a/k", "1");
        open();
        tree.open(TreePath.of("/d/a"));
        tree.previews()
                .add(new RowPreviews.Viewport(
                        () -> IntStream.range(0, table.listed().size()).mapToObj(table.listed()::get), () -> {}));

        tree.previews().tick();

        assertThat(names()).containsExactly("a/k");
        assertThat(tree.treeProperty().get().entry(TreePath.of("/d/a").asOwnKey()))
                .isEmpty();
    }

    @Test
    void narrowedWatchFreezesTheRowsAndRevivesNoKey() {
        keys.put("/d/a/k", "1");
        open();
        watch(keys.put("/d/a/deleted", "1"));
        tree.live()
                .accept(List.of(
                        new WatchUpdate.Narrowed(keys.cluster().endpoints().getFirst(), keys.etcdIndex(), Set.of())));
        keys.delete("/d/a/deleted");
        assertThat(table.isFrozen()).isTrue();

        tree.reloadAll();

        assertThat(names()).containsExactly("a/k");
    }

    @Test
    void failedReloadShowsNoOutdatedRowsAndIsRetried() {
        keys.put("/d/a/k", "1");
        open();
        keys.member().kill();
        tree.reloadAll();
        assertThat(names()).isEmpty();
        assertThat(table.loadStatus()).containsInstanceOf(TreeRow.Unreadable.class);

        keys.member().start();
        tree.live().recover();

        assertThat(names()).containsExactly("a/k");
    }

    @Test
    void hiddenTableIsListedAgainOnlyWhenItIsShown() {
        keys.put("/d/a/old", "1");
        open();
        table.update(false);
        keys.put("/d/a/unwatched", "1");

        tree.reloadAll();
        runAll(work);
        runAll(results);

        assertThat(table.listed().size()).isOne();
        assertThat(names()).containsExactly("a/old", "a/unwatched");
    }

    @Test
    void deniedV2DirectoryIsNotShownAsEmpty() {
        keys.use(ApiVersion.V2);
        keys.put("/d/a/k", "1");
        keys.cluster().http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"root\"}");
        keys.cluster()
                .http(
                        "PUT",
                        "/v2/auth/roles/guest",
                        "{\"role\":\"guest\",\"permissions\":{\"kv\":{\"read\":[\"/\",\"/d\"]}}}");
        keys.cluster().http("PUT", "/v2/auth/enable", "");

        open();

        assertThat(table.loadStatus()).containsInstanceOf(TreeRow.Unreadable.class);
    }

    private void open() {
        tree = new KeyTreeViewModel(
                TreePath.ROOT, keys.hiddenPrefix(), new LiveReads(keys, background), Object::toString);
        table = new DirectoryTableViewModel(tree, new SimpleObjectProperty<>(Browsing.NONE));
        tree.open(TreePath.ROOT);
        tree.open(DIRECTORY);
        tree.select(Optional.of(DIRECTORY));
        table.show(DIRECTORY);
        table.setAllLevels(true);
        names();
    }

    private void watch(Event event) {
        tree.live().accept(List.of(new WatchUpdate.Changed(event)));
    }

    private List<String> sortedBy(TableOrder.By by) {
        table.cycleOrder(by);
        return names();
    }

    private List<String> names() {
        return rows().stream().map(table::name).toList();
    }

    private List<String> versions() {
        return rows().stream()
                .map(row -> row.key() + " " + row.key().isOwnKey() + " " + row.modRevision())
                .toList();
    }

    private List<TreeEntry> rows() {
        do {
            runAll(work);
            runAll(results);
            table.update(true);
        } while (!work.isEmpty());
        return IntStream.range(0, table.rows().size())
                .mapToObj(table.rows()::get)
                .toList();
    }

    private static void runAll(Queue<Runnable> queue) {
        while (!queue.isEmpty()) {
            queue.remove().run();
        }
    }
}
