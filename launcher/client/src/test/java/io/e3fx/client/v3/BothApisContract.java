package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes, watches, expiry and authentication through v2 and v3. */
interface BothApisContract extends ContractPart {

    @Test
    default void v2WritesCheckConditionsAndAreInvisibleToV3() throws Exception {
        V2Client client = (V2Client) servers().client(ApiVersion.V2, options());
        long created = client.create("/two/a", "1", Ttl.NONE).value().node().modRevision();
        assertRejected(() -> client.create("/two/a", "2", Ttl.NONE), ErrorCode.KEY_EXISTS);
        client.compareAndSwap("/two/a", "2 & \u00fc", Guard.modRevision(created), Ttl.NONE);
        assertRejected(() -> client.compareAndDelete("/two/a", Guard.modRevision(created)), ErrorCode.COMPARE_FAILED);
        assertRejected(() -> client.deleteDirectory("/two"), ErrorCode.DIRECTORY_NOT_EMPTY);
        assertThat(client.get("/two/a").value().value()).contains(Bytes.of("2 & \u00fc"));
        assertThat(connect().keys().readAll(List.of(Key.of("/two/a")))).isEmpty();
        client.deleteRecursively("/two");
        assertRejected(() -> client.get("/two/a"), Reason.NOT_FOUND);
    }

    @ParameterizedTest
    @EnumSource
    default void watchOnAnotherMemberReplaysMissedEventsAndContinues(ApiVersion api) throws Exception {
        ClusterClient writer = servers().client(api, options());
        long first = set(writer, "/resumed", Ttl.NONE);
        long second = set(writer, "/resumed", Ttl.NONE);
        ClusterClient reader = writer.via(servers().endpoints().getLast());
        reader.confirm();
        try (WatchStream watch = reader.keys().follow(TreePath.ROOT, first)) {
            List<Long> missed = new ArrayList<>();
            assertThat(watch.catchUp(second, event -> missed.add(event.node().modRevision())))
                    .isTrue();
            assertThat(missed).containsExactly(first, second);
            long third = set(writer, "/resumed", Ttl.NONE);
            assertThat(watch.next().orElseThrow().node().modRevision()).isEqualTo(third);
        }
    }

    @Test
    default void watchFromACompactedRevisionIsRejected() throws Exception {
        V3Client client = connect();
        long first = set(client, "/compacted", Ttl.NONE);
        client.maintenance().compact(set(client, "/compacted", Ttl.NONE));
        assertRejected(
                () -> {
                    try (WatchStream watch = client.keys().follow(TreePath.ROOT, first)) {
                        var _ = watch.next();
                    }
                },
                Reason.COMPACTED);
    }

    @ParameterizedTest
    @EnumSource
    default void keyExpiresAfterItsTtl(ApiVersion api) throws Exception {
        ClusterClient client = servers().client(api, options());
        Scheduler clock = options().scheduler();
        try (WatchStream watch = client.keys().follow(TreePath.ROOT, 0)) {
            long start = clock.nanoTime();
            long created = set(client, "/expiring", new Ttl.Seconds(2));
            assertThat(watch.next().orElseThrow().node().modRevision()).isEqualTo(created);
            Event expired = watch.next().orElseThrow();
            assertThat(expired.node().path()).isEqualTo(TreePath.of("/expiring"));
            assertThat(expired.label()).isEqualTo(api == ApiVersion.V2 ? "expire" : "delete");
            assertThat(clock.since(start)).isBetween(Duration.ofMillis(1900), Duration.ofSeconds(60));
        }
    }

    @ParameterizedTest
    @EnumSource
    default void writesRequireThePasswordAndAPermission(ApiVersion api) throws Exception {
        servers().enableAuth(api);
        ClusterClient user = servers().client(api, options().withCredentials(Servers.ANNA));
        ClusterClient mistyped = servers().client(api, options().withCredentials(new Credentials("anna", "wrong")));
        assertThat(set(user, "/app/mine/k", Ttl.NONE)).isPositive();
        assertRejected(() -> set(user, "/app/other", Ttl.NONE), Reason.PERMISSION_DENIED);
        assertRejected(() -> set(mistyped, "/app/mine/k", Ttl.NONE), Reason.PERMISSION_DENIED);
    }

    @ParameterizedTest
    @EnumSource
    default void anotherClusterIsRecognizedBeforeItGetsThePassword(ApiVersion api) throws Exception {
        servers().enableAuth(api);
        ClusterIdentity expected =
                new ClusterIdentity("/", options().scheduler(), Optional.of("1"), new PasswordGuard.Sightings());
        // The client accepts any response, and a server that got this password would deny the permission.
        ClusterClient client = servers()
                .client(
                        api,
                        options()
                                .withCredentials(new Credentials("anna", "wrong"))
                                .withPasswordGuard(expected.passwordGuard()));

        assertThatThrownBy(() -> client.newestIndex(TreePath.ROOT.range()))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.OTHER_CLUSTER));
    }

    private static long set(ClusterClient client, String key, Ttl ttl) throws Exception {
        return Writes.applied(client, Write.put(TreePath.of(key).key(), Bytes.of("v"), ttl))
                .node()
                .modRevision();
    }
}
