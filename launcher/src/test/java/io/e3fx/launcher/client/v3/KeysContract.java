package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.AccountAccess;
import io.e3fx.launcher.client.AccountChange;
import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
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
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Watch;
import io.e3fx.launcher.client.WatchStream;
import io.e3fx.launcher.client.Write;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** v3 keys: listings, writes, watches and permissions. */
interface KeysContract extends ContractPart {

    @Test
    default void listsKeysOfAnyNameAsATree() throws Exception {
        V3Client client = connect();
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

    @Test
    default void listsE3wMarkersAsDirectories() throws Exception {
        V3Client client = connect();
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

    @Test
    default void listsAndWatchesWithACustomSeparator() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        V3Client client = connect(options().withSeparator(':').withListener((_, _, _) -> requests.incrementAndGet()));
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
            List<String> events = new ArrayList<>();
            while (!events.contains("CREATE " + directory + ":new")) {
                events.add(nextEvent(watch));
            }
            assertThat(events).hasSize(122).contains("DELETE " + directory + ":a/");
        }
        client.write(new Write.DeleteTree(directory));
        assertThat(list(client, "/").nodes).extracting(KeyNode::key).doesNotContain(directory);
    }

    @Test
    default void writesCheckConditionsAndPreserveBinaryValues() throws Exception {
        V3Client client = connect();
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
        assertRejected(() -> client.write(new Write.DeleteDirectory(Key.of("/w"))), ErrorCode.DIRECTORY_NOT_EMPTY);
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

    @Test
    default void editKeepsTheLease() throws Exception {
        V3Client client = connect();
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

    @Test
    default void watchReportsCreatedAndDeletedDirectories() throws Exception {
        V3Client client = connect();
        long first = client.confirm().etcdIndex().orElseThrow() + 1;
        put(client, "/live/a", "1");
        list(client, "/");
        list(client, "/live");
        try (WatchStream watch = client.follow(Key.ROOT, 0)) {
            put(client, "/live/a/b", "2");
            assertThat(nextEvent(watch)).isEqualTo("CREATE /live/a/");
            assertThat(nextEvent(watch)).isEqualTo("CREATE /live/a/b");
            put(client, "/live/a", "3");
            assertThat(nextEvent(watch)).isEqualTo("SET /live/a own");
            client.write(new Write.Delete(Key.of("/live/a/b")));
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/a/b");
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/a/");
            assertThat(nextEvent(watch)).isEqualTo("SET /live/a");
            client.write(new Write.Delete(Key.of("/live/a")));
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/a");
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/");
        }
        try (WatchStream again = client.follow(Key.of("/live"), first)) {
            assertThat(nextEvent(again)).startsWith("CREATE /live");
        }
    }

    @Test
    default void membersReportTheirRoles() throws Exception {
        V3Client client = connect();
        assertThat(client.members().value()).hasSize(3).allMatch(one -> !one.isUnstarted());
        List<MemberStats.Role> roles = new ArrayList<>();
        for (Endpoint endpoint : servers().endpoints()) {
            roles.add(client.via(endpoint).stats().value().role());
            assertThat(client.via(endpoint).exists(Key.ROOT).etcdIndex()).isPresent();
        }
        assertThat(roles)
                .containsExactlyInAnyOrder(
                        MemberStats.Role.LEADER, MemberStats.Role.FOLLOWER, MemberStats.Role.FOLLOWER);
    }

    @Test
    default void restrictedUserAccessesOnlyPermittedKeys() throws Exception {
        try (V3Client root = servers().v3(options())) {
            put(root, "/app/mine/a", "1");
            put(root, "/app/other/a", "1");
            put(root, "/zzz", "1");
            servers().enableAuth();
            V3Client user = connect(options().withCredentials(Servers.ANNA));
            assertThat(user.exists(Key.ROOT).value()).isTrue();
            assertThat(list(user, "/").names()).containsExactly("/app/");
            assertThat(list(user, "/app").names()).containsExactly("mine/");
            try (WatchStream watch = user.follow(Key.ROOT, 0)) {
                user.write(new Write.Set(Key.of("/app/mine/b"), Bytes.of("2"), Ttl.NONE));
                assertThat(nextEvent(watch)).isEqualTo("CREATE /app/mine/b");
            }
            assertRejected(
                    () -> user.write(new Write.Set(Key.of("/zzz"), Bytes.of("2"), Ttl.NONE)), ErrorCode.UNAUTHORIZED);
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
            AccountAccess accounts =
                    connect(options().withCredentials(Servers.ROOT)).accounts();
            accounts.apply(new AccountChange.Allow("mine", ownKey));
            user.write(new Write.Set(Key.of("/app/mine/d"), Bytes.of("4"), Ttl.NONE));
            var _ = user.refreshPermissions();
            user.write(new Write.DeleteTree(Key.of("/app/mine")));
            assertThat(list(user, "/").names()).isEmpty();
        }
    }

    @Test
    default void aLargeDeletionIsWatchedWithoutRequestingFragments() throws Exception {
        int count = 3000;
        V3Client writer = connect();
        fill(writer, "/large", count, "v".repeat(1000));
        List<String> requests = new ArrayList<>();
        V3Client client = recording(requests);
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

    default void fill(V3Client client, String directory, int count, String value) throws Exception {
        for (int first = 0; first < count; first += 100) {
            TxnRequest.Builder batch = TxnRequest.newBuilder();
            for (int i = first; i < first + 100; i++) {
                batch.addSuccess(op(directory + "/" + i, value));
            }
            client.calls().ask(V3Method.TXN, batch.build());
        }
    }

    default V3Client recording(List<String> requests) {
        return connect(options().withListener((_, _, body) -> body.ifPresent(requests::add)));
    }

    default List<KeyNode> withValues(V3Client client, String directory) throws Exception {
        Children children = new Children();
        children.wantsValues = true;
        client.list(Key.of(directory), children);
        return children.nodes;
    }

    default RequestOp op(String key, String value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    private void put(V3Client client, String key, String value) throws Exception {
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

    private static String nextEvent(WatchStream watch) throws Exception {
        Event event = watch.next().orElseThrow();
        return event.action() + " " + event.node().key()
                + (event.node().isDirectory() ? "/" : event.node().key().isOwn() ? " own" : "");
    }

    default Children list(V3Client client, String directory) throws Exception {
        return list(client, Key.of(directory));
    }

    default Children list(V3Client client, Key directory) throws Exception {
        Children children = new Children();
        children.itself = client.list(directory, children).value();
        return children;
    }

    final class Children implements Listing {
        final List<KeyNode> nodes = new ArrayList<>();
        private KeyNode itself;
        long bytes;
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
