package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v3.V3Client;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoginTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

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

    @Test
    void waitsLongerForALoginAtAMemberThatResponds() throws Exception {
        V3Client polls = clientWith(ClientLimits.defaults().withTimeouts(SECOND, SECOND));
        hashFor(Duration.ofSeconds(3));

        assertThat(polls.confirm().value()).isTrue();
        assertThat(polls.confirm().value()).isTrue();
        assertThat(takeLoginCount()).isEqualTo(2);
    }

    @Test
    void givesUpAfterTheLongerWait() {
        hashFor(Duration.ofMinutes(1));

        assertThat(timeToFail(ClientLimits.defaults().withTimeouts(SECOND, SECOND)))
                .hasSeconds(11);
        assertThat(takeLoginCount()).isEqualTo(2);
    }

    @Test
    void requestsThatWaitForALoginShareItsFailure() {
        hashFor(Duration.ofMinutes(1));
        V3Client shared = clientWith(ClientLimits.defaults().withStrictTimeouts(SECOND, SECOND));

        List<Future<?>> requests = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            requests.add(kit.clock().executor("request").submit(shared::confirm));
        }
        kit.clock().advance(Duration.ofSeconds(20));

        assertThat(requests)
                .allSatisfy(request -> assertThat(request.exceptionNow()).isInstanceOf(UnavailableException.class));
        assertThat(takeLoginCount()).isOne();
    }

    @Test
    void doesNotWaitLongerForAFrozenMember() {
        cluster.members().getFirst().freeze();

        assertThat(timeToFail(ClientLimits.defaults().withTimeouts(SECOND, SECOND)))
                .hasSeconds(2);
    }

    @Test
    void strictTimeoutAlsoLimitsALogin() {
        hashFor(Duration.ofSeconds(3));

        assertThat(timeToFail(ClientLimits.defaults().withStrictTimeouts(SECOND, SECOND)))
                .hasSeconds(1);
    }

    private void hashFor(Duration time) {
        cluster.traffic()
                .setServerTime(10, request -> SentRequest.named("Authenticate").test(request) ? time : Duration.ZERO);
    }

    private V3Client clientWith(ClientLimits limits) {
        return new V3Client(
                cluster.endpoints(),
                kit.options().withCredentials(TestCluster.ROOT).withLimits(limits));
    }

    private Duration timeToFail(ClientLimits limits) {
        long startNanos = kit.clock().nanoTime();
        assertThatThrownBy(clientWith(limits)::confirm).isInstanceOf(UnavailableException.class);
        return kit.clock().since(startNanos);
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
