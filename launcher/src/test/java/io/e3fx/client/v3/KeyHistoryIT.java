package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyHistory.Coverage;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.tree.Watch.Scope;
import io.e3fx.launcher.etcdctl.Relay;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.Writes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Key history on the test kit and on real etcd. The tests that compact or enable auth run last. */
@ParameterizedClass
@EnumSource(KeyHistoryIT.Kind.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(120)
@Tag("extended")
class KeyHistoryIT {

    enum Kind {
        KIT,
        REAL
    }

    private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();

    @TempDir
    private static Path folder;

    private static Servers member;
    private static Relay relay;
    private static V3Client client;

    private final Kind kind;

    KeyHistoryIT(Kind kind) {
        this.kind = kind;
    }

    @BeforeParameterizedClassInvocation
    static void start(Kind kind) throws Exception {
        member = kind == Kind.REAL ? ProcessServers.etcd(folder) : new KitServers(new TestKit());
        member.start(1);
        relay = kind == Kind.REAL
                ? new Relay(member.endpoints().getFirst().uri().getPort())
                : null;
        client = connect(member.options().withListener((_, _, body) -> body.ifPresent(REQUESTS::add)));
    }

    @AfterParameterizedClassInvocation
    static void stop() throws Exception {
        try (var _ = member;
                var _ = relay;
                var _ = client) {
            member = null;
        }
    }

    @Test
    @Order(1)
    void emptyStoreHasCompleteHistory() throws Exception {
        assertThat(past(client, "/", Scope.SUBTREE)).isEqualTo(new Past(new Coverage(1, 1, false, true), List.of()));
    }

    @Test
    void doesNotFetchUnrelatedKeys() throws Exception {
        set("/small/a", "1");
        Writes.applied(client, Write.delete(Key.of("/small/a")));
        fill("/other", 20, "x".repeat(20_000));
        long before = responseBytes();
        Past directory = past(client, "/small", Scope.SUBTREE);
        assertThat(directory.changes).containsExactly("CREATE /small/a null>1", "DELETE /small/a 1>null");
        assertThat(directory.coverage.isExhaustive()).isTrue();
        assertThat(past(client, "/small/a", Scope.KEY)).isEqualTo(directory);

        assumingThat(
                kind == Kind.REAL, () -> assertThat(responseBytes() - before).isLessThan(20_000));
    }

    @Test
    void doesNotFetchSiblingWithSamePrefix() throws Exception {
        set("/web", "1");
        set("/web/a", "2");
        set("/web-old/a", "x".repeat(20_000));
        long before = responseBytes();
        Past past = past(client, "/web", Scope.SUBTREE);
        assertThat(past.changes).containsExactly("CREATE /web null>1", "CREATE /web/a null>2");
        assertThat(past.coverage.isExhaustive()).isTrue();
        assumingThat(
                kind == Kind.REAL, () -> assertThat(responseBytes() - before).isLessThan(20_000));
    }

    @Test
    void onlyTheRequestedRevisionsAreSearched() throws Exception {
        set("/step/a", "1");
        set("/step/a", "2");
        long third = set("/step/a", "3");
        long newest = set("/elsewhere", "");
        REQUESTS.clear();
        assertThat(past(client, "/step", Scope.SUBTREE, 2))
                .isEqualTo(new Past(new Coverage(third, newest, false, true), List.of("SET /step/a 2>3")));
        assertThat(watches()).singleElement().asString().contains("\"start_revision\":\"" + (third - 1) + "\"");
        assertThat(past(client, "/step", Scope.SUBTREE, 3).changes)
                .containsExactly("SET /step/a 1>2", "SET /step/a 2>3");
    }

    /**
     * etcd sends at most 1,000 revisions per watch response, but every header has the current revision. The client must
     * not mistake the first response for the whole history.
     */
    @Test
    void readsHistoryLongerThanOneWatchBatch() throws Exception {
        fill("/batch/a", 1_001, "");
        set("/elsewhere", "");
        Past past = past(client, "/batch", Scope.SUBTREE);
        assertThat(past.changes).hasSize(1_001);
        assertThat(past.coverage.isExhaustive()).isTrue();
        // Now make the watch deliver exactly 1,000 events, which is one full batch. It delivers the 999 requested
        // changes and one more, because it starts one revision early.
        past = past(client, "/batch", Scope.SUBTREE, 1_000);
        assertThat(past.changes).hasSize(999);
        assertThat(past.coverage.isConfirmed()).isTrue();
    }

    @Test
    void emptyHistoryIsConfirmedOnlyIfServerReportsProgressReliably() throws Exception {
        set("/elsewhere", "");
        Past past = past(client, "/quiet", Scope.SUBTREE);
        assertThat(past.changes).isEmpty();
        String version =
                client.maintenance().status(client.endpoints().getFirst()).version();
        assertThat(past.coverage.isConfirmed()).isEqualTo(!version.startsWith("3.4."));
    }

    @Test
    void opensNoWatchForNeverWrittenKey() throws Exception {
        set("/elsewhere", "");
        set("/elsewhere", "");
        REQUESTS.clear();
        Past past = past(client, "/never", Scope.KEY, 2);

        assertThat(past.changes).isEmpty();
        assertThat(past.coverage.isConfirmed()).isTrue();
        assertThat(past.coverage.isCompacted()).isFalse();
        assertThat(watches()).isEmpty();
        // The client's first batch of reads is preceded by an empty Status request, for the server's version.
        assertThat(REQUESTS).filteredOn(body -> !body.equals("{}")).hasSize(3);
    }

    @Test
    void clientAtPastRevisionOmitsTtlsAndRejectsWrites() throws Exception {
        set("/then/sub/gone", "1");
        TreePath leased = TreePath.of("/then/leased");
        Stored before = Writes.applied(client, Write.put(leased.key(), Bytes.of("old"), Ttl.of(Duration.ofMinutes(9))))
                .node();
        ClusterClient pinned = client.at(before.modRevision());
        Writes.applied(client, TreePath.of("/then").deleteAll());
        set("/then/leased", "new");
        long newest = set("/then/later", "new");

        REQUESTS.clear();
        assertThat(children(pinned, "/then", () -> null)).containsExactlyInAnyOrder("/then/leased=old", "/then/sub=");
        KeyNode read =
                pinned.keys().list(leased, new Children(() -> null)).node().orElseThrow();
        assertThat(read.value()).hasValue(Bytes.of("old"));
        assertThat(read.lease()).isEqualTo(before.lease()).isNotZero();
        assertThat(read.expiration()).isEmpty();
        assertThat(pinned.keys().readAll(List.of(leased.key(), Key.of("/then/later"))))
                .containsExactly(((KeyRow) read).entry());
        assertThat(REQUESTS).isNotEmpty().allMatch(body -> body.contains("\"revision\":\"" + before.modRevision()));

        assertThatThrownBy(() -> Writes.applied(pinned, Write.delete(leased.key())))
                .hasMessageContaining("read-only");
        assertThat(client.confirm().etcdIndex()).hasValue(newest);
        assertThatThrownBy(() -> children(client.at(newest + 1), "/", () -> null))
                .hasMessageContaining("future revision");
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void listingAtPastRevisionFailsIfCompactedBetweenPages() throws Exception {
        set("/pin/a/key", "old");
        ClusterClient pinned = client.at(set("/pin/b", "old"));
        long newest = set("/pin/b", "new");
        Callable<?> compact = () -> {
            client.maintenance().compact(newest);
            return null;
        };
        // List the root, because that takes several requests and the compaction can run between two of them.
        assertThatThrownBy(() -> children(pinned, "/", compact)).hasMessageContaining("compacted");
        assertThatThrownBy(() -> pinned.keys().readAll(List.of(Key.of("/pin/b"))))
                .hasMessageContaining("compacted");
        assertThatThrownBy(() -> children(pinned, "/pin", () -> null)).hasMessageContaining("compacted");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void compactionTruncatesHistory() throws Exception {
        long first = set("/a/key", "1");
        set("/a/key", "2");
        Writes.applied(client, Write.delete(Key.of("/a/key")));
        set("/a/key", "3");
        set("/ab", "no part of it");
        long compacted = set("/a/b/c", "4");
        assertThat(past(client, "/a/key", Scope.KEY).changes)
                .containsExactly(
                        "CREATE /a/key null>1", "SET /a/key 1>2", "DELETE /a/key 2>null", "CREATE /a/key null>3");
        Writes.applied(client, TreePath.of("/a").deleteAll());
        assertThat(past(client, "/a/key", Scope.KEY).changes).hasSize(5).endsWith("DELETE /a/key 3>null");

        long newest = set("/a/key", "5");
        client.maintenance().compact(compacted);
        Coverage rest = new Coverage(compacted + 1, newest, true, true);
        assertThat(past(client, "/a", Scope.SUBTREE))
                .isEqualTo(new Past(
                        rest, List.of("DELETE /a/b/c 4>null", "DELETE /a/key 3>null", "CREATE /a/key null>5")));
        assertThat(past(client, "/ab", Scope.KEY)).isEqualTo(new Past(rest, List.of()));
        assertThat(past(client, "/never", Scope.KEY)).isEqualTo(new Past(rest, List.of()));
        assertThat(past(client, "/a", Scope.SUBTREE, newest - compacted + 1).coverage)
                .as("starting exactly at the compacted revision")
                .isEqualTo(rest);
        assertThat(past(client, "/a/b/c", Scope.KEY, newest - first + 1)
                        .coverage
                        .isCompacted())
                .isTrue();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void restrictedUserSeesHistoryOfReadableKeysOnly() throws Exception {
        set("/app/mine/a", "1");
        set("/app/mine/b", "2");
        long revision = set("/app/other", "3");
        Writes.applied(client, Write.delete(Key.of("/app/mine/b")));
        Writes.applied(client, Write.delete(Key.of("/app/other")));
        member.enableAuth();
        try (V3Client user = connect(member.options().withCredentials(new Credentials("anna", "pass")))) {
            assertThat(past(user, "/app/mine/a", Scope.KEY).changes).containsExactly("CREATE /app/mine/a null>1");
            assertThat(past(user, "/app/mine/b", Scope.KEY).changes).hasSize(2);
            Past all = past(user, "/", Scope.SUBTREE);
            assertThat(all.changes)
                    .containsExactly(
                            "CREATE /app/mine/a null>1", "CREATE /app/mine/b null>2", "DELETE /app/mine/b 2>null");
            assertThat(all.coverage.isConfirmed()).isTrue();
            assertThat(children(user.at(revision), "/app", () -> null)).containsExactly("/app/mine=");
            assertThat(children(user.at(revision), "/app/mine", () -> null))
                    .containsExactly("/app/mine/a=1", "/app/mine/b=2");
        }
    }

    /** Collects a listing, and runs an action after its first page. */
    private static final class Children implements Listing {
        private final List<String> found = new ArrayList<>();
        private final FutureTask<?> afterFirstPage;

        Children(Callable<?> afterFirstPage) {
            this.afterFirstPage = new FutureTask<>(afterFirstPage);
        }

        @Override
        public void begin() {}

        @Override
        public void child(KeyNode child) {
            found.add(child.path() + "=" + child.value().orElse(Bytes.EMPTY).text());
        }

        @Override
        public void received(long bytes) {
            afterFirstPage.run();
        }
    }

    private static List<String> children(ClusterClient reader, String directory, Callable<?> afterFirstPage)
            throws Exception {
        Children children = new Children(afterFirstPage);
        reader.keys().list(TreePath.of(directory), children);
        return children.found;
    }

    /** The result of a read: each change with the value before and after it. */
    private record Past(Coverage coverage, List<String> changes) {}

    private static Past past(V3Client reader, String key, Scope scope) throws Exception {
        return past(reader, key, scope, KeyHistory.DEFAULT_REVISIONS);
    }

    private static Past past(V3Client reader, String key, Scope scope, long maxRevisions) throws Exception {
        List<String> changes = new ArrayList<>();
        Watch place = new Watch(TreePath.of(key), scope, OptionalLong.empty());
        return new Past(
                reader.readChanges(place.key().key(), place.below(), maxRevisions, event -> changes.add(text(event))),
                changes);
    }

    private static String text(WriteEvent event) {
        return "%s %s %s>%s"
                .formatted(
                        event.label().toUpperCase(Locale.ROOT),
                        event.node().key(),
                        event.prevNode().flatMap(Stored::value).orElse(null),
                        event.node().value().orElse(null));
    }

    private static List<String> watches() {
        return REQUESTS.stream().filter(body -> body.contains("create_request")).toList();
    }

    private static long set(String key, String value) throws Exception {
        return Writes.applied(client, Write.put(TreePath.of(key).key(), Bytes.of(value), Ttl.NONE))
                .node()
                .modRevision();
    }

    private void fill(String key, int revisions, String value) throws Exception {
        Callable<Long> put = () -> set(key, value);
        try (ExecutorService writers = Executors.newFixedThreadPool(kind == Kind.REAL ? 16 : 1)) {
            for (Future<Long> done : writers.invokeAll(Collections.nCopies(revisions, put))) {
                done.get();
            }
        }
    }

    private static V3Client connect(ClientOptions options) {
        return new V3Client(
                relay == null ? member.endpoints() : List.of(Endpoint.parse("http://127.0.0.1:" + relay.port())),
                options);
    }

    /** Returns the bytes received from the server; always 0 on the test kit, which has no real connection. */
    private static long responseBytes() {
        return relay == null ? 0 : relay.responseBytes();
    }
}
