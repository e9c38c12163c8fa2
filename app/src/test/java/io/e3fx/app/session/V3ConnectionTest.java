package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RequestLog;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A v3 session: learners, outages, users and permissions. */
class V3ConnectionTest {

    private static final String PASSWORD = "u-password";

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
    private final BlockingQueue<ObservedCluster> views = new LinkedBlockingQueue<>();
    private final Queue<LoggedRequest> requests = new ConcurrentLinkedQueue<>();

    @AutoClose
    private Session opened;

    @Test
    void skipsLearnerEndpoint() throws Exception {
        Endpoint voter = cluster.endpoints().getFirst();
        ConnectionSettings access = ConnectionSettings.of(
                        List.of(cluster.addLearner().endpoint(), voter))
                .withEnvironment(kit.environment())
                .with(ApiVersion.V3);
        assertPassesTheCheck(access);
        Session session = open(access);
        assertThat(session.keys().write(Write.put(Key.of("/a"), Bytes.of("1"), Ttl.NONE)))
                .isInstanceOf(WriteOutcome.Applied.class);
        session.start();
        assertThat(next(WatchUpdate.Live.class).endpoint()).isEqualTo(voter);
    }

    @Test
    void reloadsAfterOutageInCaseClusterWasRestored() throws Exception {
        cluster.put("/a/k", "v");
        open(access().startingAt(TreePath.of("/a"))).start();
        next(WatchUpdate.Live.class);
        cluster.member("m1").kill();
        next(WatchUpdate.Stale.class);
        kit.clock().advance(Duration.ofSeconds(1));
        cluster.member("m1").start();
        assertThat(Queues.take(kit, updates)).isInstanceOf(WatchUpdate.Reload.class);
    }

    @Test
    void watchIsLiveOnlyAfterAllEventsOfMassDelete() throws Exception {
        for (int i = 0; i < 6_000; i++) {
            cluster.put("/a/big/" + i, "");
        }
        cluster.put("/a/k", "v");
        Session session = open(access().startingAt(TreePath.of("/a")));
        assertThat(session.keys().findInTree(TreePath.of("/a"))).isPresent();
        session.start();
        next(WatchUpdate.Live.class);
        kit.clock().settle();

        cluster.deletePrefix("/a/big/");
        kit.clock().settle();

        assertThat(next(WatchUpdate.Changed.class).event().node().path()).isEqualTo(TreePath.of("/a/big/0"));
        assertThat(updates.remove()).isInstanceOf(WatchUpdate.CatchingUp.class);
        assertThat(updates.stream()
                        .takeWhile(WatchUpdate.Changed.class::isInstance)
                        .count())
                .isEqualTo(5_999);
        assertThat(next(WatchUpdate.Live.class).etcdIndex()).isEqualTo(cluster.revision());
    }

    @Test
    void doesNotRepeatRequestsRejectedForMissingLogin() throws Exception {
        enableAuth();
        open(access()).start();
        assertThat(next(WatchUpdate.Stale.class).failure().needsLogin()).isTrue();
        views.clear();
        Queues.take(kit, views);
        Queues.take(kit, views);

        requests.clear();
        Queues.take(kit, views);
        Queues.take(kit, views);
        assertThat(requests).noneMatch(sent -> sent.result() instanceof Exchange.NoResponse);
    }

    @Test
    void logsEachCallOnceWithItsResult() throws Exception {
        RequestLog log = new RequestLog(LoggedRequest.Origin.ACTION, InstantSource.system(), requests::add);
        try (V3Client client =
                new V3Client(cluster.endpoints(), access().options().withListener(log))) {
            var key = ByteString.copyFromUtf8("/a");
            var range = RangeRequest.newBuilder().setKey(key).build();
            var watch = List.of(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
                    .build());
            // A read that verifies the cluster precedes the first write.
            client.leases().revoke(77);
            assertThatThrownBy(() -> client.calls().withMaxReplyBytes(1).call(V3Method.RANGE, range))
                    .isInstanceOf(RejectedException.class);
            client.calls().open(V3Method.WATCH, watch).response().close();

            assertThat(requests)
                    .extracting(LoggedRequest::result)
                    .containsExactly(
                            new Exchange.HttpStatus(200),
                            new Exchange.GrpcError(5, "etcdserver: requested lease not found"),
                            new Exchange.Incomplete("a response of more than 1 bytes"),
                            new Exchange.StreamOpened());
            assertThat(requests).anyMatch(sent -> sent.result().text().startsWith("NotFound: "));

            requests.clear();
            enableAuth();
            client.calls().open(V3Method.WATCH, watch).response().close();
            assertThat(requests.remove().result()).isInstanceOf(Exchange.WatchRejected.class);
        }
    }

    @Test
    void derivesWritePermissionsFromRolesEvenIfAllKeysAreReadable() throws Exception {
        Session session = openAs(PASSWORD);
        apply(new AccountChange.GrantPermission("u", reading("")));
        apply(new AccountChange.GrantPermission(
                "u", new Permission(new Permission.Keys.Prefix(Bytes.of("/b/c/")), Permission.Access.WRITE)));
        apply(new AccountChange.GrantPermission(
                "u", new Permission(new Permission.Keys.Key(Bytes.of("/a/k")), Permission.Access.READ_WRITE)));

        WritableKeys writable = session.accounts().orElseThrow().writableKeys();

        assertThat(Stream.of("/a/k", "/b/c/new").map(Key::of)).allMatch(writable::contains);
        assertThat(Stream.of("/", "/a/k2", "/b/k", "/b/c").map(Key::of)).noneMatch(writable::contains);
        assertThat(Stream.of("/", "/a", "/b", "/b/c/d").map(TreePath::of))
                .allMatch(path -> writable.containsAnyWithPrefix(path.prefix()));
        assertThat(Stream.of("/c", "/a/k").map(TreePath::of))
                .noneMatch(path -> writable.containsAnyWithPrefix(path.prefix()));

        apply(new AccountChange.Disable());
        assertThat(session.accounts().orElseThrow().writableKeys()).isSameAs(WritableKeys.ALL);
    }

    @Test
    void refreshAppliesNewPermissionsAndDistinguishesDeniedFromMissing() throws Exception {
        Session session = openAs(PASSWORD);
        next(WatchUpdate.Live.class);
        assertThat(keys(session)).containsExactly("/a/k");
        assertThat(session.keys().findInTree(TreePath.of("/a/none"))).isEmpty();
        assertThatThrownBy(() -> session.keys().list(TreePath.of("/b/k"), Listing.NONE))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.PERMISSION_DENIED));

        apply(new AccountChange.GrantPermission("u", reading("/b/")));
        apply(new AccountChange.RevokePermission("u", reading("/a/")));

        assertThat(keys(session)).containsExactly("/b/k");
        next(WatchUpdate.Live.class);
        cluster.put("/b/k", "new");
        assertThat(next(WatchUpdate.Changed.class).event().node().path()).isEqualTo(TreePath.of("/b/k"));
    }

    @Test
    void watchesNewlyGrantedKeysAfterReloginAndRefresh() throws Exception {
        Session session = openAs(PASSWORD);
        next(WatchUpdate.Live.class);
        assertThat(keys(session)).containsExactly("/a/k");
        apply(new AccountChange.GrantPermission("u", reading("/b/")));
        // Set the same password again to invalidate the user's tokens, which forces the session to log in again.
        apply(new AccountChange.SetPassword(new Credentials("u", PASSWORD)));
        assertThat(session.keys().findInTree(TreePath.of("/a/k"))).isPresent();

        assertThat(keys(session)).containsExactly("/a/k", "/b/k");

        next(WatchUpdate.Live.class);
        cluster.put("/b/k", "new");
        assertThat(next(WatchUpdate.Changed.class).event().node().path()).isEqualTo(TreePath.of("/b/k"));
    }

    @Test
    void deniedReadDoesNotDisableKubernetesGuard() throws Exception {
        Session session = openAs(PASSWORD);
        cluster.put("/registry/pods/a", "k8s:enc:aescbc:v1:key1:x");
        apply(new AccountChange.GrantPermission("u", reading("/registry/")));
        next(WatchUpdate.Live.class);
        assertThat(keys(session)).contains("/registry/pods/a");

        apply(new AccountChange.RevokePermission("u", reading("/registry/")));
        KubernetesGuard guard = new KubernetesGuard(session.sampler(), () -> {});
        assertThatThrownBy(() -> guard.check(List.of(), List.of())).isInstanceOf(EtcdException.class);

        apply(new AccountChange.GrantPermission("u", reading("/registry/")));
        assertThatThrownBy(() -> guard.check(List.of(), List.of())).isInstanceOf(EtcdException.class);
        assertThat(guard.state()).isEqualTo(KubernetesGuard.State.GUARDING);
    }

    @Test
    void allowsWritesByUserWithoutAccessToKubernetesKeys() throws Exception {
        assertThatNoException()
                .isThrownBy(() -> new KubernetesGuard(openAs(PASSWORD).sampler(), () -> {})
                        .check(List.of(TreePath.of("/b/k")), List.of()));
    }

    @Test
    void watchOfUnreadableStartDirectoryReportsPermissionDenied() throws Exception {
        enableAuth();
        open(access().withCredentials(new Credentials("u", PASSWORD), Accounts.UNKNOWN)
                        .startingAt(TreePath.of("/b")))
                .start();

        assertThat(next(WatchUpdate.Stale.class).failure().reason()).isEqualTo(Reason.PERMISSION_DENIED);
    }

    @Test
    void doesNotResendRejectedPassword() throws Exception {
        Session session = openAs("wrong");

        assertThat(next(WatchUpdate.Stale.class).failure().needsLogin()).isTrue();
        for (int round = 0; round < 3; round++) {
            assertThat(Queues.take(kit, views).members()).isEmpty();
            assertThatThrownBy(() -> session.keys().list(TreePath.of("/a/k"), Listing.NONE))
                    .isInstanceOf(EtcdException.class);
        }

        assertThat(requests)
                .as("one login each for actions and polls, and one attempt to list the members as a guest")
                .hasSize(3);
    }

    private void assertPassesTheCheck(ConnectionSettings access) {
        CheckResult result = kit.clock().call(new ConnectionCheck(access, kit.clock(), _ -> {})::run);
        assertThat(result.api()).as("%s", result).contains(ApiVersion.V3);
        assertThat(result.step(CheckStep.AUTH)).as("%s", result).containsInstanceOf(CheckResult.Step.Passed.class);
    }

    private static List<String> keys(Session session) throws EtcdException, InterruptedException {
        // List the root first, as the Refresh command does.
        assertThat(session.keys().findInTree(TreePath.ROOT)).isPresent();
        return session.keys().subtree(TreePath.ROOT, OperationLimits.defaults().readBounds(), _ -> {}).keys().stream()
                .map(KeyNode::path)
                .sorted()
                .map(TreePath::toString)
                .toList();
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        while (true) {
            WatchUpdate update = Queues.take(kit, updates);
            if (type.isInstance(update)) {
                return type.cast(update);
            }
        }
    }

    /** Adds keys under {@code /a} and {@code /b}, and a user who may read only {@code /a}. */
    private void enableAuth() throws Exception {
        cluster.put("/a/k", "v");
        cluster.put("/b/k", "v");
        cluster.addUser("u");
        cluster.enableAuth();
        apply(new AccountChange.GrantPermission("u", reading("/a/")));
    }

    private static Permission reading(String prefix) {
        return new Permission(new Permission.Keys.Prefix(Bytes.of(prefix)), Permission.Access.READ);
    }

    private void apply(AccountChange change) throws Exception {
        cluster.otherClient(ApiVersion.V3).accounts().apply(change);
    }

    private ConnectionSettings access() {
        return ConnectionSettings.of(cluster.endpoints())
                .withEnvironment(kit.environment())
                .with(ApiVersion.V3);
    }

    private Session openAs(String password) throws Exception {
        enableAuth();
        open(access().withCredentials(new Credentials("u", password), Accounts.UNKNOWN))
                .start();
        kit.clock().settle();
        return opened;
    }

    private Session open(ConnectionSettings access) {
        opened = new Session(
                access,
                updates::add,
                poll -> views.add(poll.cluster()),
                requests::add,
                _ -> {},
                new PasswordGuard.Sightings());
        return opened;
    }
}
