package io.e3fx.node.api.v3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import io.e3fx.messages.WatchRequest;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.stats.ClientStats;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedStreamTest {
    private final WatchedStore store = new WatchedStore();
    private final ClientStats clients = store.methods.member.stats().clients();

    @Test
    void listsWatchesUntilTheyAreCancelledOrTheirStreamCloses() {
        var watch = new WatchService(store.methods.context, store.methods.feed, Duration.ofDays(1)).watch();
        var stream = RecordedStream.wrap(watch, clients).opener().open(new WatchDriver(store));
        for (WatchRequest request : List.of(
                WatchDriver.creation(WatchDriver.key("cancelled")),
                WatchDriver.creation(WatchDriver.range("rejected", "a")),
                WatchDriver.creation(WatchDriver.key("open")),
                WatchDriver.cancel(0))) {
            stream.receive(request);
            assertThat(stream.next()).isInstanceOf(ResponseStream.Next.Response.class);
        }
        assertThat(client().objects("watches"))
                .extracting(one -> new String(one.bytes("key"), UTF_8))
                .containsExactly("open");

        stream.close();

        assertThat(client().number("watchCount")).isZero();
        assertThat(client().objects("methods").getFirst().fields())
                .containsEntry("requests", 4L)
                .containsEntry("errors", 1L);
    }

    private JsonObject client() {
        return clients.report(_ -> true).objects("clients").getFirst();
    }
}
