package io.e3fx.app.keys.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.events.EventsViewModel.Past;
import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventsViewModelTest {

    private static final Coverage COVERAGE = new Coverage(2, 10, false, true);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final List<Long> limits = new ArrayList<>();
    private final Background background = new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run));
    private final List<Event> history = new ArrayList<>();
    private final List<String> requested = new ArrayList<>();

    @Test
    void loadsHistoryWhenShownAndAppendsEvents() {
        EventsViewModel model = withHistory();
        history.add(set("/a", 2));
        model.accept(List.of(new WatchUpdate.Reload(3), changed("/a", 4)));
        assertThat(requested).isEmpty();
        model.visibleProperty().set(true);
        model.accept(List.of(changed("/b", 5)));
        assertThat(requested).containsExactly("/");
        assertThat(keys(model)).containsExactly("/b", "/a", "/a");
        assertThat(model.stateProperty().get().past()).isEqualTo(new Past.Read(COVERAGE));
    }

    @Test
    void reloadsHistoryAfterWatchGap() {
        EventsViewModel model = withHistory();
        model.visibleProperty().set(true);
        history.add(set("/missed", 7));
        model.accept(List.of(new WatchUpdate.Reload(8)));
        assertThat(keys(model)).containsExactly("/missed");
    }

    @Test
    void withoutHistoryShowsAlreadyReceivedEventsForNewPath() {
        EventsViewModel model =
                new EventsViewModel(TreePath.ROOT, Optional.empty(), Optional.empty(), background, kit.clock());
        model.visibleProperty().set(true);
        kit.clock().advance(Duration.ofSeconds(10));
        Instant reloaded = kit.clock().instant();
        model.accept(List.of(new WatchUpdate.Reload(3), changed("/a/x", 4), changed("/b/x", 5)));
        kit.clock().advance(Duration.ofSeconds(10));
        model.follow(Watch.subtree(TreePath.of("/a")));
        assertThat(keys(model)).containsExactly("/a/x");
        assertThat(model.stateProperty().get().past()).isEqualTo(new Past.Unavailable(reloaded));
    }

    @Test
    void buffersEventsWhilePaused() {
        EventsViewModel model = withHistory();
        model.visibleProperty().set(true);
        model.pausedProperty().set(true);
        model.accept(List.of(changed("/a", 4)));
        assertThat(keys(model)).isEmpty();
        model.pausedProperty().set(false);
        assertThat(keys(model)).containsExactly("/a");
    }

    @Test
    void searchesOlderRevisionsOnlyOnRequest() {
        EventsViewModel model = withHistory();
        model.visibleProperty().set(true);
        history.add(set("/old", 2));
        model.searchFurther();
        assertThat(keys(model)).containsExactly("/old");
        model.searchFurther();
        model.accept(List.of(new WatchUpdate.Reload(8)));
        model.searchFurther();
        model.follow(Watch.subtree(TreePath.of("/a")));
        assertThat(limits).containsExactly(1_000L, 10_000L, 20_000L, 1_000L, 10_000L, 1_000L);
    }

    private EventsViewModel withHistory() {
        PastKeys past = new PastKeys(new KitKeys(kit, ApiVersion.V3), (key, _, maxRevisions, sink) -> {
            requested.add(key.toString());
            limits.add(maxRevisions);
            history.stream().map(Event::toWriteEvent).forEach(sink);
            return COVERAGE;
        });
        return new EventsViewModel(TreePath.ROOT, Optional.of(past), Optional.empty(), background, kit.clock());
    }

    private static List<String> keys(EventsViewModel model) {
        return model.stateProperty().get().events().stream()
                .map(seen -> seen.event().node().path())
                .map(TreePath::toString)
                .toList();
    }

    private static WatchUpdate changed(String key, long index) {
        return new WatchUpdate.Changed(set(key, index));
    }

    private static Event set(String key, long index) {
        return KeyNodes.set(KeyNodes.key(key, "v", index));
    }
}
