package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RequestLog;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyCount.Precision;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the key counts of a cluster's keyspaces, and the requests that they cost. */
class KeyspacesTest {

    private static final String POLL_V2 = "/v2/members";
    private static final String POLL_V3 = "/v3/cluster/member/list";

    @AutoClose
    private final TestKit kit = new TestKit();

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<LoggedRequest> sent = new CopyOnWriteArrayList<>();
    private volatile KeyCounts counts = KeyCounts.NONE;
    private Instant now = Instant.EPOCH;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void disabledV2ApiIsNotProbedAgain() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT.withoutV2());
        KeyspaceSession session = open(keyspaces(), access);
        advancePolls(POLL_V3);
        assertThat(requests("/v2/keys")).isEqualTo(3);
        assertThat(counts.serves(ApiVersion.V3)).isTrue();

        session.reconnect();
        advancePolls(POLL_V3);

        assertThat(requests("/v2/keys")).isEqualTo(3);
        assertThat(counts.serves(ApiVersion.V2)).isFalse();
    }

    @Test
    void apiThatHasNeverRespondedIsNotOffered() throws Exception {
        TestCluster cluster = kit.cluster();
        ConnectionSettings access = ConnectionSettings.of(cluster.endpoints())
                .withEnvironment(kit.environment())
                .with(ApiVersion.V3);
        cluster.traffic().refuseNext(request -> request.target().startsWith("/v2/keys"));

        open(keyspaces(), access);
        advancePolls(POLL_V3);

        assertThat(counts.serves(ApiVersion.V2)).isFalse();
    }

    @Test
    void onlyTheShownKeyspacePollsTheMembers() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT);
        Keyspaces keyspaces = keyspaces();
        open(keyspaces, access);
        open(keyspaces, access.with(ApiVersion.V2));
        advancePolls(POLL_V3);
        assertThat(requests(POLL_V2)).isZero();

        keyspaces.show(ApiVersion.V2);
        long before = requests(POLL_V3);
        advancePolls(POLL_V2);
        assertThat(requests(POLL_V3)).as("at most the round in progress").isLessThanOrEqualTo(before + 1);
    }

    @Test
    void countsKeysOfOtherApiOnlyWhileTabIsVisible() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT);
        Keyspaces keyspaces = keyspaces();
        open(keyspaces, access);
        advancePolls(POLL_V3);

        keyspaces.setHidden(true);
        put(client(access.with(ApiVersion.V2)), "/a");
        long before = requests("/v2/keys");
        advancePolls(POLL_V3);
        assertThat(requests("/v2/keys")).isEqualTo(before);

        keyspaces.setHidden(false);
        advancePolls(POLL_V3);
        assertThat(counts.of(ApiVersion.V2)).isEqualTo(count(1, Precision.EXACT));
        assertThat(v3Counts()).isZero();
    }

    @Test
    void countsKeysOfOtherApiAfterIdleTime() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT);
        open(keyspaces(), access);
        kit.clock().advance(Duration.ofMinutes(1));

        put(client(access.with(ApiVersion.V2)), "/a");
        kit.clock().advance(Duration.ofSeconds(2));

        assertThat(counts.of(ApiVersion.V2)).isEqualTo(count(1, Precision.EXACT));
    }

    @Test
    void recountsKeysOnlyAfterChangeAndDelay() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT.withoutV2());
        ClusterClient writer = client(access);
        RequestLog log = new RequestLog(LoggedRequest.Origin.POLL, kit.clock(), sent::add);
        ClusterClient client = closeLater(Clients.open(access, access.options().withListener(log)));
        KeyCounter counter = new KeyCounter(client, access.start(), () -> now);
        assertThat(counter.update()).isEqualTo(count(0, Precision.EXACT));

        put(writer, "/a");
        assertThat(counter.update()).isEqualTo(count(0, Precision.OUTDATED));
        now = now.plusSeconds(20);
        assertThat(counter.update()).isEqualTo(count(1, Precision.EXACT));

        now = now.plusSeconds(3600);
        assertThat(counter.update()).isEqualTo(count(1, Precision.EXACT));
        assertThat(v3Counts()).isEqualTo(2);
    }

    @Test
    void v2KeyCountIsLowerBoundIfThereAreTooManyDirectoriesOrKeys() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT).with(ApiVersion.V2);
        ClusterClient client = client(access);
        for (int i = 0; i < 50; i++) {
            put(client, "/d" + i + "/k");
        }
        assertThat(client.count(access.start().range()).value()).isEqualTo(new KeyCount(50, Precision.EXACT));
        put(client, "/d50/k");
        assertThat(client.count(access.start().range()).value()).isEqualTo(new KeyCount(50, Precision.AT_LEAST));

        ConnectionSettings flat = access.startingAt(TreePath.of("/d0"));
        for (int i = 1; i < 1000; i++) {
            put(client, "/d0/k" + i);
        }
        assertThat(client.count(flat.start().range()).value()).isEqualTo(new KeyCount(1000, Precision.EXACT));
        put(client, "/d0/k1000");
        assertThat(client.count(flat.start().range()).value()).isEqualTo(new KeyCount(1000, Precision.AT_LEAST));
    }

    @Test
    void countsOnlyReadableKeysForRestrictedUser() throws Exception {
        ConnectionSettings access = access(MemberFlags.DEFAULT);
        ClusterClient admin = client(access);
        put(admin, "/app/a");
        put(admin, "/other/b");
        Credentials ann = new Credentials("ann", "secret");
        Permission app = new Permission(new Permission.Keys.Prefix(Bytes.of("/app/")), Permission.Access.READ);
        for (AccountChange change : List.of(
                new AccountChange.AddUser(new Credentials("root", "secret")),
                new AccountChange.AddRole("root"),
                new AccountChange.GrantRole("root", "root"),
                new AccountChange.AddUser(ann),
                new AccountChange.AddRole("app"),
                new AccountChange.GrantPermission("app", app),
                new AccountChange.GrantRole("ann", "app"),
                new AccountChange.Enable())) {
            admin.accounts().apply(change);
        }

        assertThat(client(access.withCredentials(ann, Accounts.UNKNOWN))
                        .count(TreePath.ROOT.range())
                        .value())
                .isEqualTo(new KeyCount(1, Precision.AT_LEAST));
    }

    private Keyspaces keyspaces() {
        return closeLater(new Keyspaces(next -> counts = next, kit.clock()));
    }

    private KeyspaceSession open(Keyspaces keyspaces, ConnectionSettings access) {
        KeyspaceSession session = closeLater(keyspaces.opener(access).open(_ -> {}, _ -> {}, sent::add));
        session.start();
        return session;
    }

    private ClusterClient client(ConnectionSettings access) {
        return closeLater(Clients.open(access, access.optionsForAnyCluster()));
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    private static void put(ClusterClient client, String key) throws Exception {
        var _ = Writes.applied(client, Write.put(TreePath.of(key).key(), Bytes.of("1"), Ttl.NONE));
    }

    private static Optional<KeyCount> count(long keys, Precision precision) {
        return Optional.of(new KeyCount(keys, precision));
    }

    private long requests(String path) {
        return sent.stream()
                .filter(each -> each.request().path().startsWith(path))
                .count();
    }

    private long v3Counts() {
        return sent.stream()
                .filter(each -> each.request().toString().matches("(?s).*count_?[oO]nly.*"))
                .count();
    }

    private ConnectionSettings access(MemberFlags flags) {
        return ConnectionSettings.of(kit.cluster(1, flags).endpoints())
                .withEnvironment(kit.environment())
                .with(ApiVersion.V3);
    }

    /** Advances the clock through several polls. */
    private void advancePolls(String path) {
        long before = requests(path);
        kit.clock().advance(Duration.ofSeconds(10));
        assertThat(requests(path)).isGreaterThanOrEqualTo(before + 6);
    }
}
