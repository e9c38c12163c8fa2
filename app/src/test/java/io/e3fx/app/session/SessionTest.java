package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.MemberPollLoop;
import io.e3fx.app.session.members.StandIns;
import io.e3fx.app.session.members.WatchLoop;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Exchange;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests a v2 session: its watch, writes, login and request log. */
class SessionTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();

    @AutoClose
    private final V2Client other = new V2Client(cluster.endpoints(), kit.options());

    @AutoClose
    private final Session session = new Session(
            ConnectionSettings.of(cluster.endpoints()).withEnvironment(kit.environment()),
            updates::add,
            _ -> {},
            _ -> {},
            _ -> {},
            new PasswordGuard.Sightings());

    @Test
    void reloadsOnConnectAndThenReportsEachChange() throws Exception {
        session.start();
        awaitLive();
        other.set("/a", "1");
        other.set("/b", "2");
        assertThat(nextChange().node().path()).isEqualTo(TreePath.of("/a"));
        assertThat(nextChange().node().path()).isEqualTo(TreePath.of("/b"));
    }

    @Test
    void reportsChangesDuringAReconnectOnceAndInOrder() throws Exception {
        session.start();
        awaitLive();
        for (int round = 0; round < 5; round++) {
            String value = Integer.toString(round);
            session.reconnect();
            other.set("/k", value);
            assertThat(nextChange().node().value()).contains(Bytes.of(value));
        }
        assertThat(updates.stream().filter(update -> update instanceof WatchUpdate.Reload))
                .isEmpty();
    }

    @Test
    void staleSaveConflictsAndMissingKeyReadsAsEmpty() throws Exception {
        session.start();
        awaitLive();
        KeyAccess keys = session.keys();
        assertThat(keys.findInTree(TreePath.of("/none"))).isEmpty();
        WriteOutcome created = keys.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE);
        long modRevision = ((WriteOutcome.Applied) created).event().node().modRevision();
        other.set("/k", "2");
        assertThat(keys.save(Key.of("/k"), Bytes.of("3"), Ttl.NONE, modRevision))
                .isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(keys.create(Key.of("/k/below"), Bytes.of(""), Ttl.NONE))
                .isInstanceOfSatisfying(
                        WriteOutcome.Rejected.class,
                        notDone -> assertThat(notDone.failure()).isInstanceOf(RejectedException.class));
    }

    private long awaitLive() throws InterruptedException {
        List<WatchUpdate> passed = new ArrayList<>();
        while (true) {
            WatchUpdate update = Queues.take(kit, updates);
            if (update instanceof WatchUpdate.Live live) {
                assertThat(passed).anyMatch(earlier -> earlier instanceof WatchUpdate.Reload);
                return live.etcdIndex();
            }
            passed.add(update);
        }
    }

    private Event nextChange() throws InterruptedException {
        while (true) {
            if (Queues.take(kit, updates) instanceof WatchUpdate.Changed changed) {
                return changed.event();
            }
        }
    }

    @Test
    void connectionCheckReportsMissingOrWrongCredentials() throws Exception {
        ConnectionSettings nobody = ConnectionSettings.of(cluster.endpoints()).withEnvironment(kit.environment());
        session.start();
        awaitLive();
        assertThat(check(nobody).isUsable()).isTrue();

        ok(json("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}"), session);
        ok(Request.of(Method.PUT, "/v2/auth/enable"), session);
        ConnectionSettings root = as("root", "pw");
        try (Session admin = new Session(root, _ -> {}, _ -> {}, _ -> {}, _ -> {}, new PasswordGuard.Sightings())) {
            String guest = "{\"role\":\"guest\",\"revoke\":{\"kv\":{\"read\":[\"/*\"],\"write\":[\"/*\"]}}}";
            ok(json("PUT", "/v2/auth/roles/guest", guest), admin);
        }
        assertThat(check(nobody).failure()).contains(new ConnectionFinding.NeedsUser());
        assertThat(check(as("root", "no")).failure()).contains(new ConnectionFinding.WrongUser("root", "/"));
        assertThat(check(root).isUsable()).isTrue();
    }

    @Test
    void restrictedUserWatchesTheStartDirectory() throws Exception {
        session.start();
        awaitLive();
        session.keys().create(Key.of("/app/a"), Bytes.of("1"), Ttl.NONE);
        ok(json("PUT", "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"pw\"}"), session);
        String role = "{\"role\":\"app\",\"permissions\":{\"kv\":{\"read\":[\"/app/*\"],\"write\":[\"/app/*\"]}}}";
        ok(json("PUT", "/v2/auth/roles/app", role), session);
        String user = "{\"user\":\"ada\",\"password\":\"s3cret\",\"roles\":[\"app\"]}";
        ok(json("PUT", "/v2/auth/users/ada", user), session);
        ok(Request.of(Method.PUT, "/v2/auth/enable"), session);
        try (Session admin =
                new Session(as("root", "pw"), _ -> {}, _ -> {}, _ -> {}, _ -> {}, new PasswordGuard.Sightings())) {
            String guest = "{\"role\":\"guest\",\"revoke\":{\"kv\":{\"read\":[\"/*\"],\"write\":[\"/*\"]}}}";
            ok(json("PUT", "/v2/auth/roles/guest", guest), admin);
        }
        ConnectionSettings all = as("ada", "s3cret");
        assertThat(check(all).failure()).contains(new ConnectionFinding.WrongUser("ada", "/"));
        assertThat(check(all.startingAt(TreePath.of("/app"))).isUsable()).isTrue();
        assertThat(check(all.startingAt(TreePath.of("/app/none"))).failure())
                .contains(new ConnectionFinding.StartDirectoryMissing("/app/none"));
        BlockingQueue<WatchUpdate> received = new LinkedBlockingQueue<>();
        try (Session here = new Session(
                all.startingAt(TreePath.of("/app")),
                received::add,
                _ -> {},
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings())) {
            assertThat(here.keys().findInTree(TreePath.of("/app"))).isPresent();
            here.start();
            here.keys().create(Key.of("/app/b"), Bytes.of("2"), Ttl.NONE);
            WatchUpdate update = Queues.take(kit, received);
            assertThat(update).isInstanceOf(WatchUpdate.Reload.class);
            assertThat(Queues.take(kit, received)).isInstanceOf(WatchUpdate.Live.class);
            here.keys().create(Key.of("/app/c"), Bytes.of("3"), Ttl.NONE);
            while (!(update instanceof WatchUpdate.Changed changed)
                    || !changed.event().node().path().equals(TreePath.of("/app/c"))) {
                update = Queues.take(kit, received);
            }
        }
    }

    @Test
    void loggedRequestsCanBeReplayedAndOmitPasswords() throws Exception {
        BlockingQueue<LoggedRequest> sent = new LinkedBlockingQueue<>();
        session.start();
        awaitLive();
        try (Session logged = new Session(
                as("ada", "s3cret"),
                _ -> {},
                _ -> {},
                request -> {
                    if (request.origin() == LoggedRequest.Origin.ACTION) {
                        sent.add(request);
                    }
                },
                _ -> {},
                new PasswordGuard.Sightings())) {
            logged.keys().create(Key.of("/logged"), Bytes.of("it's \"this\""), Ttl.NONE);
            LoggedRequest request = Queues.take(kit, sent);
            assertThat(request.result()).isEqualTo(new Exchange.HttpStatus(201));
            assertThat(request.toString()).doesNotContain("s3cret", "YWRhOnMzY3JldA");
            assertThat(logged.run(request.request()).body()).contains("105");
        }
    }

    @Test
    void pollExitsQuietlyIfItsRequestsAreInterrupted() throws Exception {
        session.start();
        awaitLive();
        ConnectionSettings access = ConnectionSettings.of(cluster.endpoints()).withEnvironment(kit.environment());
        try (ExecutorService interrupted = Executors.newThreadPerTaskExecutor(task -> new Thread(() -> {
            Thread.currentThread().interrupt();
            task.run();
        }))) {
            WatchLoop watch = new WatchLoop(
                    other,
                    TreePath.ROOT,
                    new ClusterIdentity("/", kit.clock(), Optional.empty(), new PasswordGuard.Sightings()),
                    _ -> {},
                    kit.clock());
            MemberPollLoop poll = new MemberPollLoop(
                    other,
                    access,
                    new StandIns(access, other, access.newIdentity(new PasswordGuard.Sightings()), _ -> {}),
                    watch,
                    other,
                    _ -> Optional.empty(),
                    interrupted,
                    _ -> {},
                    _ -> {});
            poll.run();
            assertThat(Thread.interrupted()).as("the interrupt is preserved").isTrue();
        }
    }

    private ConnectionSettings as(String user, String password) {
        return new ConnectionSettings(
                        cluster.endpoints(),
                        Optional.of(new Credentials(user, password)),
                        Optional.empty(),
                        AddressMap.NONE)
                .withEnvironment(kit.environment());
    }

    private CheckResult check(ConnectionSettings access) {
        return kit.clock().call(new ConnectionCheck(access, kit.clock(), _ -> {})::run);
    }

    private static Request json(String method, String path, String document) {
        return Request.parse(method, path, Optional.of(document));
    }

    private static void ok(Request request, Session session) throws EtcdException {
        RawReply reply = session.run(request);
        assertThat(reply.isSuccess()).as("%s", reply).isTrue();
    }
}
