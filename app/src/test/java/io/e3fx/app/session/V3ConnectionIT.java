package io.e3fx.app.session;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.app.Certificates;
import io.e3fx.app.CuttableProxy;
import io.e3fx.app.Etcdctl;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.check.CheckResult;
import io.e3fx.app.session.check.CheckStep;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.Reconnector;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.util.WaitForAsyncUtils;

/** Connecting to the v3 API of the real etcd: ports, TLS, keepalive and resumed watches. */
@Timeout(120)
@Needs(ETCD)
@Tag("extended")
class V3ConnectionIT {

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(6);

    /** The header of an HTTP/2 PING frame that is not an acknowledgement. */
    private static final String PING_HEADER = "\0\0\10\6\0\0\0\0\0";

    @TempDir
    private Path folder;

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
    private final BlockingQueue<ObservedCluster> views = new LinkedBlockingQueue<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> etcdctlFlags = new ArrayList<>();
    private OneMember member;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened.reversed()) {
            resource.close();
        }
    }

    @Test
    @Tag("long")
    void keepsIdleWatchOpenAndDetectsSilentlyDroppedConnection() throws Exception {
        start("--grpc-keepalive-min-time=1ms");
        CuttableProxy proxy = closeLater(new CuttableProxy());
        proxy.connect(member.port());
        V3Client client = impatientClient(proxy);
        WatchStream watch = client.keys().follow(TreePath.ROOT, 0);

        // Keep the watch idle for longer than the idle timeout. Waiting for two ping responses is enough, because
        // successful pings are two thirds of that timeout apart.
        int before = proxy.responseReads();
        WaitForAsyncUtils.waitFor(60, SECONDS, () -> proxy.responseReads() >= before + 2);
        etcdctl("put /a 1");
        assertThat(watch.next().orElseThrow().node().path()).isEqualTo(TreePath.of("/a"));

        proxy.blackhole();
        assertThatThrownBy(watch::next).isInstanceOf(UnavailableException.class);
        assertThat(client.confirm().value()).as("on a new connection").isTrue();
    }

    @Test
    @Tag("long")
    void defragmentationMayTakeLongerThanIdleTimeout() throws Exception {
        start("--grpc-keepalive-min-time=1ms");
        CuttableProxy proxy = closeLater(new CuttableProxy());
        proxy.connect(member.port());
        Endpoint endpoint = Endpoint.parse(proxy.url());
        Maintenance maintenance = impatientClient(proxy).maintenance();
        maintenance.status(endpoint);

        AtomicInteger pings = new AtomicInteger();
        proxy.holdResponses(true);
        proxy.interceptRequests(bytes -> {
            if (bytes.contains(PING_HEADER)) {
                pings.incrementAndGet();
            }
            return CuttableProxy.ProxyAction.FORWARD;
        });

        FutureTask<Void> defragmentation = new FutureTask<>(() -> {
            maintenance.defragment(endpoint);
            return null;
        });
        Thread.ofVirtual().start(defragmentation);

        assertThatThrownBy(() -> defragmentation.get(2 * IDLE_TIMEOUT.toSeconds(), SECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(pings).as("unanswered pings, which etcd limits").hasValue(1);
        proxy.holdResponses(false);
        assertThat(defragmentation).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    @Tag("long")
    void connectsAndWatchesThroughGrpcProxy() throws Exception {
        start();
        String address = "127.0.0.1:" + FreePorts.next();
        Process proxy = new ProcessBuilder(
                        ETCD.path(),
                        "grpc-proxy",
                        "start",
                        "--endpoints=" + member.url(),
                        "--listen-addr=" + address,
                        "--advertise-client-url=" + address,
                        "--data-dir=" + folder.resolve("proxy"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("proxy.log").toFile())
                .start();
        closeLater(proxy::destroyForcibly);
        etcdctlFlags.set(0, "--endpoints=" + address);
        etcdctl("put /a 1");
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList(address)).with(ApiVersion.V3);

        assertPassesTheCheck(access);
        open(access).start();
        next(WatchUpdate.Live.class);
        etcdctl("put /b 2");
        assertThat(next(WatchUpdate.Changed.class).event().node().path()).isEqualTo(TreePath.of("/b"));
        assertThat(views.take().upCount()).isEqualTo(1);

        try (V3Client client = new V3Client(Endpoint.parseList(address), access.options())) {
            long missingLease = 77;
            client.leases().revoke(missingLease);
            var key = ByteString.copyFromUtf8("/a");
            var put = PutRequest.newBuilder().setKey(key).setLease(missingLease).build();
            var range = RangeRequest.newBuilder().setKey(key).setRevision(1000).build();
            assertRejectedPermanently(
                    FailureCause.LEASE_NOT_FOUND, () -> client.calls().call(V3Method.PUT, put));
            assertRejectedPermanently(
                    FailureCause.FUTURE_REVISION, () -> client.calls().call(V3Method.RANGE, range));
            assertRejectedPermanently(
                    FailureCause.EMPTY_KEY, () -> client.calls().call(V3Method.PUT, PutRequest.getDefaultInstance()));
        }
    }

    private static void assertRejectedPermanently(FailureCause cause, Retries.Call<?> call) {
        assertThatThrownBy(call::call).isInstanceOfSatisfying(RejectedException.class, rejected -> {
            assertThat(rejected.error().failureCause()).isEqualTo(cause);
            assertThat(Reconnector.isRecoverable(rejected)).isFalse();
        });
    }

    @Test
    void connectsAndWatchesOnGrpcOnlyPort() throws Exception {
        start();
        CuttableProxy proxy = closeLater(new CuttableProxy());
        proxy.connect(member.port());
        proxy.acceptOnlyHttp2();
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList(proxy.url())).with(ApiVersion.V3);

        assertPassesTheCheck(access);
        open(access).start();
        next(WatchUpdate.Live.class);
        etcdctl("put /b 2");
        assertThat(next(WatchUpdate.Changed.class).event().node().path()).isEqualTo(TreePath.of("/b"));
    }

    @Test
    void resumedWatchBecomesLiveOnlyAfterCatchingUp() throws Exception {
        CuttableProxy proxy = watchThroughProxy();
        proxy.cut();
        next(WatchUpdate.Stale.class);
        etcdctl("put /a/missed 1", "put /elsewhere 1");
        proxy.restore();

        next(WatchUpdate.CatchingUp.class);
        List<String> changed = new ArrayList<>();
        WatchUpdate update = updates.take();
        for (; update instanceof WatchUpdate.Changed(var event); update = updates.take()) {
            changed.add(event.node().path().toString());
        }
        assertThat(changed).endsWith("/a/missed");
        assertThat(update).isEqualTo(new WatchUpdate.Live(Endpoint.parse(proxy.url()), 4));
    }

    @Test
    void resumedWatchWithoutMissedEventsBecomesLive() throws Exception {
        CuttableProxy proxy = watchThroughProxy();
        proxy.cut();
        next(WatchUpdate.Stale.class);
        etcdctl("put /elsewhere 1");
        proxy.restore();

        next(WatchUpdate.CatchingUp.class);
        assertThat(next(WatchUpdate.Live.class).etcdIndex()).isEqualTo(3);
    }

    /** Watches {@code /a} from revision 2 through a proxy, which is the only route to the member. */
    private CuttableProxy watchThroughProxy() throws Exception {
        CuttableProxy proxy = closeLater(new CuttableProxy());
        member = closeLater(OneMember.ofEtcd(folder, proxy.port())).awaitReady();
        etcdctlFlags.add("--endpoints=" + member.url());
        proxy.connect(member.port());
        etcdctl("put /a/k v");
        Session session = open(ConnectionSettings.of(Endpoint.parseList(proxy.url()))
                .with(ApiVersion.V3)
                .startingAt(TreePath.of("/a")));
        assertThat(session.keys().findInTree(TreePath.of("/a"))).isPresent();
        session.start();
        next(WatchUpdate.Live.class);
        return proxy;
    }

    @Test
    @Tag("long")
    void reportsEmptyCertificateIssuer() throws Exception {
        Certificates files = Certificates.in(folder.resolve("pki"));
        files.removeServerNames();
        member = closeLater(OneMember.ofEtcdWithoutV2(folder, files));
        var _ = Etcdctl.run(List.of(
                "--endpoints=" + member.url(),
                "--cacert=" + files.file("server.crt"),
                "--cert=" + files.file("client.crt"),
                "--key=" + files.file("client.key"),
                "get",
                "k"));
        TlsFiles unverified = new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty(), TlsFiles.Check.OFF);
        ConnectionSettings access = access(Optional.empty(), Optional.of(ConnectionSettings.Tls.read(unverified, "")));
        V3Client client = closeLater(
                new V3Client(access.endpoints(), ClientOptions.defaults().withTls(unverified.context())));

        assertThat(new ConnectionCheck(access, InstantSource.system(), _ -> {})
                        .run()
                        .failure())
                .contains(new ConnectionFinding.EmptyIssuer());
        assertThatThrownBy(client::confirm).hasMessageContaining("the server certificate has an empty issuer");
        assertThatThrownBy(
                        new TlsFiles(Optional.of(files.file("server.crt")), Optional.empty(), Optional.empty())
                                ::context)
                .hasMessageContaining("server.crt: the certificate has an empty issuer");
    }

    @Test
    void certificateUserSeesOnlyPermittedKeys() throws Exception {
        Certificates files = Certificates.in(folder.resolve("pki"));
        member = closeLater(OneMember.ofEtcdWithoutV2(folder, files)).awaitReady();
        etcdctlFlags.addAll(List.of(
                "--endpoints=" + member.url(),
                "--cacert=" + files.file("ca.crt"),
                "--cert=" + files.file("client.crt"),
                "--key=" + files.file("client.key")));
        addUser("client");
        ConnectionSettings.Tls tls = ConnectionSettings.Tls.read(
                new TlsFiles(
                        Optional.of(files.file("ca.crt")),
                        Optional.of(files.file("client.crt")),
                        Optional.of(files.file("client.key"))),
                "");
        ConnectionSettings access = access(Optional.empty(), Optional.of(tls));
        Session session = open(access);
        assertThat(keys(session)).as("while auth is disabled").containsExactly("/a/k", "/b/k");

        etcdctl("auth enable");

        assertPassesTheCheck(access);
        assertThat(keys(session)).containsExactly("/a/k");
        assertThat(session.accounts().orElseThrow().writableKeys().containsAnyWithPrefix(TreePath.ROOT.prefix()))
                .isFalse();
    }

    private V3Client impatientClient(CuttableProxy proxy) {
        Duration generous = Duration.ofSeconds(30);
        ClientLimits limits = new ClientLimits(generous, generous, generous, IDLE_TIMEOUT, 1 << 20, 1 << 20, 4000);
        return closeLater(new V3Client(
                Endpoint.parseList(proxy.url()), ClientOptions.defaults().withLimits(limits)));
    }

    private void start(String... flags) throws Exception {
        member = closeLater(OneMember.ofEtcdWithoutV2(folder, flags)).awaitReady();
        etcdctlFlags.add("--endpoints=" + member.url());
    }

    /** Adds keys under {@code /a} and {@code /b}, and a user who may read only {@code /a}. */
    private void addUser(String name) throws Exception {
        etcdctl(
                "put /a/k v",
                "put /b/k v",
                "user add root:r",
                "user grant-role root root",
                "user add " + name + ":p",
                "role add r",
                "user grant-role " + name + " r",
                "role grant-permission r --prefix read /a/");
    }

    private ConnectionSettings access(Optional<Credentials> user, Optional<ConnectionSettings.Tls> tls) {
        return new ConnectionSettings(Endpoint.parseList(member.url()), user, tls, AddressMap.NONE).with(ApiVersion.V3);
    }

    private Session open(ConnectionSettings access) {
        return closeLater(new Session(
                access,
                updates::add,
                poll -> views.add(poll.cluster()),
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings()));
    }

    private static void assertPassesTheCheck(ConnectionSettings access) throws InterruptedException {
        CheckResult result = new ConnectionCheck(access, InstantSource.system(), _ -> {}).run();
        assertThat(result.api()).as("%s", result).contains(ApiVersion.V3);
        assertThat(result.step(CheckStep.AUTH)).as("%s", result).containsInstanceOf(CheckResult.Step.Passed.class);
    }

    private static List<String> keys(Session session) throws EtcdException, InterruptedException {
        // List the root first, as the Refresh command does, because that reloads the user's permissions.
        assertThat(session.keys().findInTree(TreePath.ROOT)).isPresent();
        return session.keys().subtree(TreePath.ROOT, OperationLimits.defaults().readBounds(), _ -> {}).keys().stream()
                .map(KeyNode::path)
                .sorted()
                .map(TreePath::toString)
                .toList();
    }

    private <T> T next(Class<T> type) throws InterruptedException {
        while (true) {
            WatchUpdate update = updates.take();
            if (type.isInstance(update)) {
                return type.cast(update);
            }
        }
    }

    private void etcdctl(String... lines) throws IOException, InterruptedException {
        for (String line : lines) {
            List<String> arguments = new ArrayList<>(etcdctlFlags);
            arguments.addAll(List.of(line.split(" ", -1)));
            var _ = Etcdctl.run(arguments);
        }
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.add(resource);
        return resource;
    }
}
