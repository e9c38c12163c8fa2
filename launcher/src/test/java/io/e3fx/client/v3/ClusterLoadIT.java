package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.tree.ChangeStream;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Writes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests how many requests listings and watches send. Runs on one member of each server kind, with a low {@code
 * --max-txn-ops}.
 */
@Timeout(120)
@Tag("long")
class ClusterLoadIT {

    enum Kind {
        OURS,
        REAL
    }

    private static final int MAX_TXN_OPS = 64;
    private static final Pattern RANGE_END = Pattern.compile("\"range_end\":\"[^\"]*");
    private static final List<Process> PROCESSES = new ArrayList<>();
    private static final Map<Kind, V3Client> WRITERS = new EnumMap<>(ClusterLoadIT.Kind.class);

    private final AtomicInteger requests = new AtomicInteger();
    private V3Client writer;
    private V3Client client;

    @BeforeAll
    static void startMembers(@TempDir Path folder) throws Exception {
        start(Kind.OURS, NodeRuntime.find().command(List.of(), List.of()), folder);
        if (ExternalProgram.ETCD.isInstalled()) {
            start(Kind.REAL, List.of(ExternalProgram.ETCD.path()), folder);
        }
        for (V3Client member : WRITERS.values()) {
            ClusterFixture.await("the member is ready", ClusterFixture.TIMEOUT, () -> isReady(member));
        }
    }

    @AfterAll
    static void stopMembers() {
        WRITERS.values().forEach(V3Client::close);
        PROCESSES.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @AfterEach
    void disconnect() {
        if (client != null) {
            client.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void manySmallDirectoriesAreListedInFewRequests(Kind kind) throws Exception {
        connect(kind);
        put(names(5000, i -> "/small/%03d/%02d".formatted(i / 50, i % 50)));
        put(List.of("/small/050-key", "/small/key"));
        for (boolean wantsValues : List.of(false, true)) {
            requests.set(0);
            Children children = list("/small", new Children(wantsValues));
            assertThat(children.nodes)
                    .filteredOn(DirectoryNode.class::isInstance)
                    .hasSize(100);
            assertThat(children.nodes).hasSize(102);
            assertThat(children.values())
                    .containsExactlyInAnyOrderElementsOf(
                            wantsValues ? List.of("/small/050-key", "/small/key") : List.of());
            assertThat(requests)
                    .as("including up to four that measure the values")
                    .hasValueLessThanOrEqualTo(10);
        }
    }

    @ParameterizedTest
    @EnumSource
    void listingSkipsContentsOfLargeSubdirectories(Kind kind) throws Exception {
        connect(kind);
        put(names(3000, i -> "/large/%d/%03d".formatted(i / 1000, i % 1000)));
        Children children = list("/large", new Children(false));
        assertThat(children.nodes).hasSize(3);
        assertThat(requests).hasValueLessThanOrEqualTo(5);
        assertThat(children.bytes).isLessThan(10_000);
    }

    @ParameterizedTest
    @EnumSource
    void splitsLongListingIntoRangesWithoutMissingKeys(Kind kind) throws Exception {
        connect(kind);
        List<String> keys = names(3000, i -> "/windows/" + i);
        put(keys);
        Set<String> rangeEnds = new HashSet<>();
        ClientOptions options = ClientOptions.defaults()
                .withListener((_, _, body) -> body.map(RANGE_END::matcher)
                        .filter(Matcher::find)
                        .ifPresent(found -> rangeEnds.add(found.group())));
        Children children = new Children(true);
        try (V3Client recorded = new V3Client(writer.endpoints(), options)) {
            recorded.keys().list(TreePath.of("/windows"), children);
        }
        assertThat(children.values().stream().sorted().toList())
                .isEqualTo(keys.stream().sorted().toList());
        assertThat(rangeEnds).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @EnumSource
    void listingSurvivesCompactions(Kind kind) throws Exception {
        connect(kind);
        put(names(300, "/compacted/%03d/x"::formatted));
        put(List.of("/compacted/key"));
        Children children = list("/compacted", new Children(true) {
            @Override
            public void received(long bytes) {
                try {
                    writer.maintenance().compact(set("/other"));
                } catch (EtcdException | InterruptedException e) {
                    throw new AssertionError(e);
                }
            }
        });
        assertThat(children.nodes).hasSize(301).doesNotHaveDuplicates();
        assertThat(children.values()).containsExactly("/compacted/key");
    }

    @ParameterizedTest
    @EnumSource
    void readsMoreValuesThanFitInOneTransaction(Kind kind) throws Exception {
        connect(kind);
        for (int count : List.of(MAX_TXN_OPS, MAX_TXN_OPS + 1, 100)) {
            List<String> keys = names(count, i -> "/ops" + count + "/" + i);
            put(keys);
            assertThat(client.keys()
                            .readAll(keys.stream().map(TreePath::of).toList().stream()
                                    .map(TreePath::key)
                                    .toList()))
                    .extracting(node -> node.value().orElseThrow().text())
                    .isEqualTo(keys);
        }
    }

    @ParameterizedTest
    @EnumSource
    void listingOmitsValuesAndReadAllFetchesThemInOneRequest(Kind kind) throws Exception {
        connect(kind);
        List<TreePath> keys =
                names(16, "/rows/%02d"::formatted).stream().map(TreePath::of).toList();
        for (TreePath key : keys) {
            Writes.applied(writer, Write.put(key.key(), Bytes.of("x".repeat(10_000)), Ttl.of(Duration.ofSeconds(600))));
        }
        Children children = list("/rows", new Children(false));
        assertThat(children.nodes).hasSize(16).allMatch(node -> node.lease() != 0);
        assertThat(children.bytes).isLessThan(2000);
        assertThat(requests).hasValue(2);
        assertThat(client.keys().readAll(keys.stream().map(TreePath::key).toList()))
                .extracting(KeyEntry::key)
                .isEqualTo(keys.stream().map(TreePath::key).toList());
        assertThat(requests).hasValue(3);
        assertThat(client.keys().leaseTimes(List.of(children.nodes.getFirst().lease())))
                .hasSize(1);
        assertThat(requests).hasValue(4);
    }

    @ParameterizedTest
    @EnumSource
    void walkReadsAllKeysAtOneRevisionOrFails(Kind kind) throws Exception {
        connect(kind);
        List<String> keys = names(12_000, i -> "/export/" + i % 3000 + "/" + i);
        put(keys);
        long revision = set("/other");
        Children children = changingAfterEachResponse(() -> set("/export/zz"));
        assertThat(client.keys()
                        .walk(Walk.atOneRevision(List.of(TreePath.of("/export"))), children)
                        .revision())
                .hasValue(revision);
        assertThat(children.values().stream().sorted().toList())
                .isEqualTo(keys.stream().sorted().toList());
        assertThat(children.bytes).isLessThan(1_000_000);
        assertThat(requests).hasValueLessThanOrEqualTo(10);
        Children compacting = changingAfterEachResponse(() -> {
            writer.maintenance().compact(set("/other"));
            return true;
        });
        assertThatThrownBy(() -> client.keys().walk(Walk.atOneRevision(List.of(TreePath.of("/export"))), compacting))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.is(Reason.COMPACTED)).isTrue());
    }

    @ParameterizedTest
    @EnumSource
    void retriesOversizedPageWithFewerKeys(Kind kind) throws Exception {
        connect(kind);
        Bytes value = Bytes.of(new byte[1_000_000]);
        for (int i = 0; i < 20; i++) {
            Writes.applied(writer, Write.put(Key.of("/heavy/" + i), value, Ttl.NONE));
        }
        Children children = new Children(true) {
            @Override
            public void received(long total) {
                assertThat(total - bytes).isLessThan(16 << 20);
                super.received(total);
            }
        };
        client.keys().walk(Walk.atOneRevision(List.of(TreePath.of("/heavy"))), children);
        assertThat(children.nodes).hasSize(20);
    }

    /** Makes the change once per page, not per key, because each write waits for the disk. */
    private Children changingAfterEachResponse(Callable<?> change) {
        return new Children(true) {
            private int seenRequests;

            @Override
            public void received(long total) {
                super.received(total);
                if (requests.get() > seenRequests) {
                    seenRequests = requests.get();
                    try {
                        change.call();
                    } catch (Exception e) {
                        throw new AssertionError(e);
                    }
                }
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void watchSendsNoExtraRequestsForLeasedPuts(Kind kind) throws Exception {
        connect(kind);
        try (WatchStream watch = client.keys().follow(TreePath.of("/leased"), 0)) {
            requests.set(0);
            for (int i = 0; i < 10; i++) {
                long lease = KeyExpirations.grant(writer.calls(), 600);
                Writes.applied(writer, Write.put(Key.of("/leased/" + i), Bytes.of("v"), new Ttl.OnLease(lease)));
                KeyNode node = until(watch, "/leased/" + i).getLast().node();
                assertThat(node.lease()).isEqualTo(lease);
                assertThat(node.expiration()).isEmpty();
            }
            assertThat(requests).hasValue(0);
        }
    }

    private static void start(Kind kind, List<String> program, Path folder) throws Exception {
        List<String> urls = ClusterFixture.freePorts(2).stream()
                .map(port -> "http://127.0.0.1:" + port)
                .toList();
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(
                "--name=one",
                "--data-dir=" + folder.resolve(kind.name()),
                "--listen-client-urls=" + urls.getFirst(),
                "--advertise-client-urls=" + urls.getFirst(),
                "--listen-peer-urls=" + urls.getLast(),
                "--initial-advertise-peer-urls=" + urls.getLast(),
                "--initial-cluster=one=" + urls.getLast(),
                "--max-txn-ops=" + MAX_TXN_OPS));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(kind + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        PROCESSES.add(builder.start());
        WRITERS.put(kind, new V3Client(List.of(Endpoint.parse(urls.getFirst())), ClientOptions.defaults()));
    }

    private static boolean isReady(V3Client member) throws InterruptedException {
        try {
            return member.confirm().value();
        } catch (EtcdException _) {
            return false;
        }
    }

    @ParameterizedTest
    @EnumSource
    void quietWatchFollowsTheRevisionOnEveryRelease(Kind kind) throws Exception {
        connect(kind);
        try (ChangeStream quiet = client.keys().follow(TreePath.of("/quiet"), 0)) {
            Scheduler.SYSTEM.executor("reader").submit(quiet::next);
            put(List.of("/elsewhere"));
            long revision = writer.calls().currentRevision();

            ClusterFixture.await("the progress", ClusterFixture.TIMEOUT, () -> {
                quiet.requestProgress();
                return quiet.progressRevision() >= revision;
            });
            assertThat(quiet.progressRevision()).isEqualTo(revision);
        }
    }

    private void connect(Kind kind) {
        if (kind == Kind.REAL) {
            ExternalProgram.ETCD.require();
        }
        writer = WRITERS.get(kind);
        client = new V3Client(writer.endpoints(), ClientOptions.defaults().withListener((_, _, body) -> {
            // Omits the empty Status request with which a client reads the server's version.
            if (body.filter("{}"::equals).isEmpty()) {
                requests.incrementAndGet();
            }
        }));
    }

    private static List<String> names(int count, IntFunction<String> name) {
        return IntStream.range(0, count).mapToObj(name).toList();
    }

    /** Puts the keys, using each key's name as its value. */
    private void put(List<String> keys) throws Exception {
        for (List<String> batch :
                keys.stream().gather(Gatherers.windowFixed(MAX_TXN_OPS)).toList()) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            batch.stream()
                    .map(ByteString::copyFromUtf8)
                    .forEach(key -> txn.addSuccess(RequestOp.newBuilder()
                            .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(key))));
            writer.calls().call(V3Method.TXN, txn.build());
        }
    }

    private long set(String key) throws EtcdException, InterruptedException {
        return Writes.applied(writer, Write.put(TreePath.of(key).key(), Bytes.of("v"), Ttl.NONE))
                .node()
                .modRevision();
    }

    private Children list(String directory, Children children) throws Exception {
        client.keys().list(TreePath.of(directory), children);
        return children;
    }

    /** Reads events up to and including the next event for the given key. */
    private static List<Event> until(WatchStream watch, String key) throws Exception {
        List<Event> events = new ArrayList<>();
        do {
            events.add(watch.next().orElseThrow());
        } while (!events.getLast().node().path().equals(TreePath.of(key)));
        return events;
    }

    private static class Children implements Listing, Scan.Sink<KeyRow> {
        final List<KeyNode> nodes = new ArrayList<>();
        final boolean wantsValues;
        long bytes;

        Children(boolean wantsValues) {
            this.wantsValues = wantsValues;
        }

        List<String> values() {
            return nodes.stream()
                    .flatMap(node -> node.value().stream())
                    .map(Bytes::text)
                    .toList();
        }

        @Override
        public void begin() {
            nodes.clear();
        }

        @Override
        public void child(KeyNode child) {
            nodes.add(child);
        }

        @Override
        public void received(long total) {
            bytes = total;
        }

        @Override
        public void entry(KeyRow entry) {
            child(entry);
            received(bytes
                    + entry.path().bytes().size()
                    + entry.value().map(Bytes::size).orElse(0));
        }

        @Override
        public boolean wantsValues() {
            return wantsValues;
        }
    }
}
