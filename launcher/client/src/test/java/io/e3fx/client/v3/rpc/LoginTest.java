package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoginTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final V3Client client =
            new V3Client(cluster.endpoints(), kit.options().withCredentials(TestCluster.ROOT));

    @BeforeEach
    void logIn() throws Exception {
        cluster.enableAuth();
        client.confirm();
        assertThat(takeLoginCount()).isOne();
    }

    @Test
    void timeoutsCauseAtMostOneNewLoginPerThirtySeconds() {
        timeOut();
        assertThat(takeLoginCount()).isOne();
        timeOut();
        timeOut();
        assertThat(takeLoginCount()).isZero();
        timeOut();
        assertThat(takeLoginCount()).isOne();
    }

    @Test
    void keepsTheTokenIfTheRenewalFails() throws Exception {
        cluster.traffic().dropNextRequest(SentRequest.named("Authenticate"));
        timeOut();
        assertThat(takeLoginCount()).isOne();

        assertThat(client.confirm().value()).isTrue();
        assertThat(takeLoginCount()).isZero();
    }

    @Test
    void retriesARejectedPasswordAfterAPauseOnlyIfItHasWorked() throws Exception {
        Credentials ann = cluster.addUser("ann", "/");
        V3Client early = new V3Client(cluster.endpoints(), kit.options().withCredentials(ann));
        V3Client late = new V3Client(cluster.endpoints(), kit.options().withCredentials(ann));
        early.readSerializable(Key.of("/a"));
        cluster.commit(new V3AuthChange.DeleteUser("ann"));
        assertThatThrownBy(() -> early.readSerializable(Key.of("/a"))).hasMessageContaining("authentication failed");
        assertThatThrownBy(() -> late.readSerializable(Key.of("/a"))).hasMessageContaining("authentication failed");
        cluster.commit(new V3AuthChange.DeleteRole("ann"));
        cluster.addUser("ann", "/");
        takeLoginCount();

        assertThatThrownBy(() -> early.readSerializable(Key.of("/a"))).hasMessageContaining("authentication failed");
        kit.clock().advance(Duration.ofSeconds(5));
        assertThatThrownBy(() -> late.readSerializable(Key.of("/a"))).hasMessageContaining("authentication failed");
        assertThat(takeLoginCount()).isZero();

        early.readSerializable(Key.of("/a"));
        assertThat(takeLoginCount()).isOne();
    }

    /** Sends a request that times out, which advances the test kit's clock by ten seconds. */
    private void timeOut() {
        cluster.traffic().holdNextResponse(SentRequest::isRead);
        assertThatThrownBy(client::confirm).isInstanceOf(UnavailableException.class);
    }

    private long takeLoginCount() {
        return cluster.traffic().takeRequests().stream()
                .filter(SentRequest.named("Authenticate"))
                .count();
    }
}
