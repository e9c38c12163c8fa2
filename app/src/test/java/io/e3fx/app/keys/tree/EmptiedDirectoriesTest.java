package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What it costs the cluster that the tree notices empty directories. */
class EmptiedDirectoriesTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT,
            Optional.empty(),
            new LiveReads(keys, new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run))),
            Object::toString);

    @Test
    void doesNotCountDirectoryAfterEveryDelete() {
        keys.putMany(20, "/queue/%02d"::formatted, "");
        model.open(TreePath.ROOT);
        keys.traffic().takeRequests();

        for (int i = 0; i < 20; i++) {
            assertThat(model.isDirectory(TreePath.of("/queue"))).isTrue();
            model.live().accept(List.of(new WatchUpdate.Changed(keys.delete("/queue/%02d".formatted(i)))));
            kit.clock().advance(Duration.ofSeconds(1));
        }

        assertThat(model.isDirectory(TreePath.of("/queue"))).isFalse();
        assertThat(keys.traffic().takeRequests())
                .filteredOn(SentRequest::isRead)
                .hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void waitsTenTimesAsLongAsAFailedCountTook() {
        Queue<Runnable> counts = new ArrayDeque<>();
        EmptiedDirectories emptied = new EmptiedDirectories(
                new LiveReads(keys, new Background(counts::add, new FxMailbox(kit.clock(), Runnable::run))),
                _ -> true,
                (_, _) -> {});
        emptied.doubt(TreePath.of("/queue"));
        emptied.check();
        keys.member().kill();
        kit.clock().advance(Duration.ofSeconds(10));
        kit.clock().call(Executors.callable(counts.remove()));

        kit.clock().advance(Duration.ofSeconds(99));
        emptied.check();
        assertThat(counts).isEmpty();

        kit.clock().advance(Duration.ofSeconds(200));
        emptied.check();
        assertThat(counts).hasSize(1);
    }

    @Test
    void checksManyDirectoriesTogether() {
        keys.putMany(100, "/locks/%02d/deep/owner"::formatted, "");
        model.open(TreePath.ROOT);
        model.open(TreePath.of("/locks"));
        keys.traffic().takeRequests();

        for (int i = 0; i < 100; i++) {
            model.live().accept(List.of(new WatchUpdate.Changed(keys.delete("/locks/%02d/deep/owner".formatted(i)))));
        }
        kit.clock().advance(Duration.ofSeconds(1));

        assertThat(model.treeProperty().get().loadedDirectories()).containsExactly(TreePath.ROOT);
        assertThat(model.isDirectory(TreePath.of("/locks"))).isFalse();
        assertThat(keys.traffic().takeRequests())
                .filteredOn(SentRequest::isRead)
                .hasSizeLessThanOrEqualTo(20);
    }
}
