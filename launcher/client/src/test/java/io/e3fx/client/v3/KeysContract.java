package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.Markers;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Writes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** v3 keys: listings, writes, watches and permissions. */
interface KeysContract extends ContractPart {

    @Test
    default void listsKeysAsTreeEvenWithEmptySegmentsOrNoLeadingSlash() throws Exception {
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
                .filteredOn(node -> node.path().isOwnKey())
                .extracting(KeyNode::value)
                .containsExactly(Optional.of(Bytes.of("v /t/a")));
        assertThat(list(client, "/t/a-b").itself.value()).contains(Bytes.of("v /t/a-b"));
        assertThat(client.keys().findInTree(TreePath.of("/t/none"))).isEmpty();
    }

    @Test
    default void listsKeysWithE3wDirectoryMarkerValueAsDirectories() throws Exception {
        V3Client client = connect();
        String mark = "etcdv3_dir_$2H#%gRe3*t";
        put(client, "/e3w/empty", mark);
        put(client, "/e3w/full", mark);
        put(client, "/e3w/full/a", "1");
        assertThat(withValues(client, "/e3w")).hasSize(2).allMatch(DirectoryNode.class::isInstance);
        assertThat(client.keys().readAll(List.of(Key.of("/e3w/empty"))))
                .singleElement()
                .matches(KeyEntry::isMarker);
        assertThat(list(client, "/e3w/empty").names()).isEmpty();
        assertThat(list(client, "/e3w/full").names()).containsExactly("a");
        Writes.applied(client, Write.delete(Key.of("/e3w/empty")));
        Writes.applied(client, TreePath.of("/e3w/full").deleteAll());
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
        var _ = client.calls().call(V3Method.TXN, many.build());
        put(client, "s:b/c", "2");
        put(client, "s", "3");
        TreePath directory = TreePath.parse("s", ':');
        assertThat(list(client, "/").nodes)
                .extracting(KeyNode::path)
                .contains(directory)
                .allMatch(path -> path.parent().isRoot());
        requests.set(0);
        Children found = list(client, directory);
        assertThat(requests.get()).isLessThanOrEqualTo(4);
        assertThat(found.nodes)
                .extracting(node -> node.path().toString())
                .containsExactlyInAnyOrder("s:a", "s:b/c", "s");
        assertThat(list(client, directory.child("a")).nodes).hasSize(120);
        try (WatchStream watch = client.keys().follow(directory, 0)) {
            Writes.applied(client, directory.child("a").deleteAll());
            put(client, "s:new", "4");
            List<String> events = new ArrayList<>();
            while (!events.contains("CREATE " + directory + ":new")) {
                events.add(nextEvent(watch));
            }
            assertThat(events).hasSize(121);
        }
        Writes.applied(client, directory.deleteAll());
        assertThat(list(client, "/").nodes).extracting(KeyNode::path).doesNotContain(directory);
    }

    @Test
    default void writesCheckConditionsAndPreserveBinaryValues() throws Exception {
        V3Client client = connect();
        Bytes binary = Bytes.of(new byte[] {0, -1, 'a', -64, 10});
        WriteEvent made = Writes.applied(client, Write.create(Key.of("/w/a"), binary, Ttl.NONE));
        assertThat(made.label()).isEqualTo("create");
        assertThat(list(client, "/w/a").itself.value()).contains(binary);
        conflicts(client, Write.create(Key.of("/w/a"), Bytes.of("2"), Ttl.NONE));
        long index = made.node().modRevision();
        WriteEvent swapped = Writes.applied(
                client,
                new Write.Put(
                        Key.of("/w/a"), Bytes.of("2"), new Ttl.Unchanged(Optional.empty()), Guard.modRevision(index)));
        assertThat(swapped.prevNode().orElseThrow().value()).contains(binary);
        conflicts(client, new Write.Put(Key.of("/w/a"), Bytes.of("3"), Ttl.NONE, Guard.modRevision(index)));
        conflicts(client, new Write.Delete(Key.of("/w/a"), Guard.modRevision(index)));
        conflicts(client, new Write.Put(Key.of("/w/none"), Bytes.of("1"), Ttl.NONE, Guard.PRESENT));
        assertRejected(() -> Writes.applied(client, new DirectoryWrite.Delete(Key.of("/w"))), Reason.REJECTED);
        assertThat(changes(client, TreePath.of("/w/a"), index))
                .extracting(event -> event.node().value().orElse(Bytes.of("")))
                .containsExactly(binary, Bytes.of("2"));
        long before = Writes.applied(client, Write.create(Key.of("/w/b"), Bytes.of("1"), Ttl.NONE))
                .node()
                .modRevision();
        Writes.applied(client, Write.delete(Key.of("/w/b")));
        assertThat(changes(client, TreePath.of("/w/b"), before))
                .extracting(Event::label)
                .as("events of a key that was created and deleted")
                .containsExactly("create", "delete");
        Writes.applied(client, TreePath.of("/w").deleteAll());
        conflicts(client, Write.delete(Key.of("/w/a")));
        assertThat(changes(client, TreePath.of("/w/a"), swapped.node().modRevision() + 1))
                .extracting(Event::label)
                .containsExactly("delete");
    }

    @Test
    default void editKeepsTheLease() throws Exception {
        V3Client client = connect();
        WriteEvent made = Writes.applied(client, Write.put(Key.of("/lease/a"), Bytes.of("1"), new Ttl.Seconds(100)));
        Writes.applied(
                client,
                new Write.Put(
                        Key.of("/lease/a"),
                        Bytes.of("2"),
                        new Ttl.Unchanged(Optional.empty()),
                        Guard.modRevision(made.node().modRevision())));
        assertThat(list(client, "/lease/a").itself.ttl().orElseThrow().toSeconds())
                .isBetween(1L, 100L);
        Writes.applied(client, Write.put(Key.of("/lease/a"), Bytes.of("3"), Ttl.NONE));
        assertThat(list(client, "/lease/a").itself.ttl()).isEmpty();
    }

    @Test
    default void watchReportsPlainKeysIncludingTheDirectorysOwn() throws Exception {
        V3Client client = connect();
        long first = client.confirm().etcdIndex().orElseThrow() + 1;
        put(client, "/live/a", "1");
        try (WatchStream watch = client.keys().follow(TreePath.of("/live/a"), 0)) {
            put(client, "/live/a/b", "2");
            assertThat(nextEvent(watch)).isEqualTo("CREATE /live/a/b");
            put(client, "/live/a-sibling", "");
            put(client, "/live/a", "3");
            assertThat(nextEvent(watch)).isEqualTo("SET /live/a");
            Writes.applied(client, Write.delete(Key.of("/live/a/b")));
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/a/b");
            Writes.applied(client, Write.delete(Key.of("/live/a")));
            assertThat(nextEvent(watch)).isEqualTo("DELETE /live/a");
        }
        try (WatchStream again = client.keys().follow(TreePath.of("/live"), first)) {
            assertThat(nextEvent(again)).isEqualTo("CREATE /live/a");
        }
    }

    @Test
    default void getReadsOnlyTheExactKey() throws Exception {
        List<String> requests = new ArrayList<>();
        V3Client client = recording(requests);
        put(client, "/exact/a", "1");
        put(client, "/exact/a/below", "2");
        requests.clear();

        assertThat(client.keys().getAt(TreePath.of("/exact/a")).flatMap(KeyNode::value))
                .contains(Bytes.of("1"));
        assertThat(client.keys().getAt(TreePath.of("/exact"))).isEmpty();
        assertThat(requests).hasSize(2).noneMatch(body -> body.contains("range_end"));
    }

    @Test
    default void membersReportTheirRoles() throws Exception {
        V3Client client = connect();
        assertThat(client.members().value()).hasSize(3).allMatch(one -> !one.isUnstarted());
        List<MemberStats.Role> roles = new ArrayList<>();
        for (Endpoint endpoint : servers().endpoints()) {
            roles.add(client.via(endpoint).stats().value().role());
            assertThat(client.via(endpoint).exists(KeyRange.ALL).etcdIndex()).isPresent();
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
            assertThat(user.exists(KeyRange.ALL).value()).isTrue();
            assertThat(list(user, "/").names()).containsExactly("/app/");
            assertThat(list(user, "/app").names()).containsExactly("mine/");
            try (WatchStream watch = user.keys().follow(TreePath.ROOT, 0)) {
                Writes.applied(user, Write.put(Key.of("/app/mine/b"), Bytes.of("2"), Ttl.NONE));
                assertThat(nextEvent(watch)).isEqualTo("CREATE /app/mine/b");
            }
            assertRejected(
                    () -> Writes.applied(user, Write.put(Key.of("/zzz"), Bytes.of("2"), Ttl.NONE)),
                    Reason.PERMISSION_DENIED);
            Writes.applied(user, Write.delete(Key.of("/app/mine/a")));
            Writes.applied(user, Write.delete(Key.of("/app/mine/b")));

            long revision = Writes.applied(user, Write.put(Key.of("/app/mine/c"), Bytes.of("3"), Ttl.NONE))
                    .node()
                    .modRevision();
            conflicts(user, TreePath.of("/app/mine").deleteAll(OptionalLong.of(revision - 1)));
            Writes.applied(user, TreePath.of("/app/mine").deleteAll(OptionalLong.of(revision)));
            assertThat(list(user, "/").names()).isEmpty();

            Permission ownKey = new Permission(new Permission.Keys.Key(Bytes.of("/app/mine")), Permission.Access.READ);
            AccountAccess accounts =
                    connect(options().withCredentials(Servers.ROOT)).accounts();
            accounts.apply(new AccountChange.GrantPermission("mine", ownKey));
            Writes.applied(user, Write.put(Key.of("/app/mine/d"), Bytes.of("4"), Ttl.NONE));
            var _ = user.calls().refreshPermissions();
            Writes.applied(user, TreePath.of("/app/mine").deleteAll());
            assertThat(list(user, "/").names()).isEmpty();
        }
    }

    @Test
    default void largeDeletionIsWatchedWithoutRequestingFragments() throws Exception {
        int count = 3000;
        V3Client writer = connect();
        fill(writer, "/large", count, "v".repeat(1000));
        List<String> requests = new ArrayList<>();
        V3Client client = recording(requests);
        List<KeyNode> children = withValues(client, "/large");
        try (WatchStream watch = client.keys().follow(TreePath.of("/large"), 0)) {
            Writes.applied(writer, TreePath.of("/large").deleteAll());
            for (KeyNode child : children.stream()
                    .sorted(Comparator.comparing(KeyNode::path))
                    .toList()) {
                var deleted = watch.next().orElseThrow();
                assertThat(deleted.node().path()).isEqualTo(child.path());
                assertThat(deleted.prevNode()).isEmpty();
            }
        }
        // Before etcd 3.5.13, readChanges relies on the key count to tell whether events are still missing. The count
        // is now the same as at the start of the history, so add a key to keep readChanges from stopping early.
        put(writer, "/large/last", "v");
        List<WriteEvent> history = new ArrayList<>();
        client.readChanges(
                Key.of("/large"),
                Optional.of(TreePath.of("/large").range()),
                KeyHistory.DEFAULT_REVISIONS,
                history::add);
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
            client.calls().call(V3Method.TXN, batch.build());
        }
    }

    default V3Client recording(List<String> requests) {
        return connect(options().withListener((_, _, body) -> body.ifPresent(requests::add)));
    }

    default List<KeyNode> withValues(V3Client client, String directory) throws Exception {
        Children children = new Children();
        children.wantsValues = true;
        client.keys().list(TreePath.of(directory), children);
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
                .call(
                        V3Method.TXN,
                        TxnRequest.newBuilder().addSuccess(op(key, value)).build());
    }

    private static void conflicts(V3Client client, Write write) {
        assertThat(client.keys().write(write))
                .isInstanceOfSatisfying(
                        WriteOutcome.Conflict.class,
                        conflict -> assertThat(conflict.key()).isEqualTo(write.key()));
    }

    private static List<Event> changes(V3Client client, TreePath key, long since) throws Exception {
        List<Event> events = new ArrayList<>();
        long revisions = client.confirm().etcdIndex().orElseThrow() - since + 1;
        KeyHistory.Coverage coverage = client.readChanges(
                key.key(),
                Optional.empty(),
                revisions,
                change ->
                        events.add(Markers.event(TreePath.of(change.node().key().bytes(), TreePath.SLASH), change)));
        assertThat(coverage.isConfirmed()).isTrue();
        assertThat(coverage.isCompacted()).isFalse();
        return events;
    }

    private static String nextEvent(WatchStream watch) throws Exception {
        Event event = watch.next().orElseThrow();
        return event.label().toUpperCase(Locale.ROOT) + " " + event.node().path();
    }

    default Children list(V3Client client, String directory) throws Exception {
        return list(client, TreePath.of(directory));
    }

    default Children list(V3Client client, TreePath directory) throws Exception {
        Children children = new Children();
        children.itself = client.keys().list(directory, children).node().orElseThrow();
        return children;
    }

    final class Children implements Listing {
        final List<KeyNode> nodes = new ArrayList<>();
        private KeyNode itself;
        long bytes;
        private boolean wantsValues;

        List<String> names() {
            return nodes.stream()
                    .map(node -> node.path().label() + (node instanceof DirectoryNode ? "/" : ""))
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
