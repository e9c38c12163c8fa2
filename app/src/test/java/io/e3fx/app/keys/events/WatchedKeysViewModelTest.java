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
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WatchedKeysViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final MarkedKeys marked = new MarkedKeys();
    private final Set<Long> own = new HashSet<>();
    private final WatchedKeysViewModel model = new WatchedKeysViewModel(
            marked,
            event -> own.contains(event.node().modRevision()),
            Duration.ZERO,
            new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)),
            kit.clock());

    private void accept(Event... events) {
        model.accept(List.of(events).stream()
                .<WatchUpdate>map(WatchUpdate.Changed::new)
                .toList());
    }

    private List<String> reported() {
        return model.unseenProperty().get().stream()
                .map(seen -> seen.kind() + " " + seen.event().node().path())
                .toList();
    }

    @Test
    void reportsChangesOfMarkedKeysAndDirectories() {
        keys.use(ApiVersion.V2);
        marked.toggle(TreePath.of("/key"));
        marked.toggle(TreePath.of("/app"));
        accept(keys.put("/key", "1"), keys.put("/key2", "1"), keys.put("/app/in/it", "1"));
        assertThat(reported()).containsExactly("CREATED /app/in/it", "CREATED /key");
        accept(keys.put("/key", "2"), keys.deleteTree("/app"));
        assertThat(reported()).startsWith("DELETED /app", "CHANGED /key").hasSize(4);
        model.markAllSeen();
        assertThat(reported()).isEmpty();
        marked.toggle(TreePath.of("/key"));
        accept(keys.put("/key", "3"));
        assertThat(reported()).isEmpty();
    }

    @Test
    void reportsChangesOfMarkedKeyThatHasKeysBelowIt() {
        marked.toggle(TreePath.of("/app").asOwnKey());
        accept(keys.put("/app/below", "1"), keys.put("/app", "1"));
        assertThat(reported()).containsExactly("CREATED /app");
    }

    @Test
    void omitsOwnChangeEvenIfEventArrivesBeforeWriteResponse() {
        marked.toggle(TreePath.of("/key"));
        Event early = keys.put("/key", "1");
        own.add(early.node().modRevision());
        accept(early);
        assertThat(reported()).isEmpty();
        Event late = keys.put("/key", "2");
        accept(late, keys.put("/key", "theirs"));
        own.add(late.node().modRevision());
        model.publish();
        assertThat(reported()).containsExactly("CHANGED /key");
    }

    @Test
    void delaysChangeNotification() {
        WatchedKeysViewModel delayed = new WatchedKeysViewModel(
                marked,
                event -> own.contains(event.node().modRevision()),
                WatchedKeysViewModel.PAUSE,
                new Background(_ -> {}, new FxMailbox(kit.clock(), Runnable::run)),
                kit.clock());
        marked.toggle(TreePath.of("/key"));
        delayed.accept(List.of(new WatchUpdate.Changed(keys.put("/key", "1"))));
        delayed.publish();
        assertThat(delayed.unseenProperty().get()).isEmpty();
        kit.clock().advance(WatchedKeysViewModel.PAUSE);
        delayed.publish();
        assertThat(delayed.unseenProperty().get()).hasSize(1);
    }

    @Test
    void keepsOnlyNewestChangesIfThereAreTooMany() {
        marked.toggle(TreePath.of("/many"));
        accept(IntStream.rangeClosed(0, EventRing.MAX_EVENTS)
                .mapToObj(number -> keys.put("/many/" + number, ""))
                .toArray(Event[]::new));
        assertThat(reported()).hasSize(EventRing.MAX_EVENTS).doesNotContain("CREATED /many/0");
    }
}
