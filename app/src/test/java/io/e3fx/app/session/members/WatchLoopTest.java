package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.ClusterIdentity.Rollback;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RolledBackException;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Untimed;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The watch loop against a member with scripted responses. */
class WatchLoopTest {

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> history = new LinkedBlockingQueue<>();
    private final AtomicLong etcdIndex = new AtomicLong(10);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private HttpServer member;
    private V2Client client;
    private WatchLoop loop;

    @BeforeEach
    void start() throws IOException {
        member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.setExecutor(threads);
        member.createContext("/v2/keys", this::respond);
        member.start();
        ClusterIdentity cluster =
                new ClusterIdentity("/", Scheduler.SYSTEM, Optional.empty(), new PasswordGuard.Sightings());
        client = new V2Client(
                List.of(Endpoint.parse("http://127.0.0.1:" + member.getAddress().getPort())),
                Untimed.options().withCluster(cluster));
        loop = new WatchLoop(client, TreePath.ROOT, cluster, updates::add, Scheduler.SYSTEM);
        threads.execute(loop);
    }

    @AfterEach
    void end() {
        loop.close();
        client.close();
        member.stop(0);
        threads.shutdownNow();
    }

    @Test
    void reloadsOnFirstConnection() throws InterruptedException {
        assertThat(next()).isEqualTo(new WatchUpdate.Reload(10));
        assertThat(next())
                .isInstanceOfSatisfying(
                        WatchUpdate.Live.class,
                        live -> assertThat(live.etcdIndex()).isEqualTo(10));
    }

    @Test
    void replaysMissedEvents() throws InterruptedException {
        awaitLive();
        etcdIndex.set(12);
        history.add(event(11));
        history.add(event(12));
        loop.restart();
        assertThat(next()).isInstanceOf(WatchUpdate.Stale.class);
        assertThat(index(next())).isEqualTo(11);
        assertThat(index(next())).isEqualTo(12);
        assertThat(next()).isInstanceOf(WatchUpdate.Live.class);
    }

    @Test
    void reloadsIfMissedEventsAreNoLongerInHistory() throws InterruptedException {
        awaitLive();
        etcdIndex.set(20);
        history.add("401");
        loop.restart();
        assertThat(next()).isInstanceOf(WatchUpdate.Stale.class);
        assertThat(next()).isEqualTo(new WatchUpdate.Reload(20));
        assertThat(next()).isInstanceOf(WatchUpdate.Live.class);
    }

    @Test
    void reloadsAfterTooManyMissedEvents() throws InterruptedException {
        awaitLive();
        etcdIndex.set(5000);
        loop.restart();
        assertThat(next()).isInstanceOf(WatchUpdate.Stale.class);
        assertThat(next()).isEqualTo(new WatchUpdate.Reload(5000));
    }

    @Test
    void reportsEveryDisconnectEvenIfNoKeyChanged() throws InterruptedException {
        awaitLive();
        for (int loss = 0; loss < 2; loss++) {
            loop.restart();
            assertThat(next()).isInstanceOf(WatchUpdate.Stale.class);
            assertThat(next()).isInstanceOf(WatchUpdate.Live.class);
        }
    }

    @Test
    void closesWatchOnPartitionedMember() throws InterruptedException {
        awaitLive();
        loop.onMemberStates(seen(ObservedState.FOLLOWER));
        assertThat(updates).isEmpty();
        loop.onMemberStates(seen(ObservedState.LEADERLESS));
        assertThat(next())
                .isInstanceOfSatisfying(
                        WatchUpdate.Stale.class,
                        stale -> assertThat(stale.failure().reason()).isEqualTo(Reason.NO_QUORUM));
        assertThat(next()).isInstanceOf(WatchUpdate.Live.class);
    }

    @Test
    void reportsRollbackWhenEtcdIndexDecreases() throws InterruptedException {
        awaitLive();
        etcdIndex.set(4);
        loop.restart();
        assertThat(next()).isInstanceOf(WatchUpdate.Stale.class);
        assertThat(((WatchUpdate.Stale) next()).failure()).isEqualTo(new RolledBackException(new Rollback(10, 4)));
    }

    private Map<Endpoint, ObservedState> seen(ObservedState observedState) {
        return Map.of(client.endpoints().getFirst(), observedState);
    }

    private void respond(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.getResponseHeaders().set("X-Etcd-Index", Long.toString(etcdIndex.get()));
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        if (query.contains("stream=true")) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
            return;
        }
        if (query.contains("quorum=true")) {
            respond(
                    exchange,
                    404,
                    "{\"errorCode\":100,\"message\":\"Key not found\",\"cause\":\"/_e3fx\",\"index\":1}");
            return;
        }
        String reported = String.valueOf(history.poll());
        boolean isCleared = reported.equals("401");
        respond(
                exchange,
                isCleared ? 400 : 200,
                isCleared
                        ? "{\"errorCode\":401,\"message\":\"The event in requested index is outdated and cleared\",\"cause\":\"x\",\"index\":20}\n"
                        : reported);
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    private static String event(long modRevision) {
        return "{\"action\":\"set\",\"node\":{\"key\":\"/k\",\"value\":\"v\",\"modifiedIndex\":%d,\"createdIndex\":%d}}%n"
                .formatted(modRevision, modRevision);
    }

    private void awaitLive() throws InterruptedException {
        assertThat(next()).isInstanceOf(WatchUpdate.Reload.class);
        assertThat(next()).isInstanceOf(WatchUpdate.Live.class);
    }

    private static long index(WatchUpdate update) {
        return ((WatchUpdate.Changed) update).event().node().modRevision();
    }

    private WatchUpdate next() throws InterruptedException {
        WatchUpdate update = updates.poll(10, TimeUnit.SECONDS);
        assertThat(update).as("a notification within 10 s").isNotNull();
        return update;
    }
}
