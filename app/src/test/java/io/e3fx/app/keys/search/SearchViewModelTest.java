package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.search.Query.Place;
import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.search.SearchInput.Choices;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.session.KitKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SearchViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final Queue<Runnable> pulses = new ConcurrentLinkedQueue<>();
    private final Background background = new Background(
            kit.clock().executor("test"),
            new FxMailbox(kit.clock(), kit.clock().include(pulses::add, this::runPulses)::execute));
    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private SearchViewModel model = new SearchViewModel(keys, Key.ROOT, '/', background);

    private void use(ApiVersion api) {
        keys.use(api);
        model = new SearchViewModel(keys, Key.ROOT, '/', background);
    }

    private void runPulses() {
        while (!pulses.isEmpty()) {
            pulses.remove().run();
        }
    }

    /** Hits arrive in batches, ten per second. */
    private void deliverHits() {
        kit.clock().advance(Duration.ofMillis(200));
    }

    private static SearchInput form(String directory, String words) {
        return new SearchInput(Key.of(directory), words, Case.IGNORED, Kind.WORDS, Place.NAMES_AND_VALUES, Choices.ANY);
    }

    private boolean hasEnded() {
        return model.stateProperty().get() instanceof State.Ended;
    }

    private List<String> found() {
        return model.hits().stream().map(hit -> hit.key().toString()).toList();
    }

    @ParameterizedTest
    @EnumSource
    void findsKeysAtAnyDepth(ApiVersion api) {
        use(api);
        keys.put("/a/b/c/deep", "needle");
        keys.put("/a/needle/other", "x");
        keys.put("/z", "nothing");
        model.search(form("/", "needle"));
        deliverHits();
        assertThat(found()).containsExactlyInAnyOrder("/a/b/c/deep", "/a/needle");
        assertThat(model.stateProperty().get()).isEqualTo(new State.Ended(new End.Done(0)));
        assertThat(model.scannedProperty().get()).isEqualTo(7);

        model.search(form("/a/b", "needle"));
        assertThat(model.hits()).isEmpty();
        deliverHits();
        assertThat(hasEnded()).isTrue();
        assertThat(found()).containsExactly("/a/b/c/deep");
    }

    @Test
    void limitsHits() {
        keys.putMany(Search.MAX_HITS + 1, number -> "/many/" + number, "");
        model.search(form("/many", ""));
        deliverHits();
        assertThat(model.hits()).hasSize(Search.MAX_HITS);
        assertThat(model.stateProperty().get()).isEqualTo(new State.Ended(new End.Full()));
    }

    @Test
    void filtersByChangeSincePageOpened() {
        keys.put("/old", "");
        model.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        keys.put("/new", "");
        model.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        Choices changed = new Choices(SearchInput.Lifetime.ANY, SearchInput.Size.ANY, SearchInput.Change.SINCE_OPENED);
        model.search(new SearchInput(Key.ROOT, "", Case.IGNORED, Kind.WORDS, Place.NAMES, changed));
        deliverHits();
        assertThat(hasEnded()).isTrue();
        assertThat(found()).containsExactly("/new");
    }

    @Test
    void countsAndSkipsUnreadableDirectories() {
        use(ApiVersion.V2);
        keys.put("/secret/needle", "");
        keys.put("/open/needle", "");
        TestCluster cluster = keys.cluster();
        cluster.http("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"secret\"}");
        cluster.http(
                "PUT",
                "/v2/auth/roles/guest",
                "{\"role\":\"guest\",\"permissions\":{\"kv\":{\"read\":[\"/\",\"/open*\"],\"write\":[]}}}");
        cluster.http("PUT", "/v2/auth/enable", "");
        model.search(form("/", "needle"));
        deliverHits();
        assertThat(model.stateProperty().get()).isEqualTo(new State.Ended(new End.Done(1)));
        assertThat(found()).containsExactly("/open/needle");
    }

    @Test
    void stopInterruptsReadAndKeepsHits() {
        use(ApiVersion.V2);
        keys.putAll(Map.of("/needle", "", "/slow/needle", "", "/slow/below/needle", ""));
        Hold response =
                keys.traffic().holdNextResponse(request -> request.target().contains("/slow"));
        model.search(form("/", "needle"));
        deliverHits();
        assertThat(model.stateProperty().get()).isEqualTo(new State.Running());

        model.stop();
        kit.clock().settle();
        response.release();
        deliverHits();
        assertThat(keys.takeReads()).containsExactly("/", "/slow");
        assertThat(model.stateProperty().get()).isEqualTo(new State.Stopped());
        assertThat(found()).containsExactly("/needle");
    }

    @Test
    void reportsInvalidExpression() {
        model.search(new SearchInput(Key.ROOT, "(", Case.EXACT, Kind.EXPRESSION, Place.NAMES, Choices.ANY));
        assertThat(model.stateProperty().get()).isInstanceOf(State.InvalidPattern.class);
    }
}
