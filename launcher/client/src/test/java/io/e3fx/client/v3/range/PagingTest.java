package io.e3fx.client.v3.range;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.tree.V3Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PagingTest {

    private static final int SMALL = 1_000;
    private static final int LARGE = 300_000;
    private static final long MAX_LOADED_BYTES = 32 << 20;

    private static IntFunction<String> numbered(String prefix) {
        return i -> prefix + String.valueOf(10_000_000 + i).substring(1);
    }

    private static String word(int number) {
        return new Random(number)
                .ints(8, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static Named<Supplier<SimulatedStore>> store(String name, Supplier<SimulatedStore> store) {
        return Named.of(name, store);
    }

    private static SimulatedStore withLargeValues(IntFunction<String> small, IntFunction<String> large) {
        return new SimulatedStore().add(20_000, small, SMALL).add(1_500, large, LARGE);
    }

    private static SimulatedStore helm(String releases) {
        return new SimulatedStore()
                .add(4_000, i -> "/registry/secrets/" + word(i / 20) + "/token-" + i % 20, SMALL)
                .add(400, i -> "/registry/secrets/" + releases + word(i / 10) + ".v" + i % 10, LARGE)
                .add(20_000, i -> "/registry/services/" + word(i / 500) + "/web-" + i % 500, SMALL);
    }

    private static SimulatedStore kubernetes() {
        return withLargeValues(
                        i -> "/registry/pods/" + word(i / 120) + "/" + word(i),
                        i -> "/registry/configmaps/ops/" + word(i))
                .add(30, i -> "/registry/apiservices/" + word(i), SMALL)
                .add(50, i -> "/registry/clusterrolebindings/" + word(i), SMALL)
                .add(900, i -> "/registry/clusterroles/" + word(i), SMALL)
                .add(1_500, i -> "/registry/secrets/" + word(i / 10) + "/" + word(i), LARGE)
                .add(20_000, i -> "/registry/services/" + word(i), SMALL);
    }

    static Stream<Named<Supplier<SimulatedStore>>> valuesThatTurnLarge() {
        return Stream.of(
                store(
                        "in the next directory",
                        () -> withLargeValues(numbered("/app/pods/"), numbered("/app/releases/"))
                                .add(20_000, numbered("/app/users/"), SMALL)),
                store(
                        "in the same directory",
                        () -> withLargeValues(numbered("/a/b/c/pod-"), numbered("/a/b/c/release-"))
                                .withUnknownSize()),
                store(
                        "at the end of one sequence",
                        () -> withLargeValues(
                                numbered("/k"), i -> numbered("/k").apply(20_000 + i))),
                store("in one of many namespaces", () -> helm("platform/release-")),
                store(
                        "within a namespace",
                        () -> helm(word(7) + "/zz.helm.release.").withHistory()),
                store(
                        "in one namespace, without the database's size",
                        () -> helm("platform/release-").withUnknownSize()),
                store(
                        "in the middle of one sequence",
                        () -> new SimulatedStore()
                                .add(12_345, numbered("/k"), SMALL)
                                .add(150, i -> numbered("/k").apply(12_345 + i), LARGE)
                                .add(9_000, i -> numbered("/k").apply(12_495 + i), SMALL)),
                store(
                        "after the first key of each later namespace",
                        () -> withLargeValues(
                                        i -> "/registry/secrets/a" + word(i / 20) + "/token-" + i % 20,
                                        i -> "/registry/secrets/b" + word(i / 10) + "/sh.helm.v" + i % 10)
                                .add(150, i -> "/registry/secrets/b" + word(i) + "/default-token", SMALL)),
                store(
                        "among binary names",
                        () -> withLargeValues(i -> "\0" + (char) i, i -> "\0\u0400\0" + (char) i)
                                .add(1, _ -> "\0", SMALL)),
                store("in Kubernetes", PagingTest::kubernetes),
                store(
                        "in Kubernetes, without the database's size",
                        () -> kubernetes().withUnknownSize()));
    }

    @ParameterizedTest
    @MethodSource("valuesThatTurnLarge")
    void noRequestLoadsMuchWhereValuesTurnLarge(Supplier<SimulatedStore> data) throws Exception {
        SimulatedStore store = data.get();

        assertScansAllKeys(store, true);
        assertThat(store.maxLoadedBytes).as("with values").isLessThan(MAX_LOADED_BYTES);
        assertScansAllKeys(store, false);
        assertThat(store.maxLoadedBytes).as("keys only").isLessThan(MAX_LOADED_BYTES);
        assertThat(store.keys().readAll(store.names().stream().map(Pairs::key).toList()))
                .hasSameSizeAs(store.names());
        assertThat(store.maxLoadedBytes).as("single keys").isLessThan(MAX_LOADED_BYTES);
    }

    @Test
    void noListingLoadsMuchWhereValuesTurnLarge() throws Exception {
        SimulatedStore store = withLargeValues(numbered("/a/pod-"), numbered("/a/release-"));

        assertThat(list(store, "/a", false)).hasSameSizeAs(store.names());
        assertThat(store.maxLoadedBytes).isLessThan(MAX_LOADED_BYTES);
    }

    @Test
    void noListingWithValuesLoadsMuchWithinOneSequence() throws Exception {
        SimulatedStore store = new SimulatedStore()
                .add(500, numbered("/a/"), SMALL)
                .add(400, i -> numbered("/a/").apply(500 + i), LARGE)
                .withUnknownSize();

        assertThat(list(store, "/a", true)).hasSameSizeAs(store.names());
        assertThat(store.maxLoadedBytes).isLessThan(MAX_LOADED_BYTES);
    }

    static Stream<Arguments> smallValues() {
        IntFunction<String> fleet = i -> "/fleet/kind%02d/team%02d/item%04d".formatted(i / 1000, i % 20, i % 1000);
        IntFunction<String> ids = i -> "/users/" + UUID.nameUUIDFromBytes(word(i).getBytes(UTF_8)) + "/name";
        return Stream.of(
                Arguments.of(store("numbered", () -> new SimulatedStore().add(60_000, fleet, 500)), 12),
                Arguments.of(
                        store(
                                "numbered, with history",
                                () -> new SimulatedStore()
                                        .add(60_000, fleet, 500)
                                        .withHistory()),
                        40),
                Arguments.of(
                        store(
                                "IDs",
                                () -> new SimulatedStore().add(60_000, ids, 500).withHistory()),
                        50),
                Arguments.of(
                        store(
                                "namespaces",
                                () -> new SimulatedStore()
                                        .add(60_000, i -> "/registry/pods/" + word(i / 120) + "/" + word(i), 500)
                                        .withHistory()),
                        150));
    }

    @ParameterizedTest
    @MethodSource("smallValues")
    void smallValuesTakeFewRoundTrips(Supplier<SimulatedStore> data, int maxRoundTrips) throws Exception {
        SimulatedStore store = data.get();

        assertScansAllKeys(store, true);
        assertThat(store.requests).isLessThan(store.names().size() / 100);
        assertThat(store.roundTrips(Scan.withValues(Bytes.EMPTY))).isLessThanOrEqualTo(maxRoundTrips);
    }

    @Test
    void theSurveyOfAShortScanTakesOneRoundTripPerSplit() throws Exception {
        SimulatedStore store = new SimulatedStore()
                .add(2_000, "/services/instance%04d"::formatted, 2)
                .withUnknownSize();

        // The status, three splits and three pages.
        assertThat(store.roundTrips(Scan.withValues(Bytes.of("/services/")))).isLessThanOrEqualTo(7);
    }

    @Test
    void aSurveyWithoutTransactionsStillSharesRoundTrips() throws Exception {
        SimulatedStore store =
                new SimulatedStore().add(20_000, numbered("/k/"), SMALL).withUnknownSize();
        long withTransactions = store.roundTrips(Scan.withValues(Bytes.EMPTY));

        assertThat(store.withVersion("3.5.0").roundTrips(Scan.withValues(Bytes.EMPTY)))
                .isLessThan(2 * withTransactions);
    }

    @Test
    void aLongScanDoesNotWalkTheWholeIndexForEachPage() throws Exception {
        SimulatedStore store = new SimulatedStore().add(600_000, numbered("/k/"), SMALL);

        assertScansAllKeys(store, true);
        assertThat(store.walkedKeys).isLessThan(25 * 600_000L);
    }

    @Test
    void readersOfOneClientShareTheCountOfAllKeys() throws Exception {
        SimulatedStore store = new SimulatedStore().add(40_000, numbered("/k/"), SMALL);
        V3Tree keys = store.keys();

        for (int thousand = 10; thousand < 20; thousand++) {
            var _ = keys.scan(Scan.withValues(Bytes.of("/k/00" + thousand)), _ -> {});
        }

        assertThat(store.walkedKeys).isLessThan(2 * 40_000L);
    }

    private static void assertScansAllKeys(SimulatedStore store, boolean wantsValues) throws Exception {
        List<ByteString> found = new ArrayList<>();
        var _ = store.keys()
                .scan(
                        new Scan(KeyRange.ALL, wantsValues, Bytes.EMPTY),
                        entry -> found.add(Pairs.bytes(entry.key().bytes())));
        assertThat(found.equals(store.names())).as("each key once, in order").isTrue();
    }

    private static List<KeyNode> list(SimulatedStore store, String directory, boolean wantsValues) throws Exception {
        List<KeyNode> children = new ArrayList<>();
        var _ = store.keys().list(TreePath.of(directory), new Listing() {
            @Override
            public void begin() {}

            @Override
            public void child(KeyNode child) {
                children.add(child);
            }

            @Override
            public boolean wantsValues() {
                return wantsValues;
            }

            @Override
            public void received(long bytes) {}
        });
        return children;
    }
}
