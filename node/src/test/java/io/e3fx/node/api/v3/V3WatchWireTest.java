package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.ListeningClient;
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

/** Watches by grpc-java. */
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

    /** More is written than the connection holds, while the client reads at its own pace. */
    @Test
    void slowClientsMissNothing() throws Exception {
        int writes = 3000;
        String value = "x".repeat(1000);
        List<ListeningClient<WatchRequest, WatchResponse>> streams = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            streams.add(watch(Map.of(), WatchTalk.range("k", "l")));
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
    void silentWatchersAreNotifiedOfProgress() throws Exception {
        var stream = watch(Map.of(), WatchTalk.key("a").setProgressNotify(true));
        assertThat(WatchTalk.inShort(stream.next())).isEqualTo("0@1");
        assertThat(WatchTalk.inShort(stream.next())).isEqualTo("0@1");
    }

    @Test
    void streamsThatWantALeaderEndWithoutOne() throws Exception {
        var wanting = watch(HAS_LEADER, WatchTalk.key("a"));
        var content = watch(Map.of(), WatchTalk.key("a"));
        server.loseLeader();
        assertHasNoLeader(wanting.end());
        assertHasNoLeader(call(HAS_LEADER, WatchTalk.key("a")).end());

        put("a", "1");
        assertThat(WatchTalk.inShort(content.next())).isEqualTo("0@2 a=1");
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
