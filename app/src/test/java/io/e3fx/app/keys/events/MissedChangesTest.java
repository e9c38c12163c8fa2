package io.e3fx.app.keys.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MissedChangesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final MarkedKeys marked = new MarkedKeys();
    private final MissedChanges model = new MissedChanges(
            marked,
            TreePath.ROOT,
            keys.revisions(),
            new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));

    private void watch(String... paths) {
        Stream.of(paths).map(TreePath::of).forEach(marked::toggle);
        reconnect();
    }

    private void reconnect() {
        long now = keys.etcdIndex();
        keys.cluster().compact(now);
        model.accept(List.of(
                new WatchUpdate.Reload(now), new WatchUpdate.Live(keys.member().endpoint(), now)));
    }

    private void deliver(Event event) {
        model.accept(List.of(new WatchUpdate.Changed(event)));
    }

    private List<String> reported() {
        return model.missedProperty().get().stream()
                .map(missed -> missed.path() + (missed.isCertain() ? "" : "?"))
                .toList();
    }

    @Test
    void reportsOnlyThePathsThatChangedDuringTheGap() {
        List.of("/same", "/put", "/gone", "/shrunk/a", "/shrunk/b", "/swapped/a", "/live/a", "/live/b")
                .forEach(key -> keys.put(key, "1"));
        watch("/same", "/put", "/gone", "/shrunk", "/swapped", "/live", "/new", "/absent");
        deliver(keys.put("/live/c", "1"));
        deliver(keys.put("/live/d", "1"));
        deliver(keys.put("/live/a", "2"));
        deliver(keys.delete("/live/b"));
        assertThat(reported()).isEmpty();

        List.of("/put", "/new", "/swapped/b", "/same2").forEach(key -> keys.put(key, "2"));
        List.of("/gone", "/shrunk/a", "/swapped/a").forEach(keys::delete);
        reconnect();
        assertThat(reported()).containsExactlyInAnyOrder("/put", "/gone", "/shrunk", "/swapped", "/new");

        model.markAllSeen();
        keys.put("/other", "1");
        reconnect();
        assertThat(reported()).isEmpty();
    }

    @Test
    void doesNotListADirectoryAboveTheLimit() {
        keys.putMany(GapCheck.MAX_KEYS, number -> "/many/" + number, "");
        watch("/many");
        keys.put("/other", "1");
        reconnect();
        assertThat(reported()).isEmpty();

        deliver(keys.put("/many/more", ""));
        keys.put("/other", "2");
        reconnect();
        assertThat(reported()).containsExactly("/many?");

        keys.delete("/many/1");
        reconnect();
        assertThat(reported()).containsExactly("/many");
    }
}
