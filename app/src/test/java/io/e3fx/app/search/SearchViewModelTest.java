package io.e3fx.app.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.search.Query.Place;
import io.e3fx.app.search.Search.End;
import io.e3fx.app.search.SearchInput.Choices;
import io.e3fx.app.search.SearchViewModel.State;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.KeyScan;
import io.e3fx.app.session.ReadResult;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.app.session.WriteResult;
import io.e3fx.app.text.TimedPattern.Case;
import io.e3fx.app.text.TimedPattern.Kind;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Write;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SearchViewModelTest {

    private final LinkedBlockingQueue<Runnable> pulses = new LinkedBlockingQueue<>();
    private final ExecutorService threads = Scheduler.SYSTEM.executor("test");
    private final Background background = new Background(threads, new FxMailbox(Scheduler.SYSTEM, pulses::add));
    private final FakeKeys keys = new FakeKeys();
    private final SearchViewModel model = model(keys);

    private SearchViewModel model(KeyAccess access) {
        return new SearchViewModel(new KeyScan(access, Optional.empty()), Key.ROOT, '/', background);
    }

    private static SearchInput form(String directory, String words) {
        return new SearchInput(Key.of(directory), words, Case.IGNORED, Kind.WORDS, Place.NAMES_AND_VALUES, Choices.ANY);
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Runnable pulse = pulses.poll(10, TimeUnit.SECONDS);
            assertThat(pulse).as("something more happens").isNotNull();
            pulse.run();
        }
    }

    private boolean hasEnded() {
        return model.stateProperty().get() instanceof State.Ended;
    }

    private List<String> found() {
        return model.hits().stream().map(hit -> hit.key().toString()).toList();
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void keysAreFoundWhereverTheyAre() throws Exception {
        keys.put("/a/b/c/deep", "needle");
        keys.put("/a/needle/other", "x");
        keys.put("/z", "nothing");
        model.search(form("/", "needle"));
        await(() -> hasEnded() && model.hits().size() == 2);
        assertThat(found()).containsExactlyInAnyOrder("/a/b/c/deep", "/a/needle");
        assertThat(model.stateProperty().get()).isEqualTo(new State.Ended(new End.Done(0)));
        await(() -> model.lookedProperty().get() == 7);

        model.search(form("/a/b", "needle"));
        assertThat(model.hits()).isEmpty();
        await(() -> hasEnded() && !model.hits().isEmpty());
        assertThat(found()).containsExactly("/a/b/c/deep");
    }

    @Test
    void theListIsBounded() throws Exception {
        for (int number = 0; number <= Search.MOST_HITS; number++) {
            keys.put("/many/" + number, "");
        }
        model.search(form("/many", ""));
        await(() -> hasEnded() && model.hits().size() == Search.MOST_HITS);
        assertThat(model.stateProperty().get()).isEqualTo(new State.Ended(new End.Full()));
    }

    @Test
    void onlyWhatWasChangedSinceThePageWasOpenedIsFoundWhenThatIsAskedFor() throws Exception {
        keys.put("/old", "");
        model.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        keys.put("/new", "");
        model.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        Choices changed = new Choices(SearchInput.Lifetime.ANY, SearchInput.Size.ANY, SearchInput.Change.SINCE_OPENED);
        model.search(new SearchInput(Key.ROOT, "", Case.IGNORED, Kind.WORDS, Place.NAMES, changed));
        await(() -> hasEnded() && !model.hits().isEmpty());
        assertThat(found()).containsExactly("/new");
    }

    @Test
    void directoriesThatMayNotBeReadAreCountedAndOthersAreLookedAt() throws Exception {
        keys.put("/secret/needle", "");
        keys.put("/open/needle", "");
        SearchViewModel user = model(new Through(keys) {
            @Override
            public ReadResult list(Key directory, Listing listing) {
                return directory.equals(Key.of("/secret"))
                        ? refused(directory.toString())
                        : super.list(directory, listing);
            }
        });
        user.search(form("/", "needle"));
        await(() -> !user.hits().isEmpty() && user.stateProperty().get() instanceof State.Ended);
        assertThat(user.stateProperty().get()).isEqualTo(new State.Ended(new End.Done(1)));
        assertThat(user.hits()).extracting(Hit::key).containsExactly(Key.of("/open/needle"));
    }

    private static ReadResult refused(String directory) {
        return FakeKeys.refused(ErrorCode.UNAUTHORIZED, Key.of(directory)) instanceof WriteResult.NotDone(var problem)
                ? new ReadResult.Failed(problem)
                : new ReadResult.Missing(0);
    }

    @Test
    void itStopsWhileAnAnswerComesInAndKeepsWhatItHas() throws Exception {
        CountDownLatch interrupted = new CountDownLatch(1);
        SearchViewModel endless = model(new Through(keys) {
            @Override
            public ReadResult list(Key directory, Listing listing) {
                listing.begin();
                long number = 0;
                while (!Thread.currentThread().isInterrupted()) {
                    listing.child(key("/" + (number == 0 ? "needle" : number)));
                    number++;
                }
                interrupted.countDown();
                return new ReadResult.Missing(0);
            }
        });
        endless.search(form("/", "needle"));
        await(() -> !endless.hits().isEmpty());
        endless.stop();
        assertThat(interrupted.await(10, TimeUnit.SECONDS)).isTrue();
        assertThat(endless.stateProperty().get()).isEqualTo(new State.Stopped());
        assertThat(endless.hits()).hasSize(1);
    }

    @Test
    void aHalfTypedExpressionSaysSo() {
        model.search(new SearchInput(Key.ROOT, "(", Case.EXACT, Kind.EXPRESSION, Place.NAMES, Choices.ANY));
        assertThat(model.stateProperty().get()).isInstanceOf(State.Wrong.class);
    }

    private static KeyNode key(String key) {
        return new KeyNode(
                Key.of(key), Optional.of(Bytes.of("")), false, Optional.empty(), Optional.empty(), List.of(), 1, 1);
    }

    private static class Through implements KeyAccess {
        private final KeyAccess keys;

        Through(KeyAccess keys) {
            this.keys = keys;
        }

        @Override
        public ReadResult list(Key directory, Listing listing) {
            return keys.list(directory, listing);
        }

        @Override
        public WriteResult write(Write write) {
            return keys.write(write);
        }
    }
}
