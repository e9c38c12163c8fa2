package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.search.Query.Place;
import io.e3fx.app.keys.search.Search.End;
import io.e3fx.app.keys.search.SearchInput.Choices;
import io.e3fx.app.keys.search.SearchViewModel.State;
import io.e3fx.app.keys.search.SearchViewModel.Trigger;
import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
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
            new FxMailbox(kit.clock(), kit.clock().track(pulses::add, this::runPulses)::execute));
    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final LiveReads live = new LiveReads(keys, background);
    private final SearchViewModel model = new SearchViewModel(
            live, () -> KeyTree.empty(Optional.of(V2Names.HIDDEN_PREFIX)), () -> EncryptionKeys.NONE, '/');

    private void use(ApiVersion api) {
        keys.use(api);
    }

    private void runPulses() {
        while (!pulses.isEmpty()) {
            pulses.remove().run();
        }
    }

    /** Waits for the next batch of hits. Batches arrive ten times per second. */
    private void deliverHits() {
        kit.clock().advance(Duration.ofMillis(200));
    }

    private static SearchInput form(String directory, String words) {
        return new SearchInput(
                TreePath.of(directory), words, Case.IGNORED, Kind.WORDS, Place.NAMES_AND_VALUES, Choices.ANY);
    }

    private boolean hasEnded() {
        return model.state() instanceof State.Ended;
    }

    private List<String> found() {
        return model.resultsProperty().get().hits().stream()
                .map(hit -> hit.key().toString())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void findsKeysAtAnyDepth(ApiVersion api) {
        use(api);
        keys.put("/a/b/c/deep", "needle");
        keys.put("/a/needle/other", "x");
        keys.put("/z", "nothing");
        search(form("/", "needle"));
        deliverHits();
        assertThat(found()).containsExactlyInAnyOrder("/a/b/c/deep", "/a/needle");
        assertThat(model.state()).isEqualTo(new State.Ended(new End.Done(0)));
        assertThat(model.resultsProperty().get().scannedKeys()).isEqualTo(3);

        search(form("/a/b", "needle"));
        assertThat(model.resultsProperty().get().hits()).isEmpty();
        deliverHits();
        assertThat(hasEnded()).isTrue();
        assertThat(found()).containsExactly("/a/b/c/deep");
    }

    @ParameterizedTest
    @EnumSource
    void pathWithAFilterFindsTheKeysAtAnyDepthBelowIt(ApiVersion api) {
        use(api);
        List.of("/shop/a", "/shop/deep/b", "/shopping", "/old/shop/c").forEach(key -> keys.put(key, "x".repeat(2_000)));
        keys.put("/shop/small", "x");

        assertThat(findLarge("/shop/", Place.NAMES)).containsExactly("/shop/a", "/shop/deep/b");
        assertThat(model.resultsProperty().get().scannedKeys()).isEqualTo(3);
        assertThat(findLarge("/sho", Place.NAMES)).containsExactlyInAnyOrder("/shop/a", "/shop/deep/b", "/shopping");
        assertThat(findLarge("\"/shop/deep/\"", Place.NAMES)).containsExactly("/shop/deep/b");
        assertThat(findLarge("/shop/", Place.NAMES_AND_VALUES)).containsExactly("/shop/a", "/shop/deep/b");
        assertThat(findLarge("shop/", Place.NAMES)).containsExactly("/old/shop/c", "/shop/a", "/shop/deep/b");
        assertThat(findLarge("/missing/", Place.NAMES)).isEmpty();
        assertThat(hasEnded()).isTrue();
    }

    private List<String> findLarge(String path, Place place) {
        Choices large = new Choices(SearchInput.Lifetime.ANY, SearchInput.Size.KIB_1, SearchInput.Change.ANY, false);
        search(new SearchInput(TreePath.ROOT, path, Case.IGNORED, Kind.WORDS, place, large));
        deliverHits();
        return found();
    }

    private void search(SearchInput input) {
        model.search(input, Trigger.REQUEST);
    }

    private static SearchInput names(String words) {
        return new SearchInput(TreePath.ROOT, words, Case.IGNORED, Kind.WORDS, Place.NAMES, Choices.ANY);
    }

    private List<String> type(String words) {
        model.search(names(words), Trigger.TYPING);
        kit.clock().advance(Duration.ofSeconds(1));
        return found();
    }

    private void watch(Event event) {
        live.accept(List.of(new WatchUpdate.Changed(event)));
    }

    private AtomicInteger countReads() {
        AtomicInteger reads = new AtomicInteger();
        keys.traffic().beforeEach(SentRequest::isRead, _ -> reads.incrementAndGet());
        return reads;
    }

    @ParameterizedTest
    @EnumSource
    void completesTypedPath(ApiVersion api) {
        use(api);
        keys.putAll(Map.of("/app/data/one", "", "/app/date", "", "/apple", "", "/b/app", ""));
        assertThat(type("/ap")).startsWith("/app", "/apple");
        assertThat(type("data/")).containsExactly("/app/data");
        assertThat(type("/app/data/")).containsExactly("/app/data/one");
        assertThat(type("app/DAT")).containsExactly("/app/data", "/app/date");
        assertThat(type("/gone/x")).isEmpty();
    }

    private void putServices(ApiVersion api) {
        use(api);
        List.of("/service/a/leader", "/service/a/old/leader", "/service/b/leader", "/x/service/c/leader", "/app.yaml")
                .forEach(key -> keys.put(key, ""));
    }

    @ParameterizedTest
    @EnumSource
    void findsNamesByWildcard(ApiVersion api) {
        putServices(api);
        assertThat(type("*.yaml")).containsExactly("/app.yaml");
        assertThat(type("/*")).containsExactly("/app.yaml", "/service", "/x");
        assertThat(type("/*/")).containsExactly("/service", "/x");
        assertThat(type("/service/*/leader")).containsExactly("/service/a/leader", "/service/b/leader");
        assertThat(model.resultsProperty().get().isByPrefix()).isFalse();
        assertThat(model.completion()).isEmpty();
        assertThat(model.isAnchored()).isTrue();
        model.search(names("/service/*/leader"), Trigger.ALL_NAMES);
        deliverHits();
        assertThat(found()).hasSize(3).contains("/x/service/c/leader");
        for (String missing : List.of("/gone/*", "/app.yaml/*", "//*", "/service//*", "/../*", "/SERVICE/*")) {
            assertThat(type(missing)).isEmpty();
            assertThat(model.state()).as(missing).isEqualTo(new State.Ended(new End.Done(0)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void wildcardReadsOnlyItsLiteralPrefix(ApiVersion api) {
        putServices(api);
        keys.putMany(2 * Search.FIRST_KEYS, number -> "/other/" + number, "");
        AtomicInteger reads = countReads();
        assertThat(type("/serv*/b/leader")).containsExactly("/service/b/leader");
        assertThat(model.resultsProperty().get().scannedKeys()).isEqualTo(3);
        assertThat(reads.getAndSet(0)).isEqualTo(api == ApiVersion.V2 ? 5 : 1);
        assertThat(type("/serv*/**/leader")).hasSize(3);
        search(new SearchInput(TreePath.of("/x"), "/service/*", Case.EXACT, Kind.WORDS, Place.NAMES, Choices.ANY));
        deliverHits();
        assertThat(found()).isEmpty();
        assertThat(reads).hasValue(0);
        assertThat(type("leader")).hasSize(4);
    }

    @ParameterizedTest
    @EnumSource
    void wildcardCombinesWithFiltersAndWatchEvents(ApiVersion api) {
        putServices(api);
        type("/service/*");
        watch(keys.put("/service/new/leader", "", Duration.ofMinutes(5)));
        assertThat(found()).containsExactly("/service/a", "/service/b", "/service/new");
        Choices hour = new Choices(SearchInput.Lifetime.HOUR, SearchInput.Size.ANY, SearchInput.Change.ANY, false);
        search(new SearchInput(TreePath.ROOT, "/s*/*/leader", Case.EXACT, Kind.WORDS, Place.NAMES, hour));
        deliverHits();
        assertThat(found()).containsExactly("/service/new/leader");
    }

    @ParameterizedTest
    @EnumSource
    void findsLiteralStars(ApiVersion api) {
        use(api);
        keys.putAll(Map.of("/dns/*.example.com", "", "/dns/www.example.com", "/dns/x", "/route", "/dns/*"));
        assertThat(type("*.exam")).containsExactly("/dns/*.example.com");
        assertThat(type("/dns/*.exam")).containsExactly("/dns/*.example.com");
        assertThat(type("/dns/*.example.com")).hasSize(2);
        assertThat(type("\"/dns/*.example.com\"")).containsExactly("/dns/*.example.com");
        search(form("/", "/dns/*"));
        deliverHits();
        assertThat(found()).hasSize(3).contains("/route");
    }

    @Test
    void findsSiblingDirectoriesEvenIfOneDirectoryFillsFirstPage() {
        keys.putMany(Search.FIRST_KEYS + 50, number -> "/tenants/t430/" + number, "");
        keys.putMany(9 * 70, number -> "/tenants/t43" + (1 + number % 9) + "/" + number, "");
        AtomicInteger reads = countReads();
        AtomicInteger pages = new AtomicInteger();
        Hold skip = keys.traffic().holdNextResponse(request -> request.isRead() && pages.incrementAndGet() == 2);
        assertThat(type("/tenants/t4")).startsWith("/tenants/t430").hasSize(Search.FIRST_KEYS + 1);
        assertThat(model.completion()).isEmpty();
        skip.release();
        deliverHits();
        assertThat(found().subList(0, 10)).allMatch(name -> name.matches("/tenants/t43[0-9]"));
        assertThat(reads).hasValue(11);
        assertThat(model.completion()).contains("/tenants/t43");
        type("/ten");
        assertThat(model.completion()).contains("/tenants/");
    }

    @Test
    void offersNoCompletionIfSomeSiblingDirectoriesWereNotRead() {
        keys.putMany(Search.FIRST_KEYS, number -> "/aa/" + number, "");
        keys.putMany(70 * Search.MAX_SKIPS, number -> "/aa" + number / 70 + "/" + number, "");
        keys.put("/ab", "");
        AtomicInteger reads = countReads();
        assertThat(type("/a")).doesNotContain("/ab");
        assertThat(reads).hasValue(1 + Search.MAX_SKIPS);
        assertThat(model.completion()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void completionDoesNotSplitMultibyteCharacter(ApiVersion api) {
        use(api);
        keys.putAll(Map.of("/café", "", "/cafè", ""));
        type("/c");
        assertThat(model.completion()).contains("/caf");
    }

    @Test
    void typingPathSendsOneDebouncedRequest() {
        keys.putMany(2 * Search.FIRST_KEYS, number -> "/many/" + number, "");
        AtomicInteger reads = countReads();
        model.search(names("/m"), Trigger.TYPING);
        kit.clock().advance(Duration.ofMillis(50));
        assertThat(type("/many/")).hasSize(Search.FIRST_KEYS);
        assertThat(reads).hasValue(1);
        assertThat(model.state()).isEqualTo(new State.Ended(new End.FirstPage()));
        model.search(names("/many/"), Trigger.MORE);
        deliverHits();
        assertThat(found()).hasSize(2 * Search.FIRST_KEYS);
    }

    @Test
    void searchOfADrainingQueueContinuesOnlyNowAndThen() {
        keys.putMany(8 * Search.FIRST_KEYS, "/queue/%03d"::formatted, "");
        type("/queue/");
        AtomicInteger reads = countReads();

        int consumed = 6 * Search.FIRST_KEYS;
        for (int i = 0; i < consumed; i++) {
            watch(keys.delete("/queue/%03d".formatted(i)));
            kit.clock().advance(Duration.ofMillis(10));
        }
        assertThat(reads).hasValue(1);
        assertThat(model.resultsProperty().get().isOutdated()).isTrue();

        kit.clock().advance(Duration.ofSeconds(10));
        assertThat(found()).hasSize(Search.FIRST_KEYS).startsWith("/queue/" + consumed);
        assertThat(model.resultsProperty().get().isOutdated()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void reusesCachedNamesUntilWatchMissesEvents(ApiVersion api) {
        use(api);
        keys.putAll(Map.of("/d/one", "", "/d/two", ""));
        assertThat(type("ONE")).containsExactly("/d/one");
        AtomicInteger reads = countReads();
        assertThat(type("two")).containsExactly("/d/two");
        assertThat(reads).hasValue(0);
        watch(keys.put("/d/two2", ""));
        watch(keys.delete("/d/two"));
        assertThat(found()).containsExactly("/d/two2");
        assertThat(type("tw")).containsExactly("/d/two2");
        keys.put("/d/twin", "");
        live.accept(List.of(new WatchUpdate.Reload(keys.etcdIndex())));
        assertThat(model.resultsProperty().get().isOutdated()).isTrue();
        assertThat(type("tw")).containsExactly("/d/twin", "/d/two2");
    }

    @Test
    void resumesCancelledScanAndAppliesChangesMadeSinceCancellation() {
        keys.putMany(600, number -> "/k" + (1_000 + number), "");
        AtomicInteger pages = new AtomicInteger();
        Hold second = keys.traffic().holdNextResponse(request -> request.isRead() && pages.incrementAndGet() == 2);
        assertThat(type("k1")).hasSize(Search.FIRST_KEYS);
        watch(keys.delete("/k1009"));
        model.stop();
        assertThat(found()).hasSize(Search.FIRST_KEYS - 1);
        kit.clock().settle();
        second.release();
        AtomicInteger reads = countReads();
        assertThat(type("k")).hasSize(599);
        assertThat(reads).hasValue(2);
    }

    @Test
    void rereadsOnlyNamesThatDoNotFitInCache() throws Exception {
        keys.putMany(100, number -> "/k" + (1_000 + number), "");
        NameCache cache = new NameCache(keys, new SearchRange(Bytes.EMPTY, '/'), 1_500);
        var _ = cache.scan(_ -> {});
        AtomicInteger reads = countReads();
        List<TreePath> names = new ArrayList<>();
        var _ = cache.scan(entry -> names.add(entry.path()));
        assertThat(names).hasSize(100).doesNotHaveDuplicates();
        assertThat(reads).hasValue(1);
    }

    @Test
    void distinguishesKeyFromDirectoryOfTheSameName() {
        keys.putAll(Map.of("/a", "", "/a/b", ""));
        type("a");
        assertThat(model.resultsProperty().get().hits())
                .extracting(Hit::key)
                .containsExactly(TreePath.of("/a"), TreePath.of("/a").asOwnKey());
    }

    @Test
    void keyNamedLikeDirectoryIsListedInsideItEvenIfNoChildMatches() {
        keys.put("/app/a", "");
        live.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        keys.put("/app", "");
        Choices changed =
                new Choices(SearchInput.Lifetime.ANY, SearchInput.Size.ANY, SearchInput.Change.SINCE_OPENED, false);
        search(new SearchInput(TreePath.ROOT, "", Case.IGNORED, Kind.WORDS, Place.NAMES, changed));
        deliverHits();
        assertThat(model.resultsProperty().get().hits())
                .extracting(Hit::key)
                .containsExactly(TreePath.of("/app").asOwnKey());

        // The result must also be correct if the search sees "/app/a" before "/app". Changing "/app/a" produces that
        // order, because the name cache reports changed keys first.
        watch(keys.put("/app/a", "new"));
        model.repeat();
        deliverHits();
        assertThat(model.resultsProperty().get().hits())
                .extracting(Hit::key)
                .containsExactly(TreePath.of("/app").asOwnKey(), TreePath.of("/app/a"));
    }

    @Test
    void hitMovesIntoDirectoryOfSameNameWhenChildKeyIsCreated() {
        keys.put("/app", "");
        type("app");
        watch(keys.put("/app/x", ""));

        assertThat(model.resultsProperty().get().hits())
                .extracting(Hit::key)
                .containsExactly(TreePath.of("/app"), TreePath.of("/app").asOwnKey());
    }

    @Test
    void searchAtPastRevisionIgnoresWatchEvents() {
        keys.put("/old", "");
        live.readFrom(new KeySource.Past(keys.etcdIndex(), keys));
        type("old");
        watch(keys.delete("/old"));
        assertThat(found()).containsExactly("/old");
        assertThat(type("ol")).containsExactly("/old");
    }

    @Test
    void dropsExpiredHits() {
        use(ApiVersion.V2);
        keys.put("/soon", "", Duration.ofMinutes(1));
        keys.put("/tomorrow", "", Duration.ofDays(1));
        Choices hour = new Choices(SearchInput.Lifetime.HOUR, SearchInput.Size.ANY, SearchInput.Change.ANY, false);
        search(new SearchInput(TreePath.ROOT, "", Case.IGNORED, Kind.WORDS, Place.NAMES, hour));
        deliverHits();
        assertThat(found()).containsExactly("/soon");
        watch(keys.expire("/soon"));
        assertThat(found()).isEmpty();
    }

    @Test
    void stopsSearchAtMaximumNumberOfHits() {
        keys.putMany(Search.MAX_HITS + 1, number -> "/many/k" + number, "");
        search(form("/many", "k"));
        deliverHits();
        assertThat(model.resultsProperty().get().hits()).hasSize(Search.MAX_HITS);
        assertThat(model.state()).isEqualTo(new State.Ended(new End.Full()));
    }

    @Test
    void filtersByChangeSincePageOpened() {
        keys.put("/old", "");
        live.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        keys.put("/new", "");
        live.accept(List.of(new WatchUpdate.Live(Endpoint.parse("http://a:1"), keys.etcdIndex())));
        Choices changed =
                new Choices(SearchInput.Lifetime.ANY, SearchInput.Size.ANY, SearchInput.Change.SINCE_OPENED, false);
        search(new SearchInput(TreePath.ROOT, "", Case.IGNORED, Kind.WORDS, Place.NAMES, changed));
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
        search(form("/", "needle"));
        deliverHits();
        assertThat(model.state()).isEqualTo(new State.Ended(new End.Done(1)));
        assertThat(found()).containsExactly("/open/needle");
    }

    @Test
    void stopInterruptsReadAndKeepsHits() {
        use(ApiVersion.V2);
        keys.putAll(Map.of("/needle", "", "/slow/needle", "", "/slow/below/needle", ""));
        Hold response =
                keys.traffic().holdNextResponse(request -> request.target().contains("/slow"));
        search(form("/", "needle"));
        deliverHits();
        assertThat(model.state()).isEqualTo(new State.Running());

        model.stop();
        kit.clock().settle();
        response.release();
        deliverHits();
        assertThat(keys.takeReads()).containsExactly("/", "/slow");
        assertThat(model.state()).isEqualTo(new State.Stopped());
        assertThat(found()).containsExactly("/needle");
    }

    @Test
    void stoppedSearchIsOutdatedIfItCouldNotKeepAllChanges() {
        keys.putMany(5_001, number -> "/other/k" + number, "");
        Hold response = keys.traffic().holdNextResponse(_ -> true);
        search(form("/", "needle"));
        deliverHits();
        for (int number = 0; number <= 5_000; number++) {
            watch(keys.delete("/other/k" + number));
        }

        model.stop();
        response.release();
        deliverHits();

        assertThat(model.state()).isEqualTo(new State.Stopped());
        assertThat(model.resultsProperty().get().isOutdated()).isTrue();
    }

    @Test
    void lateEventOfAnOverwrittenMarkerLeavesNoDirectory() {
        Event marker = keys.put("/needle", "etcdv3_dir_$2H#%gRe3*t");
        Event value = keys.put("/needle", "1");
        type("needle");

        watch(marker);
        watch(value);
        deliverHits();

        assertThat(model.resultsProperty().get().hits())
                .extracting(Hit::isDirectory)
                .containsExactly(false);
    }

    @Test
    void reportsInvalidExpression() {
        search(new SearchInput(TreePath.ROOT, "(", Case.EXACT, Kind.EXPRESSION, Place.NAMES, Choices.ANY));
        assertThat(model.state()).isInstanceOf(State.InvalidPattern.class);
    }
}
