package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.WatchStream;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(ApiVersion.class)
class TrafficTest {

    private static final Duration ROUND_TRIP = Duration.ofMillis(150);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final ClusterClient client;

    TrafficTest(ApiVersion api) {
        client = ClusterClients.open(api, cluster.endpoints(), kit.options());
    }

    @Test
    void appliesWriteWhileItsResponseIsHeldBack() throws Exception {
        Hold hold = cluster.traffic().holdNextResponse(SentRequest::isWrite);
        Future<?> write = kit.clock().submit(this::writeOnce);

        assertThat(isApplied()).isTrue();
        assertThat(write).isNotDone();
        hold.release();
        kit.clock().settle();
        assertThat(write.state()).isEqualTo(Future.State.SUCCESS);
    }

    @Test
    void appliesADelayedRequestAfterTheClientHasTimedOut() throws Exception {
        Hold hold = cluster.traffic().holdNextRequest(SentRequest::isWrite);

        assertThatThrownBy(this::writeOnce).isInstanceOf(OutcomeUnknownException.class);
        assertThat(kit.clock().since(0)).isEqualTo(ClientLimits.defaults().responseTimeout());
        assertThat(isApplied()).isFalse();
        hold.release();
        assertThat(isApplied()).isTrue();
    }

    @Test
    void eachQueuedFaultAffectsOneRequest() throws Exception {
        cluster.traffic().refuseNext(SentRequest::isWrite);
        cluster.traffic().dropNextRequest(SentRequest::isWrite);
        cluster.traffic().dropNextResponse(SentRequest::isWrite);

        assertThatThrownBy(this::writeOnce).isInstanceOf(UnavailableException.class);
        assertThatThrownBy(this::writeOnce).isInstanceOf(OutcomeUnknownException.class);
        assertThat(isApplied()).isFalse();
        assertThatThrownBy(this::writeOnce).isInstanceOf(OutcomeUnknownException.class);
        assertThat(isApplied()).isTrue();
    }

    @Test
    void requestAndResponseEachTakeHalfTheRoundTrip() throws Exception {
        cluster.traffic().setRoundTrip(ROUND_TRIP);
        Future<?> write = kit.clock().submit(this::writeOnce);

        kit.clock().advance(ROUND_TRIP.dividedBy(2).minusNanos(1));
        assertThat(isStored()).isFalse();
        kit.clock().advance(Duration.ofNanos(1));
        assertThat(isStored()).isTrue();
        kit.clock().advance(ROUND_TRIP.dividedBy(2).minusNanos(1));
        assertThat(write).isNotDone();
        kit.clock().advance(Duration.ofNanos(1));
        assertThat(write.state()).isEqualTo(Future.State.SUCCESS);
    }

    @Test
    void concurrentRequestsOverlapOnTheLink() throws Exception {
        cluster.traffic().setRoundTrip(ROUND_TRIP);

        assertThat(durationsOfConcurrentWrites(3)).containsExactly(ROUND_TRIP, ROUND_TRIP, ROUND_TRIP);
    }

    @Test
    void requestsWaitForAFreeWorker() throws Exception {
        Duration work = Duration.ofMillis(20);
        cluster.traffic().setRoundTrip(ROUND_TRIP);
        cluster.traffic().setServerTime(2, _ -> work);

        Duration alone = ROUND_TRIP.plus(work);
        assertThat(durationsOfConcurrentWrites(3)).containsExactly(alone, alone, alone.plus(work));
    }

    @Test
    void anOpenWatchDeliversEventsAfterHalfTheRoundTrip() throws Exception {
        try (WatchStream watch = client.keys().follow(TreePath.of("/dir"), 0)) {
            Future<?> event = kit.clock().submit(watch::next);
            cluster.traffic().setRoundTrip(ROUND_TRIP);
            cluster.put("/dir/key", "value");
            cluster.putV2("/dir/key", "value");

            kit.clock().advance(ROUND_TRIP.dividedBy(2).minusNanos(1));
            assertThat(event).isNotDone();
            kit.clock().advance(Duration.ofNanos(1));
            assertThat(event.state()).isEqualTo(Future.State.SUCCESS);
        }
    }

    private List<Duration> durationsOfConcurrentWrites(int count) {
        List<Future<Duration>> writes = Stream.generate(() -> kit.clock().submit(() -> {
                    writeOnce();
                    return kit.clock().since(0);
                }))
                .limit(count)
                .toList();
        kit.clock().advance(Duration.ofSeconds(1));
        return writes.stream().map(Future::resultNow).toList();
    }

    /** Asks the member directly, which takes no time. */
    private boolean isStored() throws Exception {
        ApiVersion api = client instanceof V3Client ? ApiVersion.V3 : ApiVersion.V2;
        return cluster.otherClient(api).exists(TreePath.of("/dir").range()).value();
    }

    /** Sends one write. Bypasses {@code keys()}, which would send more requests to resolve an unknown outcome. */
    private Reply<?> writeOnce() throws Exception {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/dir/key"))
                .build();
        return client instanceof V3Client v3
                ? v3.calls().call(V3Method.PUT, put)
                : ((V2Client) client).set("/dir/key", "value");
    }

    private boolean isApplied() throws Exception {
        kit.clock().settle();
        return client.exists(TreePath.of("/dir").range()).value();
    }
}
