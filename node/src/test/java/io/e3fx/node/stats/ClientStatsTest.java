package io.e3fx.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientStatsTest {
    private long second = 600;
    private final ClientStats stats = new ClientStats(() -> Instant.ofEpochSecond(second));

    @Test
    void ratesCoverTheLastTenFullSeconds() {
        for (int i = 0; i < 25; i++) {
            second++;
            request("a", 100);
        }
        assertThat(only().objects("methods").getFirst().fields())
                .containsEntry("requestsPerSecond", 1.0)
                .containsEntry("bytesPerSecond", 100.0);
        second += 11;
        assertThat(only().objects("methods").getFirst().fields())
                .containsEntry("requestsPerSecond", 0.0)
                .containsEntry("requests", 25L);
    }

    @Test
    void keepsTenLargestRequestsOfCurrentAndPreviousMinute() {
        for (int i = 0; i < 100; i++) {
            request("a", i * 37 % 100);
        }
        second += 60;
        request("a", 1);
        assertThat(only().objects("largest"))
                .extracting(one -> one.number("bytes"))
                .containsExactly(99L, 98L, 97L, 96L, 95L, 94L, 93L, 92L, 91L, 90L);
        second += 60;
        assertThat(only().objects("largest"))
                .extracting(one -> one.number("bytes"))
                .containsExactly(1L);
    }

    @Test
    void excessClientsShareOneEntryUntilIdleClientsAreEvicted() {
        begin("watcher").watchOpened(0);
        for (int i = 0; i < 1000; i++) {
            request("agent" + i, 1);
        }
        assertThat(clients()).hasSize(ClientStats.MAX_CLIENTS + 1);
        assertThat(clients().stream()
                        .flatMap(client -> client.objects("methods").stream())
                        .mapToLong(method -> method.number("requests"))
                        .sum())
                .isEqualTo(1000);
        second += 61;
        request("new", 1);
        assertThat(clients())
                .extracting(client -> client.text("userAgent"))
                .containsExactlyInAnyOrder("watcher", "new");
    }

    @Test
    void limitsNumberOfListedWatchesAndLeasesAndTruncatesKeys() {
        RecordedCall call = begin("a");
        call.describe("Watch", () -> RecordedKeys.of(ByteBuffer.allocate(5000), ByteBuffer.allocate(0), false));
        for (int id = 0; id < 2000; id++) {
            call.watchOpened(id);
            call.recordLease(id);
        }
        call.watchClosed(1999);
        assertThat(only().number("watchCount")).isEqualTo(1999);
        assertThat(only().texts("leases")).hasSize(ClientActivity.MAX_LEASES);
        assertThat(only().objects("watches"))
                .hasSize(ClientActivity.MAX_LISTED_WATCHES)
                .allMatch(watch -> watch.isTrue("partial") && watch.bytes("key").length == RecordedKeys.MAX_KEY_BYTES);
        call.end("", true);
        assertThat(only().number("watchCount")).isZero();
        assertThat(only().objects("watches")).isEmpty();
    }

    private RecordedCall begin(String agent) {
        return stats.begin(ClientStats.Origin.of(null, agent), "Range");
    }

    private void request(String agent, int bytes) {
        RecordedCall call = begin(agent);
        call.count(1, 0, bytes);
        call.end("", false);
    }

    private List<JsonObject> clients() {
        return stats.report(_ -> true).objects("clients");
    }

    private JsonObject only() {
        return clients().getFirst();
    }
}
