package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.grpc.ListeningClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests watches with grpc-java as the client. */
@Timeout(60)
class V3WatchWireTest {
    private static final Map<String, String> HAS_LEADER = Map.of("hasleader", "true");

    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(new WatchSettings(Duration.ofMillis(50), Duration.ofMillis(30)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Writes more than the connection can buffer while the client reads slowly. */
    @Test
    void slowClientsReceiveEveryEventInOrder() throws Exception {
        int writes = 3000;
        String value = "x".repeat(1000);
        List<ListeningClient<WatchRequest, WatchResponse>> streams = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            streams.add(watch(Map.of(), WatchDriver.range("k", "l")));
        }
        CompletableFuture<Void> written =
                CompletableFuture.runAsync(() -> IntStream.range(0, writes).forEach(i -> put("k" + i % 7, value)));
        for (var stream : streams) {
            List<Long> revisions = new ArrayList<>();
            while (revisions.size() < writes) {
                stream.next()
                        .getEventsList()
                        .forEach(event -> revisions.add(event.getKv().getModRevision()));
            }
            assertThat(revisions)
                    .isEqualTo(IntStream.range(0, writes).mapToObj(i -> i + 2L).toList());
        }
        written.join();
    }

    @Test
    void idleWatchersReceiveProgressNotifications() throws Exception {
        var stream = watch(Map.of(), WatchDriver.key("a").setProgressNotify(true));
        assertThat(WatchDriver.summary(stream.next())).isEqualTo("0@1");
        assertThat(WatchDriver.summary(stream.next())).isEqualTo("0@1");
    }

    @Test
    void leaderLossEndsStreamsThatRequireLeader() throws Exception {
        var requiringLeader = watch(HAS_LEADER, WatchDriver.key("a"));
        var tolerant = watch(Map.of(), WatchDriver.key("a"));
        server.loseLeader();
        assertHasNoLeader(requiringLeader.end());
        assertHasNoLeader(call(HAS_LEADER, WatchDriver.key("a")).end());

        put("a", "1");
        assertThat(WatchDriver.summary(tolerant.next())).isEqualTo("0@2 a=1");
    }

    @Test
    void leaderlessMemberRejectsCallsThatRequireLeader() throws Exception {
        assertThat(range(HAS_LEADER).isOk()).isTrue();
        var keepAlive = keepAlive();
        keepAlive.next();

        server.loseLeader();

        assertHasNoLeader(range(HAS_LEADER));
        assertHasNoLeader(keepAlive.end());
        assertHasNoLeader(keepAlive().end());
        assertThat(range(Map.of()).isOk()).isTrue();
    }

    @Test
    void gatewayHonoursHasLeaderHeader() throws Exception {
        server.loseLeader();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/v3/kv/range"))
                .header("Grpc-Metadata-Hasleader", "true")
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
                .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("etcdserver: no leader");
        }
    }

    private Status range(Map<String, String> metadata) throws Exception {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setSerializable(true)
                .build();
        var call = server.call(
                "etcdserverpb.KV/Range", MethodType.UNARY, request, RangeResponse.getDefaultInstance(), metadata);
        call.halfClose();
        return call.end();
    }

    private ListeningClient<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlive() {
        return server.call(
                "etcdserverpb.Lease/LeaseKeepAlive",
                MethodType.BIDI_STREAMING,
                LeaseKeepAliveRequest.getDefaultInstance(),
                LeaseKeepAliveResponse.getDefaultInstance(),
                HAS_LEADER);
    }

    private static void assertHasNoLeader(Status status) {
        assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(status.getDescription()).isEqualTo("etcdserver: no leader");
    }

    private ListeningClient<WatchRequest, WatchResponse> watch(
            Map<String, String> metadata, WatchCreateRequest.Builder request) throws Exception {
        var stream = call(metadata, request);
        assertThat(stream.next().getCreated()).isTrue();
        return stream;
    }

    private ListeningClient<WatchRequest, WatchResponse> call(
            Map<String, String> metadata, WatchCreateRequest.Builder request) {
        return server.call(
                "etcdserverpb.Watch/Watch",
                MethodType.BIDI_STREAMING,
                WatchRequest.newBuilder().setCreateRequest(request).build(),
                WatchResponse.getDefaultInstance(),
                metadata);
    }

    private void put(String key, String value) {
        server.apply(WatchedStore.putting(key, value));
    }
}
