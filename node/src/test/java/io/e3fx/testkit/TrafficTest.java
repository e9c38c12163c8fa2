package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClientLimits;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.OutcomeUnknownException;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.connect.ClusterClients;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(ApiVersion.class)
class TrafficTest {

    private static final Write WRITE = new Write.Set(Key.of("/dir/key"), Bytes.of("value"), Ttl.NONE);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final ClusterClient client;

    TrafficTest(ApiVersion api) {
        client = ClusterClients.open(api, cluster.endpoints(), kit.options());
    }

    @Test
    void holdsTheResponseOfAnAppliedWrite() throws Exception {
        Hold hold = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        Future<?> write = kit.clock().submit(() -> client.write(WRITE));

        assertThat(isApplied()).isTrue();
        assertThat(write).isNotDone();
        hold.release();
        kit.clock().settle();
        assertThat(write.state()).isEqualTo(Future.State.SUCCESS);
    }

    @Test
    void appliesADelayedRequestAfterTheClientHasTimedOut() throws Exception {
        Hold hold = cluster.traffic().holdNextRequest(SentRequest::isWrite);

        assertThatThrownBy(() -> client.write(WRITE)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(kit.clock().since(0)).isEqualTo(ClientLimits.defaults().answerTimeout());
        assertThat(isApplied()).isFalse();
        hold.release();
        assertThat(isApplied()).isTrue();
    }

    @Test
    void queuedFaultsHitOneRequestEach() throws Exception {
        cluster.traffic().refuseNext(SentRequest::isWrite);
        cluster.traffic().dropNextRequest(SentRequest::isWrite);
        cluster.traffic().dropNextResponse(SentRequest::isWrite);

        assertThatThrownBy(() -> client.write(WRITE)).isInstanceOf(UnavailableException.class);
        assertThatThrownBy(() -> client.write(WRITE)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(isApplied()).isFalse();
        assertThatThrownBy(() -> client.write(WRITE)).isInstanceOf(OutcomeUnknownException.class);
        assertThat(isApplied()).isTrue();
    }

    private boolean isApplied() throws Exception {
        kit.clock().settle();
        return client.exists(Key.of("/dir")).value();
    }
}
