package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Lease;
import io.e3fx.launcher.client.LeaseAccess;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.WatchStream;
import io.e3fx.launcher.client.Write;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Leases of three members of ours and of three of the real etcd. */
@Timeout(300)
@Tag("long")
class V3LeaseAccessIT {

    @ParameterizedTest
    @EnumSource
    void aLeaseIsListedWithItsKeysRenewedAndRevokedWithThem(V3ClientIT.Kind kind, @TempDir Path folder)
            throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client client = client(own, ClientOptions.defaults())) {
            LeaseAccess leases = client.leases();
            assertThat(leases.ids()).isEmpty();
            long empty = leases.grant(Duration.ofSeconds(300));
            client.write(new Write.Set(Key.of("/s/a"), Bytes.of("1"), new Ttl.Seconds(100)));
            client.write(new Write.Set(Key.of("/forever"), Bytes.of("1"), Ttl.NONE));
            Lease timed = leases.ofKey(Key.of("/s/a")).orElseThrow();
            assertThat(timed.keys()).containsExactly(Key.of("/s/a"));
            assertThat(timed.keyCount()).isEqualTo(1);
            assertThat(timed.granted()).isEqualTo(Duration.ofSeconds(100));
            assertThat(Duration.between(Instant.now(), timed.expiration()))
                    .isBetween(Duration.ofSeconds(50), Duration.ofSeconds(100));
            assertThat(leases.ids()).containsExactlyInAnyOrder(empty, timed.id());
            assertThat(leases.read(empty).orElseThrow().keys()).isEmpty();
            assertThat(leases.ofKey(Key.of("/forever"))).isEmpty();
            assertThat(leases.ofKey(Key.of("/none"))).isEmpty();
            assertThat(leases.renew(timed.id())).isEqualTo(Duration.ofSeconds(100));

            try (WatchStream watch = client.follow(Key.ROOT, 0)) {
                leases.revoke(timed.id());
                Event gone = watch.next().orElseThrow();
                assertThat(gone.action().isRemoval()).isTrue();
                assertThat(gone.node().key()).isEqualTo(Key.of("/s/a"));
            }
            assertThat(leases.read(timed.id())).isEmpty();
            assertThat(leases.renew(timed.id())).isZero();
            leases.revoke(timed.id());
            assertThat(leases.ids()).containsExactly(empty);
        }
    }

    @ParameterizedTest
    @EnumSource
    void whereNothingMayBeChangedNothingIsGrantedRenewedOrRevoked(V3ClientIT.Kind kind, @TempDir Path folder)
            throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client client = client(own, ClientOptions.defaults());
                V3Client reader = client(own, ClientOptions.defaults().withWriting(() -> false))) {
            long id = client.leases().grant(Duration.ofSeconds(300));
            LeaseAccess leases = reader.leases();
            assertThat(leases.ids()).containsExactly(id);
            refused(ErrorCode.READ_ONLY, () -> leases.grant(Duration.ofSeconds(60)));
            refused(ErrorCode.READ_ONLY, () -> leases.renew(id));
            refused(ErrorCode.READ_ONLY, () -> leases.revoke(id));
            assertThat(leases.read(id)).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theKeysOfALeaseAreToldToWhoMayReadThem(V3ClientIT.Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client root = client(own, ClientOptions.defaults())) {
            root.write(new Write.Set(Key.of("/app/mine/a"), Bytes.of("1"), new Ttl.Seconds(100)));
            root.write(new Write.Set(Key.of("/zzz"), Bytes.of("1"), new Ttl.Seconds(100)));
            long others = root.leases().ofKey(Key.of("/zzz")).orElseThrow().id();
            V3ClientIT.enableAuth(root);
            Credentials anna = new Credentials("anna", "pass");
            try (V3Client user = client(own, ClientOptions.defaults().withCredentials(anna))) {
                assertThat(user.leases()
                                .ofKey(Key.of("/app/mine/a"))
                                .orElseThrow()
                                .keys())
                        .containsExactly(Key.of("/app/mine/a"));
                if (kind == V3ClientIT.Kind.OURS) {
                    // etcd 3.4.23 still told them to everybody.
                    refused(ErrorCode.UNAUTHORIZED, () -> user.leases().read(others));
                }
            }
        }
    }

    private interface Question {
        void ask() throws Exception;
    }

    private static void refused(int code, Question question) {
        assertThatThrownBy(question::ask)
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(refused.error().errorCode()).hasValue(code));
    }

    private static V3Client client(AutoCloseable own, ClientOptions options) {
        List<Endpoint> endpoints = V3ClientIT.endpoints(own);
        return new V3Client(endpoints, options);
    }
}
