package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.v2.ErrorCode;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * A group of tests of the {@link ClientContract}. Each test starts without v3 keys, leases or users, but earlier
 * revisions may remain in the history.
 */
interface ContractPart {

    Servers servers();

    default ClientOptions options() {
        return servers().options();
    }

    default V3Client connect() {
        return connect(options());
    }

    /** A client that checks the cluster's identity, as the app's clients do. */
    default V3Client connect(ClientOptions options) {
        return servers()
                .v3(options.withCluster(new ClusterIdentity(
                        "/", options.scheduler(), Optional.empty(), new PasswordGuard.Sightings())));
    }

    default void assertRejected(ThrowingCallable call, Reason reason) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }

    default void assertRejected(ThrowingCallable call, int code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(ErrorCode.of(rejected.error())).isEqualTo(code));
    }
}
