package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.launcher.client.AccountAccess;
import io.e3fx.launcher.client.AccountChange;
import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyHistory;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.MemberStats;
import io.e3fx.launcher.client.Permission;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Retries;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Watch;
import io.e3fx.launcher.client.WatchStream;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.cluster.ClusterFixture;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.messages.AuthEnableRequest;
import io.e3fx.messages.AuthEnableResponse;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleAddResponse;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.AuthRoleGrantPermissionResponse;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserAddResponse;
import io.e3fx.messages.AuthUserGrantRoleRequest;
import io.e3fx.messages.AuthUserGrantRoleResponse;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The client on three members of ours and on three of the real etcd. */
@Timeout(300)
class V3ClientIT {

    enum Kind {
        OURS,
        REAL
    }

    @TempDir
    private static Path temporary;

    private static LocalCluster ours;
    private static Optional<RealEtcdCluster> real = Optional.empty();

    private final List<V3Client> clients = new ArrayList<>();

    @BeforeAll
    static void startMembers() throws Exception {
        ours = LocalCluster.open(ClusterFixture.prepare(temporary.resolve("ours")), NodeRuntime.find(), _ -> {});
        ours.start();
        if (RealEtcdCluster.isInstalled()) {
            real = Optional.of(RealEtcdCluster.start(temporary.resolve("real")));
        }
        ours.awaitReady(ClusterFixture.PATIENCE);
    }

    @AfterAll
    static void stopMembers() {
        ours.close();
        real.ifPresent(RealEtcdCluster::close);
    }

    @AfterEach
    void disconnect() {
        clients.forEach(V3Client::close);
    }

    @ParameterizedTest
    @EnumSource
    void keysAreShownAsATreeWhateverTheyAreCalled(Kind kind) throws Exception {
        V3Client client = connect(kind);
        for (String key : List.of("/t/a", "/t/a-b", "/t/a/b", "/t/a/c/d", "/t//x", "/t/", "plain", "p/q")) {
            put(client, key, "v " + key);
        }
        Children root = list(client, "/");
        assertThat(root.names()).contains("/t/", "plain", "p/");
        Children top = list(client, "/t");
        assertThat(top.names()).containsExactlyInAnyOrder("a/", "a-b", "\"\"/");
        Children inner = list(client, "/t/a");
        assertThat(inner.names()).containsExactlyInAnyOrder("b", "c/", "(a)");
        assertThat(inner.nodes)
                .filteredOn(node -> node.key().isOwn())
                .extracting(KeyNode::value)
                .containsExactly(Optional.of(Bytes.of("v /t/a")));
        assertThat(list(client, "/t/a-b").itself.value()).contains(Bytes.of("v /t/a-b"));
        assertThatThrownBy(() -> list(client, "/t/none"))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.error().is(ErrorCode.KEY_NOT_FOUND))
                                .isTrue());
    }

    @ParameterizedTest
    @EnumSource
    void aKeyByWhichE3wRemembersADirectoryIsShownAsThat(Kind kind) throws Exception {
        V3Client client = connect(kind);
        String mark = "etcdv3_dir_$2H#%gRe3*t";
        put(client, "/e3w/empty", mark);
        put(client, "/e3w/full", mark);
        put(client, "/e3w/full/a", "1");
        assertThat(withValues(client, "/e3w")).hasSize(2).allMatch(KeyNode::isDirectory);
        assertThat(client.readAll(List.of(Key.of("/e3w/empty"))))
                .singleElement()
                .matches(KeyNode::isDirectoryMarker);
        assertThat(list(client, "/e3w/empty").names()).isEmpty();
        assertThat(list(client, "/e3w/full").names()).containsExactly("a");
        client.write(new Write.DeleteDirectory(Key.of("/e3w/empty")));
        client.write(new Write.DeleteTree(Key.of("/e3w/full")));
        assertThat(list(client, "/").names()).doesNotContain("e3w/");
    }

    @ParameterizedTest
    @EnumSource
    void whatIsInChildDirectoriesIsNotRead(Kind kind) throws Exception {
        AtomicInteger requests = new AtomicInteger();
        V3Client client = connect(kind, ClientOptions.defaults().withListener((_, _, _) -> requests.incrementAndGet()));
        for (int directory = 0; directory < 10; directory++) {
            for (int batch = 0; batch < 20; batch++) {
                TxnRequest.Builder many = TxnRequest.newBuilder();
                for (int i = 0; i < 100; i++) {
                    many.addSuccess(op("/many/" + directory + "/" + (batch * 100 + i), "x".repeat(100)));
                }
                var _ = client.calls().ask(V3Method.TXN, many.build());
            }
        }
        requests.set(0);
        Children found = list(client, "/many");
        assertThat(found.names()).hasSize(10).allMatch(name -> name.endsWith("/"));
        assertThat(requests.get()).isLessThanOrEqualTo(20);
        assertThat(found.bytes).isLessThan(100_000);
        assertThat(list(client, "/many/3").nodes).hasSize(2000);
    }

    @ParameterizedTest
    @EnumSource
    void anotherSeparatorMakesDirectoriesThatAreReadAndFollowedAlike(Kind kind) throws Exception {
        AtomicInteger requests = new AtomicInteger();
        V3Client client = connect(
                kind,
                ClientOptions.defaults().withSeparator(':').withListener((_, _, _) -> requests.incrementAndGet()));
        TxnRequest.Builder many = TxnRequest.newBuilder();
        for (int i = 0; i < 120; i++) {
            many.addSuccess(op("s:a:" + i, "1"));
        }
        var _ = client.calls().ask(V3Method.TXN, many.build());
        put(client, "s:b/c", "2");
        put(client, "s", "3");
        Key directory = Key.parse("s", ':');
        assertThat(list(client, "/").nodes)
                .extracting(KeyNode::key)
                .contains(directory)
                .allMatch(path -> path.parent().isRoot());
        requests.set(0);
        Children found = list(client, directory);
        assertThat(requests.get()).isLessThanOrEqualTo(4);
        assertThat(found.nodes)
                .extracting(node -> node.key().toString())
                .containsExactlyInAnyOrder("s:a", "s:b/c", "s");
        assertThat(list(client, directory.child("a")).nodes).hasSize(120);
        try (WatchStream watch = client.follow(directory, 0)) {
            client.write(new Write.DeleteTree(directory.child("a")));
            put(client, "s:new", "4");
            List<String> told = new ArrayList<>();
            while (!told.contains("CREATE " + directory + ":new")) {
                told.add(told(watch));
            }
            assertThat(told).hasSize(122).contains("DELETE " + directory + ":a/");
        }
        client.write(new Write.DeleteTree(directory));
        assertThat(list(client, "/").nodes).extracting(KeyNode::key).doesNotContain(directory);
    }

    @ParameterizedTest
    @EnumSource
    void writesCompareAndBytesStayBytes(Kind kind) throws Exception {
        V3Client client = connect(kind);
        Bytes binary = Bytes.of(new byte[] {0, -1, 'a', -64, 10});
        Event made =
                client.write(new Write.Create(Key.of("/w/a"), binary, Ttl.NONE)).value();
        assertThat(made.action()).isEqualTo(Action.CREATE);
        assertThat(list(client, "/w/a").itself.value()).contains(binary);
        conflicts(client, new Write.Create(Key.of("/w/a"), Bytes.of("2"), Ttl.NONE));
        long index = made.node().modRevision();
        Event swapped = client.write(new Write.Swap(
                        Key.of("/w/a"), Bytes.of("2"), new Ttl.Unchanged(Optional.empty()), Condition.prevIndex(index)))
                .value();
        assertThat(swapped.prevNode().orElseThrow().value()).contains(binary);
        conflicts(client, new Write.Swap(Key.of("/w/a"), Bytes.of("3"), Ttl.NONE, Condition.prevIndex(index)));
        conflicts(client, new Write.DeleteIf(Key.of("/w/a"), Condition.prevIndex(index)));
        conflicts(client, new Write.Update(Key.of("/w/none"), Bytes.of("1"), Ttl.NONE));
        refused(client, new Write.DeleteDirectory(Key.of("/w")), ErrorCode.DIRECTORY_NOT_EMPTY);
        assertThat(client.changes(Key.of("/w/a"), index))
                .extracting(event -> event.node().value().orElse(Bytes.of("")))
                .containsExactly(binary, Bytes.of("2"));
        long before = client.write(new Write.Create(Key.of("/w/b"), Bytes.of("1"), Ttl.NONE))
                .value()
                .node()
                .modRevision();
        client.write(new Write.Delete(Key.of("/w/b")));
        assertThat(client.changes(Key.of("/w/b"), before))
                .extracting(Event::action)
                .as("of a key that came and went")
                .containsExactly(Action.CREATE, Action.DELETE);
        client.write(new Write.DeleteTree(Key.of("/w")));
        conflicts(client, new Write.Delete(Key.of("/w/a")));
        assertThat(client.changes(Key.of("/w/a"), swapped.node().modRevision() + 1))
                .extracting(Event::action)
                .containsExactly(Action.DELETE);
    }

    @ParameterizedTest
    @EnumSource
    void anEditLeavesAKeyItsLease(Kind kind) throws Exception {
        V3Client client = connect(kind);
        Event made = client.write(new Write.Set(Key.of("/lease/a"), Bytes.of("1"), new Ttl.Seconds(100)))
                .value();
        client.write(new Write.Swap(
                Key.of("/lease/a"),
                Bytes.of("2"),
                new Ttl.Unchanged(Optional.empty()),
                Condition.prevIndex(made.node().modRevision())));
        assertThat(list(client, "/lease/a").itself.ttl().orElseThrow().toSeconds())
                .isBetween(1L, 100L);
        client.write(new Write.Set(Key.of("/lease/a"), Bytes.of("3"), Ttl.NONE));
        assertThat(list(client, "/lease/a").itself.ttl()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aWatchTellsOfDirectoriesThatComeAndGo(Kind kind) throws Exception {
        V3Client client = connect(kind);
        put(client, "/live/a", "1");
        list(client, "/");
        list(client, "/live");
        try (WatchStream watch = client.follow(Key.ROOT, 0)) {
            put(client, "/live/a/b", "2");
            assertThat(told(watch)).isEqualTo("CREATE /live/a/");
            assertThat(told(watch)).isEqualTo("CREATE /live/a/b");
            put(client, "/live/a", "3");
            assertThat(told(watch)).isEqualTo("SET /live/a own");
            client.write(new Write.Delete(Key.of("/live/a/b")));
            assertThat(told(watch)).isEqualTo("DELETE /live/a/b");
            assertThat(told(watch)).isEqualTo("DELETE /live/a/");
            assertThat(told(watch)).isEqualTo("SET /live/a");
            client.write(new Write.Delete(Key.of("/live/a")));
            assertThat(told(watch)).isEqualTo("DELETE /live/a");
            assertThat(told(watch)).isEqualTo("DELETE /live/");
        }
        try (WatchStream again = client.follow(Key.of("/live"), 2)) {
            assertThat(told(again)).startsWith("CREATE /live");
        }
    }

    @ParameterizedTest
    @EnumSource
    void membersTellWhatTheyAre(Kind kind) throws Exception {
        V3Client client = connect(kind);
        assertThat(client.members().value()).hasSize(3).allMatch(one -> !one.isUnstarted());
        List<MemberStats.Role> roles = new ArrayList<>();
        for (Endpoint endpoint : endpoints(kind)) {
            roles.add(client.via(endpoint).stats().value().role());
            assertThat(client.via(endpoint).exists(Key.ROOT).etcdIndex()).isPresent();
        }
        assertThat(roles)
                .containsExactlyInAnyOrder(
                        MemberStats.Role.LEADER, MemberStats.Role.FOLLOWER, MemberStats.Role.FOLLOWER);
    }

    @ParameterizedTest
    @EnumSource
    void whoMayNotReadAllIsShownWhatThereIsForHim(Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = startOwn(kind, folder)) {
            List<Endpoint> endpoints = endpoints(own);
            V3Client root = new V3Client(endpoints, ClientOptions.defaults());
            clients.add(root);
            put(root, "/app/mine/a", "1");
            put(root, "/app/other/a", "1");
            put(root, "/zzz", "1");
            enableAuth(root);
            V3Client user =
                    connect(endpoints, ClientOptions.defaults().withCredentials(new Credentials("anna", "pass")));
            assertThat(user.exists(Key.ROOT).value()).isTrue();
            assertThat(list(user, "/").names()).containsExactly("/app/");
            assertThat(list(user, "/app").names()).containsExactly("mine/");
            try (WatchStream watch = user.follow(Key.ROOT, 0)) {
                user.write(new Write.Set(Key.of("/app/mine/b"), Bytes.of("2"), Ttl.NONE));
                assertThat(told(watch)).isEqualTo("CREATE /app/mine/b");
            }
            refused(user, new Write.Set(Key.of("/zzz"), Bytes.of("2"), Ttl.NONE), ErrorCode.UNAUTHORIZED);
            user.write(new Write.Delete(Key.of("/app/mine/a")));
            user.write(new Write.Delete(Key.of("/app/mine/b")));
            user.write(new Write.DeleteDirectory(Key.of("/app/mine")));

            long revision = user.write(new Write.Set(Key.of("/app/mine/c"), Bytes.of("3"), Ttl.NONE))
                    .etcdIndex()
                    .orElseThrow();
            conflicts(user, new Write.DeleteTree(Key.of("/app/mine"), OptionalLong.of(revision - 1)));
            user.write(new Write.DeleteTree(Key.of("/app/mine"), OptionalLong.of(revision)));
            assertThat(list(user, "/").names()).isEmpty();

            Permission ownKey = new Permission(new Permission.Keys.Key(Bytes.of("/app/mine")), Permission.Access.READ);
            AccountAccess accounts = connect(
                            endpoints, ClientOptions.defaults().withCredentials(new Credentials("root", "r")))
                    .accounts();
            accounts.apply(new AccountChange.Allow("mine", ownKey));
            user.write(new Write.Set(Key.of("/app/mine/d"), Bytes.of("4"), Ttl.NONE));
            var _ = user.refreshPermissions();
            user.write(new Write.DeleteTree(Key.of("/app/mine")));
            assertThat(list(user, "/").names()).isEmpty();
        }
    }

    static List<Endpoint> endpoints(AutoCloseable own) {
        return own instanceof LocalCluster cluster ? cluster.layout().endpoints() : ((RealEtcdCluster) own).endpoints();
    }

    static AutoCloseable startOwn(Kind kind, Path folder) throws Exception {
        if (kind == Kind.REAL) {
            assumeThat(RealEtcdCluster.isInstalled()).as("etcd is installed").isTrue();
            return RealEtcdCluster.start(folder);
        }
        LocalCluster cluster =
                LocalCluster.open(ClusterFixture.prepare(folder.resolve("c")), NodeRuntime.find(), _ -> {});
        cluster.start();
        cluster.awaitReady(ClusterFixture.PATIENCE);
        return cluster;
    }

    static void enableAuth(V3Client client) throws Exception {
        V3Calls calls = client.calls();
        calls.ask(
                auth("UserAdd", AuthUserAddResponse.parser()),
                AuthUserAddRequest.newBuilder().setName("root").setPassword("r").build());
        calls.ask(
                auth("UserAdd", AuthUserAddResponse.parser()),
                AuthUserAddRequest.newBuilder()
                        .setName("anna")
                        .setPassword("pass")
                        .build());
        for (String role : List.of("root", "mine")) {
            calls.ask(
                    auth("RoleAdd", AuthRoleAddResponse.parser()),
                    AuthRoleAddRequest.newBuilder().setName(role).build());
        }
        calls.ask(
                auth("RoleGrantPermission", AuthRoleGrantPermissionResponse.parser()),
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("mine")
                        .setPerm(io.e3fx.messages.Permission.newBuilder()
                                .setPermType(io.e3fx.messages.Permission.Type.READWRITE)
                                .setKey(ByteString.copyFromUtf8("/app/mine/"))
                                .setRangeEnd(ByteString.copyFromUtf8("/app/mine0")))
                        .build());
        calls.ask(
                auth("UserGrantRole", AuthUserGrantRoleResponse.parser()),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        calls.ask(
                auth("UserGrantRole", AuthUserGrantRoleResponse.parser()),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("anna")
                        .setRole("mine")
                        .build());
        calls.ask(auth("AuthEnable", AuthEnableResponse.parser()), AuthEnableRequest.getDefaultInstance());
    }

    @ParameterizedTest
    @EnumSource
    void everyPageOfALargeDirectoryHasAPositiveLimit(Kind kind) throws Exception {
        fill(connect(kind), "/paged", 3000, "v");
        List<String> requests = new ArrayList<>();
        assertThat(withValues(recording(kind, requests), "/paged")).hasSize(3000);
        // A limit that grows tenfold with each page overflows on the eleventh.
        assertThat(requests)
                .filteredOn(body -> body.contains("range_end"))
                .hasSizeGreaterThan(10)
                .allMatch(body -> body.matches(".*\"limit\":\"[12]00\".*"));
    }

    @ParameterizedTest
    @EnumSource
    void aLargeDeletionIsWatchedWithoutRequestingFragments(Kind kind) throws Exception {
        int count = 3000;
        V3Client writer = connect(kind);
        fill(writer, "/large", count, "v".repeat(1000));
        List<String> requests = new ArrayList<>();
        V3Client client = recording(kind, requests);
        List<KeyNode> children = withValues(client, "/large");
        try (WatchStream watch = client.follow(Key.of("/large"), 0)) {
            writer.write(new Write.DeleteTree(Key.of("/large")));
            for (KeyNode child :
                    children.stream().sorted(Comparator.comparing(KeyNode::key)).toList()) {
                assertThat(watch.next().orElseThrow().prevNode()).contains(child);
            }
        }
        // Before etcd 3.5.13, only a changed key count proves that events are due.
        put(writer, "/large/last", "v");
        List<Event> history = new ArrayList<>();
        client.past(Key.of("/large"), Watch.Scope.SUBTREE, KeyHistory.DEFAULT_REVISIONS, history::add);
        assertThat(history).hasSize(2 * count + 1);
        assertThat(requests)
                .filteredOn(body -> body.contains("create_request"))
                .isNotEmpty()
                .noneMatch(body -> body.contains("fragment"));
    }

    private static void fill(V3Client client, String directory, int count, String value) throws Exception {
        for (int first = 0; first < count; first += 100) {
            TxnRequest.Builder batch = TxnRequest.newBuilder();
            for (int i = first; i < first + 100; i++) {
                batch.addSuccess(op(directory + "/" + i, value));
            }
            client.calls().ask(V3Method.TXN, batch.build());
        }
    }

    private V3Client recording(Kind kind, List<String> requests) {
        return connect(kind, ClientOptions.defaults().withListener((_, _, body) -> body.ifPresent(requests::add)));
    }

    private static List<KeyNode> withValues(V3Client client, String directory) throws Exception {
        Children children = new Children();
        children.wantsValues = true;
        client.list(Key.of(directory), children);
        return children.nodes;
    }

    private static <A extends Message> V3Method<A> auth(String method, com.google.protobuf.Parser<A> parser) {
        return new V3Method<>(
                "/etcdserverpb.Auth/" + method,
                "/v3/auth",
                false,
                parser,
                _ -> io.e3fx.messages.ResponseHeader.getDefaultInstance());
    }

    private static RequestOp op(String key, String value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    private static void put(V3Client client, String key, String value) throws Exception {
        var _ = client.calls()
                .ask(
                        V3Method.TXN,
                        TxnRequest.newBuilder().addSuccess(op(key, value)).build());
    }

    private static void conflicts(V3Client client, Write write) throws InterruptedException {
        assertThat(client.transactions().orElseThrow().apply(write, Retries.NONE))
                .isInstanceOfSatisfying(
                        Transactional.Outcome.Conflict.class,
                        conflict -> assertThat(conflict.write()).isEqualTo(write));
    }

    private static void refused(V3Client client, Write write, int code) {
        assertThatThrownBy(() -> client.write(write))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.error().errorCode()).hasValue(code));
    }

    private static String told(WatchStream watch) throws Exception {
        Event event = watch.next().orElseThrow();
        return event.action() + " " + event.node().key()
                + (event.node().isDirectory() ? "/" : event.node().key().isOwn() ? " own" : "");
    }

    private V3Client connect(Kind kind) {
        return connect(kind, ClientOptions.defaults());
    }

    private V3Client connect(Kind kind, ClientOptions options) {
        return connect(endpoints(kind), options);
    }

    private V3Client connect(List<Endpoint> endpoints, ClientOptions options) {
        V3Client client = new V3Client(endpoints, options.withCluster(new ClusterIdentity("/", Scheduler.SYSTEM)));
        clients.add(client);
        return client;
    }

    private static List<Endpoint> endpoints(Kind kind) {
        if (kind == Kind.OURS) {
            return ours.layout().endpoints();
        }
        assumeThat(real)
                .as("etcd is not installed; Debian has it in etcd-server")
                .isPresent();
        return real.orElseThrow().endpoints();
    }

    private static Children list(V3Client client, String directory) throws Exception {
        return list(client, Key.of(directory));
    }

    private static Children list(V3Client client, Key directory) throws Exception {
        Children children = new Children();
        children.itself = client.list(directory, children).value();
        return children;
    }

    private static final class Children implements Listing {
        private final List<KeyNode> nodes = new ArrayList<>();
        private KeyNode itself;
        private long bytes;
        private boolean wantsValues;

        List<String> names() {
            return nodes.stream()
                    .map(node -> node.key().label() + (node.isDirectory() ? "/" : ""))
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
        public void received(long count) {
            bytes = count;
        }

        @Override
        public boolean wantsValues() {
            return wantsValues;
        }
    }
}
